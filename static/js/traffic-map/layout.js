// @ts-check
// Places the cards and labels of the traffic map with dagre. Lines bend only between the ranks, so they cross no text. Pure.
import { Graph as DagreGraph, layout } from '../../vendor/dagre.js';
import { widest, width } from '../draw/letters.js';
import { tr } from '../language.js';

/** @typedef {import('./graph.js').Graph} Graph */
/** @typedef {import('./graph.js').Link} Link */
/** @typedef {'LR' | 'TB'} Direction */
/** @typedef {{ x: number, y: number }} Point */
/** @typedef {Point & { width: number, height: number }} Box Its position is its center. */
/** @typedef {{ label: Box, before: Point[], after: Point[] }} Route The line stops before its label and continues after it. */
/** @typedef {{ direction: Direction, width: number, height: number, cards: Box[], routes: Route[] }} Layout */

export const [LINE_HEIGHT, PADDING, ICON] = [15, 8, 19];
const [CARD_HEIGHT, TEXT_MAX] = [42, 176];
const WIDEST_FIGURES = ['0000/s', '000 ms'];
const SPACING = { nodesep: 12, edgesep: 8, ranksep: 32, marginx: 10, marginy: 8 };

/** @type {(link: Link, direction: Direction) => string[]} */
export function labelLines({ figures, notes, policy }, direction) {
  if (policy) return [...notes.slice(0, 1), 'NetworkPolicy', policy];
  return direction === 'LR' || !figures.length ? [...figures, ...notes] : [figures.join(' · '), ...notes];
}

/**
 * A label has room for a failure in advance, so that changing figures move nothing.
 *
 * @param {Link} link
 * @param {Direction} direction
 */
function labelSize(link, direction) {
  if (!labelLines(link, direction).length) return { width: 0.1, height: 0.1 }; // dagre places no label without a size
  const notes = [tr('{percent} fail', { percent: '100 %' })];
  if (link.notes.length > (link.tone === 'plain' ? 0 : 1)) notes.push(tr('{percent} retries', { percent: '100 %' }));
  const lines = labelLines({ ...link, figures: link.figures.length ? WIDEST_FIGURES : [], notes }, direction);
  return {
    width: Math.ceil(Math.min(TEXT_MAX, widest(lines, 'small strong'))) + 4,
    height: lines.length * LINE_HEIGHT + 2,
  };
}

/** @param {import('./graph.js').Card} card */
function cardSize({ name, detail, figures }) {
  const second = figures ? WIDEST_FIGURES.join(' · ') : detail.replace(/\d/g, '4'); // 4 is the widest digit
  const text = Math.max(ICON + width(name, 'strong'), width(second, 'small'));
  return { width: Math.ceil(Math.min(TEXT_MAX, text)) + 2 * PADDING, height: CARD_HEIGHT };
}

/**
 * Graphs with the same signature have the same layouts.
 *
 * @param {Graph} graph
 */
export const signatureOf = ({ cards, links }) =>
  JSON.stringify([cards.map(cardSize), links.map((link) => [link.source, link.target, labelSize(link, 'LR')])]);

/** @type {(graph: Graph, direction: Direction) => Layout} */
export function layOut({ cards, links }, direction) {
  /** @type {any} */
  const graph = new DagreGraph().setGraph({ rankdir: direction, ...SPACING });
  for (const card of cards) graph.setNode(card.id, cardSize(card));
  for (const link of links) graph.setEdge(link.source, link.target, { ...labelSize(link, direction), labelpos: 'c' });
  layout(graph);
  const boxes = cards.map(({ id }) => graph.node(id));
  const labels = links.map(({ source, target }) => graph.edge(source, target));
  const routes = links.map(({ source, target }, i) =>
    route(graph.node(source), labels[i], graph.node(target), [...boxes, ...labels], direction),
  );
  return { direction, width: graph.graph().width, height: graph.graph().height, cards: boxes, routes };
}

/** @type {(source: Box, label: Box & { points: Point[] }, target: Box, boxes: Box[], direction: Direction) => Route} */
function route(source, label, target, boxes, direction) {
  const [axis, size] =
    direction === 'LR' ? /** @type {const} */ (['x', 'width']) : /** @type {const} */ (['y', 'height']);
  const sign = Math.sign(target[axis] - source[axis]);
  /** @type {(point: Point, extent: number) => Point} */
  const side = (point, extent) => ({ x: point.x, y: point.y, [axis]: point[axis] + (sign * extent) / 2 });
  /** @type {(point: Point) => number} */
  const rankSize = (point) =>
    Math.max(0, ...boxes.filter((box) => Math.abs(box[axis] - point[axis]) < 1).map((box) => box[size]));
  /** @type {(from: Box, to: Box) => Point[]} */
  const between = (from, to) => {
    const passed = label.points
      .slice(1, -1)
      .filter((point) => sign * (point[axis] - from[axis]) > 1 && sign * (to[axis] - point[axis]) > 1);
    const crossings = passed.flatMap((point) => [side(point, -rankSize(point)), side(point, rankSize(point))]);
    return [
      side(from, from[size]),
      side(from, rankSize(from)),
      ...crossings,
      side(to, -rankSize(to)),
      side(to, -to[size]),
    ];
  };
  return { label, before: between(source, label), after: between(label, target) };
}

/**
 * The first layout that fits the pane, or else the one of which the most is visible.
 *
 * @type {(layouts: Layout[], paneWidth: number, paneHeight: number) => Layout}
 */
export function bestFit(layouts, paneWidth, paneHeight) {
  const visible = (/** @type {Layout} */ each) =>
    Math.min(1, paneWidth / each.width) * Math.min(1, paneHeight / each.height);
  return layouts.reduce((best, each) => (visible(each) > visible(best) ? each : best));
}
