// @ts-check
// The chart rows of the History view. Compared histories share each scale.
/** @import {History, Point, Range} from './types.js' */
import { html, svg } from '../dom.js';
import { decimal, tr } from '../language.js';
import { percentOf, sideTag } from './markup.js';

const RECENT = 10; // seconds for which the last point counts as the newest value

/** @type {(value: number) => string} */
const rounded = (value) => decimal(Number(value.toFixed(value < 10 ? 1 : 0)));

/** @type {Record<string, {title: string, text: (value: number, failing: number) => string}>} */
export const METRICS = {
  budget: { title: tr('Budget spent'), text: (value) => `${Math.ceil(value)} %` },
  requests: {
    title: tr('Request rate'),
    text: (value, failing) =>
      failing
        ? tr('{rate}/s, {percent} % fail', { rate: rounded(value), percent: Math.ceil(100 * (failing / value)) })
        : `${rounded(value)}/s`,
  },
  latency: { title: tr('Mean latency'), text: (value) => `${rounded(value)} ms` },
  cpu: { title: tr('CPU (simulated)'), text: (value) => `${Math.round(value)}m` },
  replicas: {
    title: tr('Replicas'),
    text: (total, failing) => tr('{ready} of {total} ready', { ready: total - failing, total }),
  },
};

/**
 * The points in the range, for each metric and history. A chart without an owner belongs to every one.
 * @param {History[]} histories
 * @param {Range} range
 * @param {string} owner
 */
export function seriesOf(histories, [start, end], owner) {
  return Object.keys(METRICS).flatMap((metric) => {
    const sides = histories.map(({ charts }) =>
      charts
        .filter((chart) => chart.metric === metric && [owner, ''].includes(chart.owner))
        .flatMap(({ points }) => points.filter((point) => point[1] > start && point[0] < end)),
    );
    const highest = sides.flat().reduce((most, point) => Math.max(most, point[2]), 0);
    return sides.map((points, side) => ({ metric, side, points, highest })).filter(({ points }) => points.length);
  });
}

/**
 * Returns each row, and a function that shows its value at a time, or its newest value for null.
 * @param {History[]} histories
 * @param {Range} range
 * @param {string} owner
 */
export function chartRows(histories, range, owner) {
  return seriesOf(histories, range, owner).map(({ metric, side, points, highest }) => {
    const { title, text } = METRICS[metric];
    /** @type {(point: Point, value: number) => string} */
    const box = ([start, end], value) =>
      value ? `M${percentOf(start, range)} 1v${-Math.max(0.06, value / highest)}H${percentOf(end, range)}V1z` : '';
    const plot = svg(
      'svg',
      { viewBox: '0 0 100 1', preserveAspectRatio: 'none', 'aria-hidden': 'true' },
      svg('path', { d: points.map((point) => box(point, point[2])).join('') }),
      svg('path', {
        class: metric === 'replicas' ? 'wait' : 'bad',
        d: points.map((point) => box(point, point[3])).join(''),
      }),
    );
    const value = html('span', { class: 'value' });
    const label = html(
      'div',
      { class: 'label' },
      sideTag(histories, side),
      html('span', { class: 'kind' }, title),
      value,
    );
    const track = html(
      'div',
      { class: 'track', title: tr('Top of the chart: {value}', { value: text(highest, 0) }) },
      plot,
    );
    /** @param {number | null} at */
    const showValue = (at) => {
      const point =
        at === null
          ? points.findLast(([, end]) => end >= Math.min(range[1], histories[side].end) - RECENT)
          : points.findLast(([start, end]) => start <= at && at <= end);
      value.textContent = point ? text(point[2], point[3]) : '–';
    };
    return { row: html('div', { class: `row chart ${metric}` }, label, track), showValue };
  });
}
