// @ts-check
// Draws the axis, the markers, the lanes and the arrows between changes.
/** @import {History, Lane, Range, Row, Selection} from './types.js' */
import { html, svg } from '../dom.js';
import { ticks } from '../timebar.js';
import { percentOf, placed, sideTag, timeText } from './markup.js';
import { barsOf, changesIn, isWithin } from './model.js';

const TEXT_MIN = 44; // pixels that a bar needs for a label
const MARKER_MIN = 14;
/** @type {Record<string, string>} */
const SIGNS = { bad: '✕', ok: '+' };

/** @type {(range: Range, width: number) => HTMLElement[]} */
export function axisLabels(range, width) {
  return ticks(range, 0, width)
    .filter(({ x }) => x < width - 36)
    .map(({ x, say }) => placed(html('span', { class: 'tick' }, say), [0, width], x));
}

/**
 * One row for each history. A marker's text ends at the next marker, and markers that would touch share one text.
 * @type {(histories: History[], range: Range, width: number) => HTMLElement[]}
 */
export function markerRows(histories, range, width) {
  const apart = ((range[1] - range[0]) * MARKER_MIN) / width;
  return histories.flatMap(({ name, markers }, side) => {
    /** @type {History['markers'][]} */
    const spots = [];
    for (const marker of markers.filter(({ at }) => isWithin(at, range))) {
      const last = spots.at(-1);
      if (last && marker.at - last[0].at < apart) last.push(marker);
      else spots.push([marker]);
    }
    if (!spots.length && histories.length === 1) return [];
    const labels = spots.map((spot, i) => {
      const { tone, text } = spot.find((marker) => marker.tone === 'bad') ?? spot[0];
      const title = spot.map((marker) => `${timeText(marker.at)} ${marker.text}`).join('\n');
      const label = html('span', { class: `marker ${tone}`, title, 'data-at': String(spot[0].at) }, SIGNS[tone] ?? '●');
      const end = spots[i + 1]?.[0].at ?? range[1];
      if (end - spot[0].at > 5 * apart) label.append(` ${text}`, spot.length > 1 ? ` +${spot.length - 1}` : '');
      return placed(label, range, spot[0].at, end);
    });
    const label = html('div', { class: 'label' }, sideTag(histories, side), histories.length > 1 ? name : '');
    return [html('div', { class: 'row' }, label, html('div', { class: 'track' }, ...labels))];
  });
}

/** @type {(histories: History[], row: Row, range: Range, width: number) => HTMLElement} */
export function laneRow(histories, { side, lane }, range, width) {
  const scale = width / (range[1] - range[0]);
  const bars = barsOf(lane, [range[0], Math.min(range[1], histories[side].end)])
    .filter(({ change, start, end }) => (end - start) * scale >= 0.5 || change.tone === 'bad')
    .map(({ change: { state, tone }, start, end }) => {
      const title = `${state}, ${timeText(start)}–${timeText(end)}`;
      return placed(
        html('span', { class: `bar ${tone}`, title }, (end - start) * scale < TEXT_MIN ? '' : state),
        range,
        start,
        end,
      );
    });
  const pixels = new Set(changesIn(lane, range).map(({ at }) => Math.round((at - range[0]) * scale)));
  const notches = [...pixels].map((x) => placed(html('i'), [0, width], x));
  const name = html('span', { class: 'name' }, html('bdi', {}, lane.name));
  const title = `${lane.kind} ${lane.name} ${lane.owner && lane.node && `(${lane.node})`}`.trim();
  const label = html(
    'div',
    { class: 'label', title },
    sideTag(histories, side),
    lane.kind && html('span', { class: 'kind' }, lane.kind),
    name,
  );
  return html('div', { class: 'row lane' }, label, html('div', { class: 'track' }, ...bars, ...notches));
}

/**
 * A dot on the selected change, with arrows from its cause and to its effects. They bend to the left, away from the labels of new states.
 * @type {(selection: Selection, relatives: {causes: Selection[], effects: Selection[]}, rows: Map<Lane, HTMLElement>, range: Range) => SVGElement[]}
 */
export function arrows(selection, { causes, effects }, rows, range) {
  /** @type {(one: Selection) => boolean} */
  const isDrawn = ({ lane, change }) => rows.has(lane) && isWithin(change.at, range);
  /** @type {(one: Selection) => number[]} */
  const pointOf = ({ lane, change }) => {
    const row = /** @type {HTMLElement} */ (rows.get(lane));
    const track = /** @type {HTMLElement} */ (row.lastElementChild);
    return [
      track.offsetLeft + (track.offsetWidth * percentOf(change.at, range)) / 100,
      row.offsetTop + track.offsetTop + track.offsetHeight / 2,
    ];
  };
  /** @type {(from: number[], to: number[], kind: string) => SVGElement} */
  const arrow = ([x1, y1], [x2, y2], kind) =>
    svg('path', { class: kind, d: `M${x1} ${y1}C${x1 - 24} ${y1} ${x1 - 24} ${y2} ${x2} ${y2}m-6 -4l6 4l-6 4` });
  if (!isDrawn(selection)) return [];
  const here = pointOf(selection);
  return [
    ...causes.filter(isDrawn).map((cause) => arrow(pointOf(cause), here, 'cause')),
    ...effects.filter(isDrawn).map((effect) => arrow(here, pointOf(effect), 'effect')),
    svg('circle', { cx: String(here[0]), cy: String(here[1]), r: '4' }),
  ];
}
