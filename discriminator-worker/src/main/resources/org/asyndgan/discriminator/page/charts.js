// Charts over the run's steps. Thin lines show the measured values, with a band from the minimum to the maximum of each
// bucket; a thick line is added if smoothing is on.
import { smooth } from './format.js';

/** The Okabe-Ito colours that are legible on both black and white. */
const colours = ['#0072b2', '#d55e00', '#009e73', '#cc79a7', '#e69f00', '#56b4e9', '#8c8c8c'];

export class Chart {
  constructor(place, { height, label }) {
    this.place = place;
    this.height = height;
    this.label = label;
    new ResizeObserver(() => this.resize()).observe(place);
  }

  resize() {
    if (this.plot && this.place.clientWidth > 0) this.plot.setSize({ width: this.place.clientWidth, height: this.height });
  }

  /** Plots the named series of a table from the server, in the given order. */
  show(table, names, { log = false, smoothing = 0 } = {}) {
    const shown = names.filter((name) => table.series[name]);
    const data = [table.steps];
    const series = [{ label: 'step' }];
    const bands = [];
    shown.forEach((name, i) => {
      const colour = colours[i % colours.length];
      const column = table.series[name];
      const positive = (values) => (log ? values.map((v) => (v !== null && v > 0 ? v : null)) : values);
      data.push(positive(column.max), positive(column.min), positive(column.last));
      const at = series.length;
      const dash = i < colours.length ? undefined : [6, 3];
      series.push(
        { stroke: 'transparent', spanGaps: true, points: { show: false }, label: `${name} max` },
        { stroke: 'transparent', spanGaps: true, points: { show: false }, label: `${name} min` },
        { label: name, spanGaps: true, stroke: colour, width: smoothing > 0 ? 0.6 : 1.4, dash, points: { show: table.steps.length < 3 } },
      );
      bands.push({ series: [at, at + 1], fill: `${colour}22` });
      if (smoothing > 0) {
        data.push(positive(smooth(column.last, smoothing)));
        series.push({ label: `${name} smoothed`, stroke: colour, width: 2.2, spanGaps: true, points: { show: false } });
      }
    });
    const key = JSON.stringify([shown, log, smoothing, matchMedia('(prefers-color-scheme: dark)').matches]);
    this.notFinite = shown.flatMap((name, i) => table.series[name].notFinite.map((step) => [step, colours[i % colours.length]]));
    if (this.plot && this.key === key) {
      this.plot.setData(data);
      return;
    }
    this.key = key;
    this.plot?.destroy();
    const ink = getComputedStyle(document.body).getPropertyValue('--soft');
    const line = getComputedStyle(document.body).getPropertyValue('--line');
    const axisStyle = { stroke: ink, grid: { stroke: line, width: 0.5 }, ticks: { stroke: line, width: 0.5 } };
    this.plot = new uPlot({
      width: Math.max(200, this.place.clientWidth),
      height: this.height,
      scales: { x: { time: false }, y: { distr: log ? 3 : 1 } },
      axes: [{ ...axisStyle }, { ...axisStyle, size: 62 }],
      series,
      bands,
      cursor: { focus: { prox: 24 } },
      focus: { alpha: 0.25 },
      legend: { live: true },
      hooks: { draw: [(plot) => this.drawNotFinite(plot)], ready: [(plot) => this.tidy(plot)] },
    }, data, this.place);
    this.place.setAttribute('role', 'img');
    this.place.setAttribute('aria-label', `${this.label}: ${shown.join(', ') || 'nothing yet'}`);
  }

  /** Hides the bands' edges from the legend. Clicking an entry shows only that series. */
  tidy(plot) {
    plot.root.querySelectorAll('.u-legend .u-series').forEach((row, i) => {
      if (i > 0 && / (min|max|smoothed)$/.test(plot.series[i].label)) row.style.display = 'none';
    });
  }

  /** Marks NaN and infinite values with a cross at the bottom edge, in the colour of their series. */
  drawNotFinite(plot) {
    const { left, top, width, height } = plot.bbox;
    const arm = 4 * devicePixelRatio;
    plot.ctx.save();
    plot.ctx.lineWidth = 2 * devicePixelRatio;
    for (const [step, colour] of this.notFinite) {
      const x = plot.valToPos(step, 'x', true);
      const y = top + height - 2 * arm;
      if (!(x >= left && x <= left + width)) continue;
      plot.ctx.strokeStyle = colour;
      plot.ctx.beginPath();
      plot.ctx.moveTo(x - arm, y - arm);
      plot.ctx.lineTo(x + arm, y + arm);
      plot.ctx.moveTo(x - arm, y + arm);
      plot.ctx.lineTo(x + arm, y - arm);
      plot.ctx.stroke();
    }
    plot.ctx.restore();
  }

  png(name) {
    this.plot?.ctx.canvas.toBlob((blob) => {
      const link = document.createElement('a');
      link.href = URL.createObjectURL(blob);
      link.download = name;
      link.click();
      setTimeout(() => URL.revokeObjectURL(link.href), 1000);
    });
  }
}

/** Comma-separated values of the shown series: step, time, and min, max, last of each. */
export function csv(table, names) {
  const shown = names.filter((name) => table.series[name]);
  const quote = (text) => `"${text.replaceAll('"', '""')}"`;
  const head = ['step', 'time', ...shown.flatMap((name) => [`${name} min`, `${name} max`, `${name} last`].map(quote))];
  const rows = table.steps.map((step, i) => [
    step,
    table.times[i] > 0 ? new Date(table.times[i]).toISOString() : '',
    ...shown.flatMap((name) => ['min', 'max', 'last'].map((part) => table.series[name][part][i] ?? '')),
  ]);
  return [head, ...rows].map((row) => row.join(',')).join('\n') + '\n';
}
