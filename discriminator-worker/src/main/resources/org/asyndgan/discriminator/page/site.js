// A site's own page. It polls its worker every two seconds while it is visible.
import { showAudit } from './audit.js';
import { Chart, csv } from './charts.js';
import { duration, element, number, save } from './format.js';
import { cell, overlay, picture, showLegend, sized } from './pictures.js';
import { keepSecret, secret, withSecret } from './secret.js';

const find = (id) => document.getElementById(id);
const chart = new Chart(find('chart'), { height: 260, label: 'Discriminator metrics by generator step' });
const every = 2000;

let site;
let worker;
let audit;
let current;
let table;
let shownRun;
let shownBatch;
let shownGallery = '';
let shownReconstructions = '';
let clockSkew = 0;
let isLost = false;
let isLocked = false;
let hasLeft = false;

const kinds = {
  discriminatorLoss: 'discriminator loss',
  adversarialLoss: 'generator loss at this site',
  realScore: 'score of your images (1 is real)',
  fakeScore: 'score of synthetic images (1 is real)',
  gradientNorm: 'norm of the gradients sent',
  computeMillis: 'compute time per answer (ms)',
};

async function request(path, options) {
  const response = await fetch(path, { ...options, headers: { 'X-AsynDGAN-Token': secret() } });
  if (!response.ok) throw new Error(await response.text(), { cause: response.status });
  return response;
}

const json = async (path) => (await request(path)).json();

async function refresh() {
  try {
    worker = await json('api/site');
    audit = await json('api/audit');
    site = worker.site;
    current = worker.runs.find((run) => run.review.run === worker.current);
    isLost = false;
    lock(false);
    clockSkew = Date.now() - site.now;
    table = site.seriesNames.length ? await json('api/series') : undefined;
    show();
  } catch (failure) {
    isLost = true;
    if (failure.cause === 403) lock(true, failure.message);
  }
  showState();
}

function lock(locks, why = '') {
  isLocked = locks;
  find('locked').hidden = !locks;
  find('main').hidden = locks;
  find('unlock-text').textContent = why;
  find('wrong').hidden = !secret();
}

/** Whether this worker holds pictures and charts of the current run. They are in no record, so a restart loses them. */
function isShown() {
  return Boolean(current) && site.facts?.run === worker.current;
}

function showProgress() {
  find('big-batches').textContent = number(current ? current.sent.denoised + current.sent.gradients : 0);
  find('progress-text').textContent = current?.progress ?? '';
  Object.assign(find('progress'), { hidden: !(current?.share >= 0), value: Math.max(0, current?.share ?? 0) });
}

function show() {
  const facts = site.facts;
  if (facts?.run !== shownRun) {
    shownRun = facts?.run;
    shownBatch = undefined;
    shownGallery = '';
    for (const id of ['settings', 'batch', 'gallery']) find(id).replaceChildren();
  }
  find('name').textContent = current ? `${audit.site} in run ${worker.current}` : audit.site;
  for (const section of document.querySelectorAll('.of-run')) section.hidden = !isShown();
  showProgress();
  const pause = worker.pause && `Paused by ${worker.pause.by} at ${worker.pause.at.slice(0, 19).replace('T', ' ')} UTC. ${worker.pause.text ?? ''}`;
  const waiting = worker.runs.filter((run) => run.needsPerson).map((run) => `Run ${run.review.run} needs your attention; see Runs below.`);
  const lost = worker.disconnections.map((why) => `The site has no connection, and keeps trying. ${why}`);
  const alerts = [...lost, pause, ...audit.alarms, ...waiting, site.problem].filter((text) => text);
  find('alerts').hidden = alerts.length === 0;
  find('alerts').firstElementChild.replaceChildren(...alerts.map((text) => element('li', text)));
  showPart();
  showAudit(audit, worker.runs, decide);
  if (!find('hold').checked) showBatch();
  showGallery();
  showDenoiser();
  showModel();
  showSeries();
  showDiscriminator();
  showWire();
  showSettings();
}

