// The plots above the timeline: success rate and mean latency of each Service that got requests, on the timeline's axis.
import { fit, width as widthOf } from './draw/letters.js';
import { failuresOf, failureText } from './incidents/figures.js';
import { tr } from './language.js';
import { latencyText } from './model/service-traffic.js';
import { Scene } from './scene.js';
import { outages, plotted, steps, total, within } from './series.js';
import { called, clamp, span } from './words.js';

const ROW = 44; // pixels for one Service
const [RATE, LATENCY] = [{ top: 5, high: 19 }, { top: 28, high: 13 }];
const ROWS_MAX = 3;
const TALL = 760; // pixels of window height below which one row is shown
const RECENT = 60; // virtual seconds that the figures cover, as in the Service's panel
const FLAT = 10; // milliseconds at the top of the latency plot, at least

/** Rounded down, so that only a Service without a failure shows 100 %. Pure. */
export const successRate = ({ requests, failed }) => (requests ? `${Math.floor((100 * (requests - failed)) / requests)} %` : '–');

export const latency = ({ requests, millis }) => (requests ? latencyText(millis) : '–');

export class Plots {
  constructor(root, page) {
    Object.assign(this, { root, page });
    this.svg = root.querySelector('svg');
    this.scene = new Scene(this.svg);
    this.svg.addEventListener('keydown', (event) => {
      if (event.key !== 'Enter' && event.key !== ' ') return;
      event.preventDefault();
      event.stopPropagation();
      event.target.dispatchEvent(new MouseEvent('click', { bubbles: true }));
    });
  }

  /** `axis`: {range, left, wide} of the timeline. `at` is the time that is shown, and `subject` that of the open panel. `tables` has the objects at that time. */
  draw({ traffic: series, marks }, axis, now, at, subject, tables) {
    const [isBig, wanted] = [this.page.dataset.big === 'true', subject.replace(/^service\//, '')];
    const most = innerHeight < TALL || isBig ? 1 : ROWS_MAX;
    // On a projector, a plot takes height that the diagram's text needs, so it appears only on request.
    const rows = plotted(series, axis.range, most, wanted, at).filter(([service]) => !isBig || service === wanted);
    this.root.hidden = !rows.length;
    this.root.parentElement.style.setProperty('--plots', `${rows.length * ROW}px`); // on the body, it would restyle the whole diagram
    const [from, to] = axis.range;
    const xOf = (time) => axis.left + clamp((Math.min(time, now) - from) / (to - from), 0, 1) * axis.wide;
    this.scene.region('plots', (pen) => {
      rows.forEach(([service, seen], i) => pen.group(service, { transform: `translate(0 ${i * ROW})` }, (inside) => {
        const failures = outages(series.get(service), marks).filter((one) => one.to > from && one.from <= to).map((one) => ({ ...one, say: tr('{failed} of {requests} failed in {span}', { ...one, span: span(one.to - one.from) }) }));
        const reported = failuresOf(`service/${service}`);
        const current = failures.findLast((one) => one.from <= at);
        if (reported && current) current.say = tr('{failed} failed so far', { failed: (reported.failed || total(within(series.get(service), current.from, at)).failed).toLocaleString(document.documentElement.lang) });
        drawPlots(inside, steps(seen, axis.wide / (to - from), marks), axis, xOf);
        inside.path('hand', `M${xOf(at)} 0v${ROW}`, 'present');
        drawOutages(inside, failures, axis, xOf);
        const isDeleted = tables && !tables.services?.has(service) && series.get(service)[0][0] <= at;
        drawFigures(inside, service, total(within(series.get(service), Math.floor(at - RECENT), at)), failures.at(-1), axis, isDeleted);
      }));
    });
  }
}

/** A green bar, with the share of failed requests in red. */
export function drawOutcomes(pen, list, { left, wide }, xOf, bar = RATE) {
  const box = (step, top, high) => `M${xOf(step.from)} ${top}H${Math.max(xOf(step.to), xOf(step.from) + 1)}v${high}H${xOf(step.from)}z`;
  const failed = (step) => (step.failed ? Math.max(2, (bar.high * step.failed) / step.requests) : 0);
  pen.rect('track', left, bar.top, wide, bar.high, 0, 'plot-track');
  pen.path('succeeded', list.map((step) => box(step, bar.top + failed(step), bar.high - failed(step))).join(''), 'plot-success');
  pen.path('failed', list.filter(failed).map((step) => box(step, bar.top, failed(step))).join(''), 'plot-failure');
}

function drawPlots(pen, list, axis, xOf) {
  drawOutcomes(pen, list, axis, xOf);
  const highest = Math.max(FLAT, ...list.map(({ millis }) => millis));
  const yOf = ({ millis }) => LATENCY.top + LATENCY.high * (1 - millis / highest);
  const line = list.map((step, i) => `${list[i - 1]?.to === step.from ? 'V' : `M${xOf(step.from)} `}${yOf(step)}H${xOf(step.to)}`);
  pen.path('latency', line.join(''), 'plot-latency');
}

/** The size of each outage, beside it where there is room. The newest has priority. */
function drawOutages(pen, list, { left, wide }, xOf) {
  let limit = left + wide;
  list.toReversed().forEach(({ from, to, say }, i, all) => {
    const room = widthOf(say, 'small strong') + 12;
    const isAfter = xOf(to) + room <= limit;
    const fitsBefore = xOf(from) - room >= (all[i + 1] ? xOf(all[i + 1].to) : left);
    if (isAfter || fitsBefore) pen.text(`outage-${from}`, isAfter ? xOf(to) + 6 : xOf(from) - 6, RATE.top + 14, say, `small strong tone-bad${isAfter ? '' : ' end'}`);
    limit = xOf(from) - (isAfter || !fitsBefore ? 0 : room);
  });
}

/** The Service's name, which opens its panel, and the figures of the last minute or of its incident. */
function drawFigures(pen, service, recent, outage, { left, wide }, isDeleted) {
  const reported = failuresOf(`service/${service}`);
  const period = reported || isDeleted ? tr('now') : tr('last minute');
  const measured = [reported ? failureText(reported.percent) : tr('success {rate}', { rate: successRate(recent) }), tr('latency {time}', { time: latency({ ...recent, ...reported }) })];
  // The clients of a deleted Service fail at the DNS lookup, which is not counted as a request.
  const figures = isDeleted ? [tr('deleted'), ''] : measured;
  const [name, namespace = tr('Service')] = called(service).split('/').reverse();
  const button = pen.button('name', `service/${service}`, [tr('Service {service}', { service }), period, ...figures, outage?.say].filter(Boolean).join(', '), 'row', (inside) => {
    inside.rect('area', 8, 3, left - 14, ROW - 6, 6, 'area');
    inside.text('name', 16, RATE.top + 14, fit(name, left - 26, 'small strong'), 'small strong');
    inside.text('kind', 16, LATENCY.top + 8, fit(namespace, left - 26, 'small'), 'small mute');
  });
  button.setAttribute('tabindex', '0');
  pen.text('period', left + wide + 4, RATE.top + 8, period, 'small mute');
  pen.text('success', left + wide + 4, RATE.top + 22, figures[0], `small ${isDeleted || reported || recent.failed ? 'tone-bad' : 'mute'}`);
  pen.text('mean', left + wide + 4, RATE.top + 36, figures[1], 'small mute');
}
