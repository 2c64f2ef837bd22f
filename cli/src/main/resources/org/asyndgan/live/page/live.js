// The live page of a run. It polls once per second. All URLs are relative, so it works behind a proxy at any path.
import { Chart, csv, timeOf } from './charts.js';
import { clock, duration, element, number, save } from './format.js';
import { showLegend } from './pictures.js';
import { Sites } from './sites.js';
import { Strip } from './strip.js';
import * as address from './view.js';

const find = (id) => document.getElementById(id);
const view = address.read();
const sites = new Sites(find('sites'));
const chart = new Chart(find('chart'), { height: 300, label: 'Losses over steps' });
const uNetChart = new Chart(find('unet-chart'), { height: 220, label: 'Segmentation over the trainer\'s steps' });
const strip = new Strip({
  slider: find('slider'), step: find('step'), follow: find('follow'), compare: find('compare'), opacity: find('opacity'),
  brightness: find('brightness'), zoom: find('zoom'), strip: find('strip'), tools: find('strip-tools'), empty: find('no-previews'),
  swipe: find('swipe'), swipeLabel: find('swipe-label'),
}, view, (step) => { address.keep(view); chart.mark(step); uNetChart.mark(trainerStep(step)); });

let run;
let table;
let segmentation;
let isRefreshing = false;
let isStale = false;

/** The kind of series that the user or the address asks for. Until it exists, such as during the draft, another is shown. */
let wantedSeries = view.series;

/** With more series than this, the chart shows the mean over all sites with a min-max band. */
const maxSeries = 8;

function namesOfKind() {
  return run.seriesNames.filter((name) => name === view.series || name.startsWith(`${view.series}.`));
}

/** Returns the names of the series to plot and the URL to fetch them from. */
function selectedSeries() {
  const names = namesOfKind();
  if (names.length <= maxSeries) return { names, from: `api/series?names=${encodeURIComponent(names.join(','))}` };
  const one = `${view.series}.${view.site}`;
  return view.site && names.includes(one)
    ? { names: [one], from: `api/series?names=${encodeURIComponent(one)}` }
    : { names: [`${view.series} of all sites`], from: `api/across/${encodeURIComponent(view.series)}` };
}

/** Maps a generator step to the trainer's step at the same time, since time is the only axis the charts share. */
function trainerStep(step) {
  const at = table && step !== undefined ? timeOf(table, step) : undefined;
  if (at === undefined || !segmentation) return undefined;
  return segmentation.steps.filter((unused, i) => segmentation.times[i] > 0 && segmentation.times[i] <= at).at(-1);
}

async function json(path) {
  const response = await fetch(path);
  if (!response.ok) throw new Error(`${path}: ${response.status}`, { cause: response.status });
  return response.json();
}

/** Fetches everything on the page. Calls made during a refresh are coalesced into one more refresh. */
async function refresh() {
  if (isRefreshing) { isStale = true; return; }
  isRefreshing = true;
  try {
    do {
      isStale = false;
      const latest = await json('api/run');
      if (run && run.run !== latest.run) location.reload();
      run = latest;
      showRun();
      const { names, from } = selectedSeries();
      table = names.length ? await json(from) : undefined;
      showSeries();
      await showSegmentation();
    } while (isStale);
  } catch (failure) {
    showBadge(failure.cause === 404 ? 'waiting for the brokers or for a run' : 'disconnected', 'bad');
  } finally {
    isRefreshing = false;
  }
}

function showBadge(text, tone) {
  const badge = find('badge');
  if (badge.textContent !== text) badge.textContent = text;
  badge.className = `badge ${tone}`;
}

function showRun() {
  find('run-name').textContent = run.run;
  document.title = `${run.run}: step ${run.step} – AsynDGAN live`;
  const tone = { training: 'good', 'training at the sites': 'good', published: 'good', finished: 'good', 'no step': 'bad' }[run.state] ?? 'warn';
  showBadge(run.state, tone);
  find('stage').textContent = run.stage && `stage: ${run.stage};`;
  find('age').textContent = run.idleMillis === null ? 'no events yet' : `last event ${duration(run.idleMillis)} ago`;
  find('big-step').textContent = number(run.step) + (run.steps ? ` / ${number(run.steps)}` : '');
  find('big-step-label').textContent = run.stepsPerSecond ? `steps, ${number(run.stepsPerSecond, 2)} per second` : 'steps';
  const isOver = run.step >= run.steps;
  const present = run.sites.filter((site) => site.state === (isOver ? 'finished' : 'active'));
  find('big-sites').textContent = `${present.length} of ${run.sites.length}`;
  find('big-sites-label').textContent = isOver ? 'sites completed the run' : 'sites answering';
  sites.show(run.sites);
  // The setting is a list such as "[T1:percentile, CT:-160..240]"; captions show only the names.
  const channels = (run.provenance['run image.channels'] ?? '').replace(/[[\]]|:[^,]*/g, '');
  strip.show(run.previewSteps, run.probes, `${run.run}.${run.epoch}`, channels);
  showLegend(find('legend'), run.probes.length ? run.classes : []);
  const alerts = find('alerts');
  alerts.hidden = run.alerts.length === 0;
  alerts.firstElementChild.replaceChildren(...run.alerts.slice(0, 20).map((text) => element('li', text)));
  fill(find('provenance'), Object.entries(run.provenance), ([name, text]) => [element('dt', name), element('dd', text)]);
  find('rounds-place').hidden = !isOver;
  fill(find('rounds'), run.rounds, (text) => element('p', text));
  find('no-feed').hidden = run.activities.length > 0;
  fill(find('feed'), run.activities, activityItem);
  fillKinds();
}