function showState() {
  const badge = find('badge');
  const isOffline = worker?.disconnections.length > 0;
  const isGood = !worker?.pause && (current?.isWorking || current?.label === 'finished');
  find('next').hidden = current?.label !== 'finished';
  const silence = hasLeft ? 'shut down; the worker has exited' : 'no response from the worker';
  const text = isLocked ? 'locked' : isLost ? silence : isOffline ? 'no connection' : worker.state;
  document.title = `${audit ? `${audit.site}: ` : ''}${text} – AsynDGAN site`;
  if (badge.textContent !== text) badge.textContent = text;
  badge.className = `badge ${isLost || isOffline ? 'bad' : isGood ? 'good' : 'warn'}`;
  find('age').textContent = !site?.judged ? '' : `last batch scored ${duration(Math.max(0, Date.now() - clockSkew - site.judged.at))} ago`;
  for (const control of document.querySelectorAll('#pause, #take-part, #acknowledge, #leave, #runs button')) control.disabled = isLost;
}

function showPart() {
  const isPaused = Boolean(worker.pause);
  const hasAlarm = audit.alarms.length > 0;
  // An alarm ends without a resumption, so the staff must be able to pause the site beyond it.
  find('pause').hidden = isPaused && !(hasAlarm && worker.pause.by === 'worker');
  find('take-part').hidden = !isPaused || hasAlarm;
  find('acknowledge').hidden = !hasAlarm;
  find('part-note').textContent = `Waiting for ${worker.waitingFor}.`;
}

const stillInRun = 'This is not a withdrawal: the masks that the site has sent stay in the run and its data set. To withdraw, decline the run.';

const questions = {
  pause: ['Pause this site?', 'The site saves its state and sends nothing more until you resume it, even after a restart.'
    + ` The run may have to wait for it. ${stillInRun}`, 'Pause'],
  leave: ['Shut down the worker?', 'The site saves its state, notifies the centre, and stops its worker and this page.'
    + ` After a restart, it stays paused until you resume it. ${stillInRun}`, 'Shut down'],
};

/** Returns whether the worker accepted the decision. */
async function post(path, parameters, done) {
  const query = new URLSearchParams({ ...parameters, by: find('by').value });
  let isAccepted = true;
  try {
    await request(`${path}?${query}`, { method: 'POST' });
    find('answer').textContent = done;
    setTimeout(() => { if (find('answer').textContent === done) find('answer').textContent = ''; }, 3 * every);
  } catch (failure) {
    isAccepted = failure.cause === 507;
    find('answer').textContent = {
      409: failure.message,
      507: 'The change is in effect but could not be saved, so all approvals have ended. Check the disk (ADG-434).',
    }[failure.cause] ?? 'The worker did not accept the change. Reload the page.';
    find('answer').scrollIntoView({ block: 'center' });
  }
  refresh();
  return isAccepted;
}

async function choose(name) {
  const isAccepted = await post(`api/participation/${name}`, {}, { pause: 'Pausing.', leave: 'Shutting down.', 'take-part': 'Resuming.' }[name]);
  hasLeft ||= isAccepted && name === 'leave';
}

function confirm([title, text, yes], action) {
  find('sure-title').textContent = title;
  find('sure-text').textContent = text;
  find('sure-yes').textContent = yes;
  find('sure-yes').onclick = () => { find('sure').close(); action(); };
  find('sure').showModal();
}

function ask(name) {
  if (requireName()) confirm(questions[name], () => choose(name));
}

function requireName() {
  if (find('by').value.trim()) return true;
  find('answer').textContent = 'Enter your name first: the audit log records who decides.';
  find('by').focus();
  return false;
}

function acknowledge() {
  if (!requireName()) return;
  const { alarms, latestAlarm } = audit;
  const text = `${alarms.join(' ')} Acknowledge this only after you have looked into it. The site then goes on, unless it is also paused.`;
  confirm(['Acknowledge the alarm?', text, 'Acknowledge'], () => post('api/alarms/acknowledge', { latestAlarm }, 'The alarm is acknowledged.'));
}

function decide(decision, { review, declineEffect }) {
  if (!requireName()) return;
  const question = decision === 'approve'
    ? [`Approve run ${review.run}?`, 'The site publishes what the summary lists and starts sending gradients. Data that has been sent cannot be recalled.', 'Approve']
    : [`Decline run ${review.run}?`, declineEffect, 'Decline'];
  confirm(question, () => post(`api/runs/${review.run}/${decision}`, { sha256: review.sha256 }, `Run ${review.run} is ${decision}d.`));
}

