// @ts-check
// Places nodes in columns, and the cards of their Pods inside them. Pure.
/** @import {PodCard} from './pod-groups.js' */
/** @import {KeptGrid} from './node-cards.js' */
/** @import {Box} from './types.js' */
import { widest } from '../draw/letters.js';
import { LINE, layoutHead, layoutParts } from './node-head.js';
import { LONGEST_NAME, SPACE, nameWidth, placeRows, placeTiles, tileWidth } from './pod-places.js';
import { box } from './rhythm.js';

/** @typedef {Parameters<typeof layoutHead>[0] & { cards: PodCard[], hasUsage: boolean }} Node */
/** @typedef {(typeof STYLES)[keyof typeof STYLES] & { pitch?: number }} Style */

/**
 * The sizes inside a node. `r` is the radius of a Pod, `lines` the room for text above it, and `least` a card's least
 * width. Without `lines`, the Pods are rows.
 */
export const STYLES = {
  large: { head: 38, row: 26, gap: 6, side: 10, gauge: 32, least: 84, r: 26, lines: 3 },
  medium: { head: 32, row: 22, gap: 5, side: 8, gauge: 32, least: 78, r: 21, lines: 2 },
  compact: { head: 28, row: 20, gap: 4, side: 8, gauge: LINE, least: 74, r: 14, lines: 2 },
  small: { head: 28, row: 22, gap: 2, side: 7, gauge: LINE, least: 110, r: 10, lines: 0 },
  dense: { head: 24, row: 17, gap: 2, side: 5, gauge: 0, least: 100, r: 7, lines: 0 },
};
export const NODE_GAP = 8;
const NARROWEST = 128;
const SPARE_HEIGHT = 400; // a node is this high if the pane has room, so that new Pods move nothing

/**
 * Returns the numbers of columns that fit and leave few places empty, the most first.
 *
 * @param {string[]} names
 * @param {number} wide
 */
export function columnCounts(names, wide) {
  const count = Math.max(1, names.length);
  const least = Math.max(NARROWEST, Math.min(LONGEST_NAME, widest(names, 'strong')) + 44);
  const most = Math.max(1, Math.floor((wide + NODE_GAP) / (least + NODE_GAP)));
  const counts = Array.from({ length: count }, (_, i) => Math.ceil(count / (i + 1)));
  return [...new Set(counts)].filter((columns) => columns <= most);
}

/**
 * Gives a head the height `kept`. The lines that do not fit go below the node's components, which are `partsHeight` high.
 * @type {(head: ReturnType<typeof layoutHead>, kept: number, partsHeight: number) => ReturnType<typeof layoutHead>}
 */
function withHeight(head, kept, partsHeight) {
  const labels = head.labels.map((label) => (label.y >= kept ? { ...label, y: label.y + partsHeight } : label));
  return { ...head, labels, height: kept };
}

/**
 * Returns the contents of a node, relative to its corner, and the height that they need.
 *
 * @param {Node} node
 * @param {{ style: Style, w: number, per: number, parts: ReturnType<typeof layoutParts>, kept?: KeptGrid }} grid
 */
function fillNode(node, { style, w, per, parts, kept }) {
  const { row, gap, side } = style;
  const headStyle = kept?.headStyle ?? style;
  const partsHeight = Math.max(0, ...parts.map(({ y, h }) => y + h + gap));
  const natural = layoutHead(node, w, headStyle.head);
  const head = kept ? withHeight(natural, kept.headHeights[node.name], partsHeight) : natural;
  const belowParts = Math.max(natural.height, head.height) + partsHeight;
  const usage = node.hasUsage && style.gauge ? box(side, belowParts, w - 2 * side, style.gauge) : null;
  const top = belowParts + (usage ? usage.h + 2 : 0);
  const pods = (style.lines ? placeTiles : placeRows)(node.cards, style, w - 2 * side, per);
  const h = top + Math.max(row, ...pods.map((pod) => pod.y + pod.h)) + side;
  return {
    name: node.name,
    w,
    h,
    top,
    side,
    head,
    usage,
    pods,
    parts: parts.map((part) => shifted(part, headStyle.side, head.height)),
  };
}