/** Replaces an element's children only if the entries have changed, so that selected text stays selected. */
function fill(parent, entries, render) {
  const key = JSON.stringify(entries);
  if (parent.shownKey !== key) parent.replaceChildren(...entries.flatMap(render));
  parent.shownKey = key;
}

function activityItem({ at, source, text }) {
  const item = element('li');
  item.append(element('span', clock(at), 'when'), element('span', source, 'who'), element('span', text, 'what'));
  return item;
}

function fillKinds() {
  const kinds = [...new Set(run.seriesNames.map((name) => name.split('.')[0]))].sort();
  const select = find('series-kind');
  if ([...select.options].map((o) => o.value).join() !== kinds.join()) {
    select.replaceChildren(...kinds.map((kind) => {
      const option = element('option', kind);
      option.value = kind;
      return option;
    }));
  }
  if (kinds.length) view.series = kinds.includes(wantedSeries) ? wantedSeries : kinds[0];
  select.value = view.series;
  const names = namesOfKind();
  find('site-label').hidden = names.length <= maxSeries;
  const sitesOf = names.map((name) => name.slice(view.series.length + 1)).filter((site) => site);
  const choice = find('series-site');
  if (choice.options.length !== sitesOf.length + 1) {
    choice.replaceChildren(...['', ...sitesOf].map((site) => {
      const option = element('option', site || 'all sites');
      option.value = site;
      return option;
    }));
  }
  choice.value = sitesOf.includes(view.site) ? view.site : '';
}

function showSeries() {
  find('no-series').hidden = Boolean(table);
  if (!table) { chart.clear(); return; }
  chart.show(table, selectedSeries().names, {
    axis: view.axis, log: view.log === '1', smoothing: Number(view.smoothing) / 100, marker: strip.current(),
  });
  const marks = Object.entries(table.series).filter(([, column]) => column.notFinite.length);
  const banner = find('not-finite');
  banner.hidden = marks.length === 0;
  banner.textContent = marks.map(([name, column]) => `${name} was NaN or infinite at step ${column.notFinite.slice(0, 5).join(', ')}`
    + (column.notFinite.length > 5 ? ' and later' : '')).join('. ');
}

async function showSegmentation() {
  find('no-segmentation').hidden = run.segmentationNames.length > 0;
  segmentation = run.segmentationNames.length ? await json('api/segmentation') : undefined;
  renderSegmentation();
}

function segmentationNames() {
  return run.segmentationNames.filter((name) => name === 'loss');
}

function renderSegmentation() {
  find('unet-tools').hidden = !segmentation;
  if (!segmentation) { uNetChart.clear(); return; }
  uNetChart.show(segmentation, segmentationNames(), { axis: view.axis, marker: trainerStep(strip.current()) });
}

function control(id, key, read, refreshes) {
  const input = find(id);
  input.addEventListener('input', () => {
    view[key] = read(input);
    address.keep(view);
    showSmoothing();
    if (refreshes) { refresh(); return; }
    showSeries();
    renderSegmentation();
  });
}

function showSmoothing() {
  find('smoothing-value').textContent = Number(view.smoothing) > 0 ? (Number(view.smoothing) / 100).toFixed(2) : 'off';
}

find('axis').value = view.axis;
find('log').checked = view.log === '1';
find('smoothing').value = view.smoothing;
showSmoothing();
control('axis', 'axis', (input) => input.value, false);
control('log', 'log', (input) => (input.checked ? '1' : ''), false);
control('smoothing', 'smoothing', (input) => input.value, false);
control('series-kind', 'series', (input) => (wantedSeries = input.value), true);
control('series-site', 'site', (input) => input.value, true);
find('csv').addEventListener('click', () => table && save(`${run.run}-${view.series}.csv`, new Blob([csv(table, selectedSeries().names)], { type: 'text/csv' })));
find('sites-csv').addEventListener('click', () => save(`${run.run}-sites.csv`, new Blob([sites.csv()], { type: 'text/csv' })));
find('unet-csv').addEventListener('click', () => segmentation
  && save(`${run.run}-segmentation.csv`, new Blob([csv(segmentation, segmentationNames())], { type: 'text/csv' })));
find('unet-png').addEventListener('click', () => uNetChart.png(`${run.run}-segmentation.png`));
find('png').addEventListener('click', () => chart.png(`${run.run}-${view.series}.png`));
find('copy').addEventListener('click', async () => {
  const text = Object.entries(run.provenance).sort().map(([name, value]) => `${name}: ${value}`).join('\n');
  await navigator.clipboard.writeText(text);
  find('copy').textContent = 'Copied';
  setTimeout(() => { find('copy').textContent = 'Copy'; }, 1500);
});
matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () => { showSeries(); renderSegmentation(); });
setInterval(() => document.hidden || isRefreshing || refresh(), 1000);
refresh();