function batchFigure(batch, row) {
  const source = (kind) => withSecret(`api/images/${batch.number}/${row}/${kind}.png?run=${site.facts.run}`);
  const bright = find('brightness').value;
  return figure(`Generated at step ${number(batch.step)}`, [
    ['mask', [picture(source('mask'), 'Mask')]],
    ['synthetic', [picture(source('synthetic'), 'Synthetic image', bright)]],
    ['overlay', [picture(source('synthetic'), 'Synthetic image with its mask', bright), overlay(source('overlay'), find('opacity').value)]],
    ['yours, same mask', [picture(source('real'), 'Real image of the same mask', bright)]],
    ['yours, most similar', [picture(source('nearest'), 'Most similar real image', bright)]],
  ]);
}

function reconstructionFigure(correlation, rank) {
  const source = (kind) => withSecret(`api/reconstructions/${rank}/${kind}.png?run=${site.facts.run}`);
  return figure(`Correlation ${correlation.toFixed(2)}, beyond what the mask explains`, [
    ['mask', [picture(source('mask'), 'Mask')]],
    ['reconstruction', [picture(source('reconstruction'), 'Reconstruction from the mask')]],
    ['yours', [picture(source('real'), 'Real image of the same mask')]],
  ]);
}

function figure(caption, parts) {
  const facts = site.facts;
  const tile = sized(find('zoom').value, facts, find('main'), Math.max(5, facts.tiles + 1), 860);
  const views = element('div', undefined, 'views');
  for (const [name, children] of parts) {
    const size = name === 'mask' ? tile : [tile[0] * facts.tiles, tile[1]];
    const part = element('div');
    part.style.width = `${size[0]}px`;
    part.append(cell(size, children), element('span', name, 'under'));
    views.append(part);
  }
  const made = element('figure', undefined, 'probe');
  made.append(views, element('figcaption', caption));
  return made;
}

function showBatch(isForced) {
  const batch = find('hold').checked && shownBatch ? shownBatch : site.judged;
  find('no-batch').hidden = Boolean(batch);
  find('batch-tools').hidden = !batch;
  showLegend(find('legend'), batch && site.facts ? site.facts.classes : []);
  if (!batch || !site.facts) return;
  if (!isForced && shownBatch?.number === batch.number) return;
  shownBatch = batch;
  find('batch-step').textContent = `Step ${number(batch.step)}, answer ${number(batch.number)}`;
  find('batch').replaceChildren(...batch.rows.slice(0, 8).map((row) => batchFigure(batch, row)));
}

function showGallery(isForced) {
  const key = site.gallery.map((one) => one.number).join();
  if (!site.facts || (!isForced && key === shownGallery)) return;
  shownGallery = key;
  find('gallery').replaceChildren(...site.gallery.flatMap((one) => one.rows.map((row) => batchFigure(one, row))));
}

function showDenoiser() {
  const correlations = isShown() ? site.correlations : [];
  find('denoiser').hidden = !current?.denoiser;
  find('denoiser-text').textContent = current?.denoiserWarning || 'The site uses its denoiser.';
  find('denoiser-verdict').textContent = current?.denoiser ?? '';
  find('reconstructions-note').hidden = correlations.length === 0;
  const key = [worker.current, ...correlations].join();
  if (key === shownReconstructions) return;
  shownReconstructions = key;
  find('reconstructions').replaceChildren(...correlations.map(reconstructionFigure));
}

function showModel() {
  const text = current?.result.join('\n') ?? '';
  find('model').hidden = !text;
  find('h-model').textContent = `Your model of run ${worker.current}`;
  if (find('model-text').textContent !== text) find('model-text').textContent = text;
}

function wanted() {
  return [find('series').value];
}

function showSeries() {
  const select = find('series');
  const names = Object.keys(kinds).filter((name) => site.seriesNames.includes(name));
  if ([...select.options].map((o) => o.value).join() !== names.join()) {
    const before = select.value;
    select.replaceChildren(...names.map((name) => {
      const option = element('option', kinds[name]);
      option.value = name;
      return option;
    }));
    if (names.includes(before)) select.value = before;
  }
  if (!table) return;
  chart.show(table, wanted(), { log: find('log').checked, smoothing: Number(find('smoothing').value) / 100 });
  const bad = table.series[select.value]?.notFinite ?? [];
  find('not-finite').hidden = bad.length === 0;
  find('not-finite').textContent = `NaN or infinite at step ${bad.slice(0, 5).join(', ')}${bad.length > 5 ? ' and later' : ''}`;
}

function terms(list, entries) {
  find(list).replaceChildren(...entries.flatMap(([name, text]) => [element('dt', name), element('dd', text)]));
}

function latest(name) {
  return table?.series[name]?.last.findLast((value) => value !== null) ?? null;
}