/** @type {<T extends Box>(place: T, x: number, y: number) => T} */
const shifted = (place, x, y) => ({ ...place, x: place.x + x, y: place.y + y });

/**
 * Returns the width at which every card shows its Pod's name.
 *
 * @param {Node[]} nodes
 * @param {Style} style
 */
export function cardWidth(nodes, style) {
  const names = nodes
    .flatMap(({ cards }) => cards)
    .map((card) => (style.lines ? tileWidth(card) : 2 * style.r + SPACE + Math.min(LONGEST_NAME, nameWidth(card))));
  return Math.max(style.least, ...names);
}

/**
 * Measures the nodes in so many columns. `keepsNames` is false if the name of a Pod has to be shortened. With
 * `isList`, a node has one column of Pods, which leaves the most room for their statuses.
 *
 * @param {Node[]} nodes
 * @param {{ style: Style, columns: number, wide: number, hasParts: boolean, isList: boolean, kept?: KeptGrid }} options
 * @param {number} needed Pass it if you measure several grids of the same nodes.
 */
export function measureGrid(nodes, { style, columns, wide, hasParts, isList, kept }, needed = cardWidth(nodes, style)) {
  const w = (wide + NODE_GAP) / columns - NODE_GAP;
  const inner = w - 2 * style.side;
  const most = isList ? 1 : Math.max(...nodes.map(({ cards }) => cards.length));
  const per = Math.max(1, Math.min(Math.ceil(most / 2), Math.floor((inner + style.side) / (needed + style.side))));
  const headStyle = kept?.headStyle ?? style;
  const parts = hasParts ? layoutParts(w - 2 * headStyle.side, headStyle) : [];
  const filled = nodes.map((node) => fillNode(node, { style, w, per, parts, kept }));
  const rows = Array.from({ length: Math.ceil(nodes.length / columns) }, (_, i) =>
    filled.slice(i * columns, (i + 1) * columns),
  );
  const heights = rows.map((row) => Math.max(...row.map(({ h }) => h)));
  const height = heights.reduce((sum, h) => sum + h + NODE_GAP, -NODE_GAP);
  return { rows, heights, height, columns, headStyle, keepsNames: needed <= inner };
}

/**
 * Returns the heights of a measured grid's rows, which share the spare height of `area`.
 * @type {(grid: ReturnType<typeof measureGrid>, area: Box) => number[]}
 */
export function rowHeights({ rows, heights, height }, area) {
  const equal = (area.h + NODE_GAP) / rows.length - NODE_GAP;
  const spare = Math.max(0, area.h - height) / rows.length;
  const tallest = Math.max(...heights);
  if (tallest > equal) return heights.map((h) => h + spare);
  return heights.map(() => Math.min(equal, SPARE_HEIGHT * Math.ceil(tallest / SPARE_HEIGHT)));
}

/**
 * Returns the boxes of a measured grid in `area`.
 *
 * @param {ReturnType<typeof measureGrid>} grid
 * @param {Box} area
 * @param {number[]} heights Of its rows.
 */
export function placeGrid(grid, area, heights = rowHeights(grid, area)) {
  const { rows } = grid;
  let bottom = area.y - NODE_GAP;
  const boxes = rows.flatMap((row, index) => {
    const h = heights[index];
    const y = bottom + NODE_GAP;
    bottom = y + h;
    return row.map((node, column) => {
      const x = area.x + column * (node.w + NODE_GAP);
      const parts = node.parts.map((part) => shifted(part, x, y));
      const pods = node.pods.map((place) => Object.assign(shifted(place, x + node.side, y + node.top), place.card));
      return { ...node, x, y, h, top: y + node.top, usage: node.usage && shifted(node.usage, x, y), parts, pods };
    });
  });
  return { boxes, height: rows.length ? bottom - area.y : 60 };
}
