// The table of sites. Rows are reused, so that selection and scrolling survive an update.
import { duration, element, number } from './format.js';

const tones = { active: 'good', training: 'good', 'waiting for the refiner': '', finished: '', 'not joined': '', 'no answer': 'bad', absent: 'bad', suspended: 'bad', revoked: 'bad', quarantined: 'bad', failed: 'bad' };

const columns = [
  ['Site', (r) => r.site],
  ['State', (r) => (r.reason ? `${r.state}: ${r.reason}` : r.state), (r) => `${tones[r.state] ?? 'warn'}${r.reason ? ' wraps' : ''}`],
  ['Last answer', (r) => (r.idleMillis === null ? '–' : `${duration(r.idleMillis)} ago`)],
  ['Staleness (steps)', (r) => number(r.staleness)],
  ['Round trip p50', (r) => duration(r.tripP50)],
  ['p95', (r) => duration(r.tripP95)],
  ['Folded', (r) => number(r.folded)],
  ['Dropped', (r) => dropped(r.dropped), () => 'wraps'],
  ['Images', (r) => number(r.images)],
  ['Weight', (r) => number(r.weight)],
];

function dropped(reasons) {
  const entries = Object.entries(reasons);
  return entries.length ? entries.map(([reason, count]) => `${reason} ${count}`).join(', ') : '0';
}

/** Sets a property only if it changed, because every assignment triggers a layout. */
function change(cell, name, value) {
  if (cell[name] !== value) cell[name] = value;
}

export class Sites {
  constructor(table) {
    this.body = table.tBodies[0];
    const head = element('tr');
    for (const [title] of columns) {
      const cell = element('th', title);
      cell.scope = 'col';
      head.append(cell);
    }
    table.tHead.append(head);
    this.rows = new Map();
  }

  /** Returns the current table as CSV. */
  csv() {
    const quote = (text) => `"${text.replaceAll('"', '""')}"`;
    return [columns.map(([title]) => title), ...[...this.body.rows].map((row) => [...row.cells].map((one) => one.textContent))]
      .map((cells) => cells.map(quote).join(',')).join('\n') + '\n';
  }

  show(sites) {
    for (const site of sites) {
      let row = this.rows.get(site.site);
      if (!row) {
        row = element('tr');
        columns.forEach((unused, i) => row.append(element(i === 0 ? 'th' : 'td')));
        row.cells[0].scope = 'row';
        this.rows.set(site.site, row);
        this.body.append(row);
      }
      columns.forEach(([, text, tone], i) => {
        const cell = row.cells[i];
        change(cell, 'textContent', text(site));
        if (tone) change(cell, 'className', tone(site) || '');
      });
    }
  }
}