function showDiscriminator() {
  terms('discriminator', [
    ['steps', number(site.judged?.number ?? null)],
    ['score of your images (1 is real)', number(latest('realScore'))],
    ['score of synthetic images (1 is real)', number(latest('fakeScore'))],
    ['parameters', number(site.facts?.parameters ?? null)],
    ['state on disk', site.snapshotAt === null ? 'not saved since the start' : `saved ${duration(site.now - site.snapshotAt)} ago`],
  ]);
}

function showWire() {
  find('sent').hidden = !current;
  if (!current) return;
  const { sent } = current;
  const rows = [
    ['Outgoing: masks', number(sent.masks), 'with pseudonymous ids, image sizes, patients per class (up to five) and, for volumes, their order unless --withhold-slice-order is set'],
    ['Outgoing: denoised batches', number(sent.denoised), 'answers of the denoiser, for the draft; see --withhold-denoiser'],
    ['Outgoing: gradients', number(sent.gradients), 'how each synthetic image should change, one per batch'],
    ['Outgoing: Dice scores', number(sent.scores), 'of the synthetic U-Net and of the final model, each beside that of your own U-Net; the first also says whether the synthetic intensities differ clearly from yours'],
    ['Outgoing: weights', number(sent.weights), 'of the U-Net, after a round of fine-tuning on your images; only with --send-weights'],
  ];
  if (isShown()) {
    rows.push(
      ['Outgoing: losses on real images', site.facts.sendsRealScores ? 'sent' : 'not sent', 'set by --send-real-scores'],
      ['Received and refused', number(site.refused), 'batches that were unreadable or broke the rules of the run, since the worker started'],
      ['Kept on site: real images', number(site.facts.trainingImages), 'with file names and patient ids'],
      ['Kept on site: discriminator', `${number(site.facts.parameters)} parameters`, 'trained on your images']);
  }
  const body = find('wire').tBodies[0];
  body.replaceChildren(...rows.map(([what, much, meaning]) => {
    const row = element('tr');
    const head = element('th', what);
    head.scope = 'row';
    row.append(head, element('td', much), element('td', meaning, 'text wraps'));
    return row;
  }));
}

function settings() {
  return (site.facts?.settings ?? '').split(' ').map((entry) => [entry.slice(0, entry.indexOf('=')), entry.slice(entry.indexOf('=') + 1)])
    .concat(Object.entries(site.facts?.runSettings ?? {}).map(([name, value]) => [`run.${name}`, String(value)]));
}

function showSettings() {
  if (find('settings').childElementCount === 0 && site.facts) terms('settings', settings());
}

find('pause').addEventListener('click', () => ask('pause'));
find('leave').addEventListener('click', () => ask('leave'));
find('take-part').addEventListener('click', () => requireName() && choose('take-part'));
find('acknowledge').addEventListener('click', acknowledge);
find('unlock').addEventListener('submit', (event) => {
  event.preventDefault();
  keepSecret(find('secret').value);
  // Pictures that are already shown have the earlier secret in their addresses.
  location.reload();
});
find('sure-no').addEventListener('click', () => find('sure').close());
for (const id of ['opacity', 'brightness', 'zoom']) {
  find(id).addEventListener('input', () => { showBatch(true); showGallery(true); });
}
for (const id of ['series', 'log', 'smoothing']) {
  find(id).addEventListener('input', () => {
    find('smoothing-value').textContent = Number(find('smoothing').value) > 0 ? (Number(find('smoothing').value) / 100).toFixed(2) : 'off';
    showSeries();
  });
}
find('hold').addEventListener('input', () => { if (!find('hold').checked) showBatch(); });
find('csv').addEventListener('click', () => table && save(`${site.facts.site}-${wanted()[0]}.csv`, new Blob([csv(table, wanted())], { type: 'text/csv' })));
find('png').addEventListener('click', () => chart.png(`${site.facts.site}-${wanted()[0]}.png`));
find('copy').addEventListener('click', async () => {
  await navigator.clipboard.writeText(settings().map(([name, value]) => `${name}=${value}`).join('\n'));
  find('copy').textContent = 'Copied';
  setTimeout(() => { find('copy').textContent = 'Copy'; }, 1500);
});
matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () => table && showSeries());
setInterval(() => { if (site) showState(); }, 1000);

async function again() {
  if (!document.hidden && !isLocked) await refresh();
  setTimeout(again, every);
}

again();
