// @ts-check
// Places nodes in columns, and the cards of their Pods inside them. Pure.
import { widest, width } from '../draw/letters.js';
import { tr } from '../language.js';
import { LINE, layoutHead, layoutParts } from './node-head.js';
import { box } from './rhythm.js';

/** @typedef {import('./pod-groups.js').PodCard} PodCard */
/** @typedef {import('./types.js').Box} Box */
/** @typedef {Parameters<typeof layoutHead>[0] & { cards: PodCard[] }} Node */
/** @typedef {(typeof STYLES)[keyof typeof STYLES]} Style */

/**
 * The sizes inside a node. A `large` card has the Pod's whole name above its status, and a `narrow` one its
 * short name. `least` is a card's least width.
 */
export const STYLES = {
  large: { head: 34, row: 27, gap: 5, side: 8, least: 170 },
  medium: { head: 30, row: 26, gap: 4, side: 8, least: 170 },
  narrow: { head: 30, row: 24, gap: 4, side: 5, least: 120 },
  small: { head: 26, row: 22, gap: 2, side: 5, least: 120 },
  dense: { head: 23, row: 17, gap: 2, side: 5, least: 110 },
};
export const NODE_GAP = 8;
export const POD_MARGINS = { left: 19, right: 6 };
const NARROWEST = 128;
const LONGEST_NAME = 230; // a longer one is truncated
const SPARE_HEIGHT = 400; // a node is this high if the pane has room, so that new Pods move nothing
const AROUND = POD_MARGINS.left + POD_MARGINS.right;

/** @param {PodCard} card */
export const shortNameWidth = ({ base, suffix }) =>
  width(base, 'small strong') + (suffix ? width(suffix, 'small') + 4 : 0);

/** @param {PodCard} card */
export const statusWord = (card) => (card.isUnready ? tr('not ready') : card.word);

/**
 * Returns the numbers of columns that fit and leave few places empty, the most first.
 *
 * @param {string[]} names
 * @param {number} wide
 */
export function columnCounts(names, wide) {
  const count = Math.max(1, names.length);
  const least = Math.max(NARROWEST, Math.min(LONGEST_NAME, widest(names, 'strong')) + 20);
  const most = Math.max(1, Math.floor((wide + NODE_GAP) / (least + NODE_GAP)));
  const counts = Array.from({ length: count }, (_, i) => Math.ceil(count / (i + 1)));
  return [...new Set(counts)].filter((columns) => columns <= most);
}

/**
 * A status that does not fit beside the name gets a second line, unless it is normal or the node's head explains it.
 *
 * @param {PodCard} card
 * @param {Style} style
 * @param {number} w
 */
function hasTwoLines(card, style, w) {
  if (style === STYLES.large || style === STYLES.narrow) return !(card.isGroup && card.isSystem);
  if ((card.isHealthy && !card.failsRequests) || card.isDown) return false;
  const status = card.isHealthy ? tr('requests fail') : statusWord(card);
  return AROUND + shortNameWidth(card) + 6 + width(status, 'small strong') > w;
}

/**
 * Returns the contents of a node, relative to its corner, and the height that they need.
 *
 * @param {Node} node
 * @param {{ style: Style, w: number, per: number, parts: ReturnType<typeof layoutParts>, hasUsage: boolean }} grid
 */
function fillNode(node, { style, w, per, parts, hasUsage }) {
  const { row, gap, side } = style;
  const head = layoutHead(node, w, style.head);
  const belowParts = head.height + Math.max(0, ...parts.map(({ y, h }) => y + h + gap));
  const usage = hasUsage ? box(side + 2, belowParts, w - 2 * side - 4, LINE) : null;
  const top = belowParts + (usage ? LINE + gap : 0);
  const podWidth = (w - side) / per - side;
  const bottoms = Array(per).fill(top);
  const pods = node.cards.map((card) => {
    const column = bottoms.indexOf(Math.min(...bottoms));
    const isTall = hasTwoLines(card, style, podWidth);
    const place = box(side + column * (podWidth + side), bottoms[column], podWidth, isTall ? row + LINE : row);
    bottoms[column] += place.h + gap;
    return { card, place, isTall };
  });
  const h = Math.max(top + row + gap, ...bottoms) - gap + side;
  return {
    name: node.name,
    w,
    h,
    top,
    head,
    usage,
    pods,
    parts: parts.map((part) => shifted(part, side, head.height)),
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
    .map((card) => (style === STYLES.large ? width(card.name, 'small strong') : shortNameWidth(card)));
  return Math.max(style.least, AROUND + Math.min(LONGEST_NAME, Math.max(0, ...names)));
}

/**
 * Measures the nodes in so many columns. `keepsNames` is false if the name of a Pod has to be shortened. With
 * `isList`, a node has one column of Pods, which leaves the most room for their statuses.
 *
 * @param {Node[]} nodes
 * @param {{ style: Style, columns: number, wide: number, hasParts: boolean, isList: boolean, hasUsage?: boolean }} options
 * @param {number} needed Pass it if you measure several grids of the same nodes.
 */
export function measureGrid(
  nodes,
  { style, columns, wide, hasParts, isList, hasUsage = false },
  needed = cardWidth(nodes, style),
) {
  const w = (wide + NODE_GAP) / columns - NODE_GAP;
  const inner = w - 2 * style.side;
  const most = isList ? 1 : Math.max(...nodes.map(({ cards }) => cards.length));
  const per = Math.max(1, Math.min(Math.ceil(most / 2), Math.floor((inner + style.side) / (needed + style.side))));
  const parts = hasParts ? layoutParts(inner, style) : [];
  const filled = nodes.map((node) => fillNode(node, { style, w, per, parts, hasUsage }));
  const rows = Array.from({ length: Math.ceil(nodes.length / columns) }, (_, i) =>
    filled.slice(i * columns, (i + 1) * columns),
  );
  const heights = rows.map((row) => Math.max(...row.map(({ h }) => h)));
  const height = heights.reduce((sum, h) => sum + h + NODE_GAP, -NODE_GAP);
  return { rows, heights, height, columns, keepsNames: needed <= inner };
}

/**
 * Returns the boxes of a measured grid in `area`, whose spare height the rows share.
 *
 * @param {ReturnType<typeof measureGrid>} grid
 * @param {Box} area
 */
export function placeGrid({ rows, heights, height }, area) {
  const equal = (area.h + NODE_GAP) / rows.length - NODE_GAP;
  const spare = Math.max(0, area.h - height) / rows.length;
  const tallest = Math.max(...heights);
  let bottom = area.y - NODE_GAP;
  const boxes = rows.flatMap((row, index) => {
    const h =
      tallest <= equal ? Math.min(equal, SPARE_HEIGHT * Math.ceil(tallest / SPARE_HEIGHT)) : heights[index] + spare;
    const y = bottom + NODE_GAP;
    bottom = y + h;
    return row.map((node, column) => {
      const x = area.x + column * (node.w + NODE_GAP);
      const parts = node.parts.map((part) => shifted(part, x, y));
      const pods = node.pods.map(({ card, place, isTall }) => ({ ...card, ...shifted(place, x, y), isTall }));
      return { ...node, x, y, h, top: y + node.top, usage: node.usage && shifted(node.usage, x, y), parts, pods };
    });
  });
  return { boxes, height: rows.length ? bottom - area.y : 60 };
}
