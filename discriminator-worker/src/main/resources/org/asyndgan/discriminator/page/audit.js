// The runs that the site has seen, with what a person needs to decide on them, and the audit log.
import { element } from './format.js';
import { withSecret } from './secret.js';

const find = (id) => document.getElementById(id);
const cards = new Map();
let shownEntries;

const events = {
  STARTED: 'worker started', SEEN: 'run seen', APPROVED: 'approved', AUTO_APPROVED: 'approved automatically', DECLINED: 'declined',
  PAUSED: 'paused', SHUT_DOWN: 'shut down', RESUMED: 'resumed', STATE: 'state changed', SENT: 'sent so far', CLOSED: 'run closed',
  PUBLISHED: 'data set published', REPLIED: 'reply to the trainer', MODEL_STORED: 'final model stored', ACKNOWLEDGED: 'alarm acknowledged', INTERRUPTED: 'unfinished line',
  DENOISER: 'denoiser', SHARING: 'first joined, with data', WITHDRAWN: 'centre told of the decline', PURGED: 'images and networks purged', LOST: 'entry lost', UNREADABLE: 'unreadable line',
};

function collapsible(title, ...children) {
  const details = element('details');
  details.append(element('summary', title), ...children);
  return details;
}

function button(text, action) {
  const created = element('button', text);
  created.type = 'button';
  created.addEventListener('click', action);
  return created;
}

function list(lines) {
  const created = element('ul');
  created.append(...lines.map((line) => element('li', line)));
  return created;
}

function examples(review) {
  const image = element('img');
  image.src = withSecret(`api/runs/${review.run}/masks.png?sha256=${review.sha256}`);
  image.alt = 'Example masks';
  return [element('p', 'Examples of the masks that would leave the site, the most detailed first:'), image];
}

function copyAlarm(review, time) {
  const image = element('img');
  image.src = withSecret(`api/runs/${review.run}/copy-alarm.png?time=${time}`);
  image.alt = 'The two images of the copy alarm';
  image.height = 256;
  return [element('p', 'The latest copy alarm. Your image is on the left, and the synthetic one, which may be flipped, on the right:'), image];
}

function terms() {
  return collapsible('What the terms mean', list([
    'A mask is the annotation of a slice, without its image.',
    'The denoiser is a network that learns to remove noise from your images. It stays here, and only its answers to the centre’s noisy images leave.',
    'The discriminator is a network that tells your images from synthetic ones. It stays here too.',
    'A gradient says how a synthetic image should change to look more real to your discriminator.',
    'The Dice score is the overlap of a predicted mask with yours, from 0 to 1.',
    'The file docs/privacy.md in the program’s folder says what the centre can learn from each.',
  ]));
}

function card(run, refusal, alarmTime, decide) {
  const { review } = run;
  const buttons = element('div', undefined, 'tools');
  if (review.isApprovable) buttons.append(button('Approve', () => decide('approve', run)));
  if (review.isDeclinable) buttons.append(button('Decline', () => decide('decline', run)));
  const comparison = review.comparedWith
    ? `Differences from the last approved run, ${review.comparedWith}:${review.differences.length ? '' : ' none.'}`
    : 'The site has approved no other run.';
  const created = collapsible(
    `Run ${review.run} – ${run.state}`,
    list(review.summary.split('\n')),
    ...(review.isApprovable ? [terms()] : []),
    ...(run.result.length ? [collapsible('Result', element('p', run.result.join('\n'), 'lines'))] : []),
    ...(refusal && refusal !== review.summary ? [element('p', refusal, 'alert')] : []),
    ...(alarmTime ? copyAlarm(review, alarmTime) : []),
    ...(run.label === 'blocked' && run.needsPerson ? [element('p', 'The site tries again every few minutes, and at once if you restart its worker.')] : []),
    ...(review.isApprovable ? examples(review) : []),
    element('p', comparison),
    list(review.differences),
    collapsible(`Run file, SHA-256 ${review.runFileSha256}`, element('pre', review.runFile)),
    element('p', review.decision ? `Last decision: ${review.decision}.` : 'Nobody has decided yet.', 'note'),
    ...(review.isApprovable ? review.warnings.map((warning) => element('p', warning, 'alert')) : []),
    buttons);
  created.className = 'run';
  created.open = run.needsPerson;
  return created;
}

function row(entry) {
  const repeatsText = ['STATE', 'PAUSED', 'DENOISER'].includes(entry.type);
  const details = Object.entries(repeatsText ? {} : entry.details ?? {}).map(([name, value]) => `${name}: ${value}`);
  const lines = [...(entry.text?.split('\n') ?? []), ...details, ...(entry.type === 'SENT' || entry.type === 'STATE' || !entry.sha256 ? [] : [`SHA-256: ${entry.sha256}`])];
  const what = element('td', undefined, 'text wraps');
  what.append(lines.length > 3 ? collapsible(`${lines.length} details`, list(lines)) : lines.join(', '));
  const created = element('tr');
  created.append(...[entry.at?.slice(0, 19).replace('T', ' '), events[entry.type], entry.run, entry.by].map((text) => element('td', text ?? '', 'text')), what);
  return created;
}

/** Renders only what has changed, so that expanded sections stay open. */
export function showAudit(audit, runs, decide) {
  find('no-run').hidden = runs.length > 0;
  for (const run of runs.toReversed()) {
    const { review } = run;
    const key = JSON.stringify([review, run.state, run.needsPerson, run.declineEffect, run.result, audit.refusals[review.run], audit.copyAlarms?.[review.run]]);
    const shown = cards.get(review.run);
    if (shown?.key === key) continue;
    const node = card(run, audit.refusals[review.run], audit.copyAlarms?.[review.run], decide);
    if (shown) shown.node.replaceWith(node); else find('runs').prepend(node);
    cards.set(review.run, { key, node });
  }
  find('audit-file').textContent = audit.file;
  const rows = new Map(audit.entries.map((entry, i) => {
    const key = entry.at ? JSON.stringify(entry) : String(audit.entries.length - i);
    return [key, shownEntries?.get(key) ?? row(entry)];
  }));
  if ([...rows.keys()].join() !== [...shownEntries?.keys() ?? []].join()) find('audit').tBodies[0].replaceChildren(...rows.values());
  shownEntries = rows;
}
