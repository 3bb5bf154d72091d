// @ts-check
// The control plane at Components, without the cards that a lab omits. Pure.
/** @import {Box} from './types.js' */
import {
  ETCD_WIDTH,
  controllersHeight,
  frameAround,
  membersHeight,
  membersIn,
  schedulerHeight,
} from './control-plane.js';
import { CONTROL_CARDS } from './omitted.js';
import { box } from './rhythm.js';

/** @typedef {{ place: string, w: number, h: number }} Card The least width, and the height. */

const TOP = 4;
const HEAD = 25;
const INSET = 8;
const LINK = 24; // between two columns
const BETWEEN = 4; // two cards above one another
const LANE = 14; // beside stacked cards, for their links
const TITLE = 110; // the clients are above the API server, and must clear the title
const CARD = 42;
const CLIENT = { w: 176, h: 52, link: 44, from: 720 }; // in a diagram this wide, the clients can stand beside the control plane

/** @type {(values: number[]) => number} */
const sum = (values) => values.reduce((total, value) => total + value, 0);
/** @type {(column: Card[]) => number} */
const widthOf = (column) => Math.max(...column.map(({ w }) => w));
/** @type {(column: Card[]) => number} */
const heightOf = (column) => sum(column.map(({ h }) => h + BETWEEN)) - BETWEEN;

/** @type {(cards: Card[]) => Card[][]} The API server has at most one column on each side, so that no link crosses a card. */
function columnsOf(cards) {
  const middle = cards.findIndex(({ place }) => place === 'apiserver');
  if (middle < 0) return cards.map((card) => [card]);
  const right = cards.slice(middle + 1);
  const left = middle === 0 && right.length > 1 ? right.splice(0, 1) : cards.slice(0, middle);
  return [left, [cards[middle]], right.toReversed()].filter((column) => column.length);
}

/** @type {(columns: Card[][], area: Box, indent: number) => Record<string, Box> | null} Returns null if they do not fit. */
function inColumns(columns, { x, y, w }, indent) {
  const spare = w - indent - sum(columns.map((column) => widthOf(column) + LINK)) + LINK;
  if (spare < 0) return null;
  const last = columns.at(-1);
  const growing = last?.some(({ place }) => ['scheduler', 'controllers'].includes(place)) ? last : undefined;
  const high = Math.max(...columns.map(heightOf));
  /** @type {Record<string, Box>} */
  const boxes = {};
  let left = x + (growing ? indent : Math.max(indent, (indent + spare) / 2));
  for (const column of columns) {
    const wide = widthOf(column) + (column === growing ? spare : 0);
    let top = y + (high - heightOf(column)) / 2;
    for (const { place, h } of column) {
      boxes[place] = box(left, top, wide, h);
      top += h + BETWEEN;
    }
    left += wide + LINK;
  }
  return boxes;
}

/** @type {(cards: Card[], area: Box) => Record<string, Box>} */
function inStack(cards, { x, y, w }) {
  /** @type {Record<string, Box>} */
  const boxes = {};
  let top = y;
  for (const { place, h } of cards) {
    const indent = boxes.apiserver ? LANE : 0;
    boxes[place] = box(x + indent, top, w - indent, h);
    top += h + (place === 'etcd' ? 10 : BETWEEN);
  }
  return boxes;
}

/**
 * Returns what `layoutComponents` does, with null for each omitted card. Without its card, `apiserver` is where the links
 * to the nodes begin.
 *
 * @param {{name: string}[]} members
 * @param {{x: number, w: number}} area
 * @param {{head: number, pitch: number, lines: number}} sizes
 * @param {Set<string>} omitted
 */
export function layoutReducedControlPlane(members, area, sizes, omitted) {
  const hasMembers = !omitted.has('etcd-members');
  /** @type {Record<string, {w: number, h: number}>} */
  const least = {
    etcd: hasMembers ? { w: ETCD_WIDTH, h: membersHeight(members) } : { w: 200, h: CARD },
    apiserver: { w: 216, h: CARD },
    scheduler: { w: 208, h: schedulerHeight(sizes) },
    controllers: { w: 256, h: controllersHeight(sizes) },
  };
  const cards = CONTROL_CARDS.filter((place) => !omitted.has(place)).map((place) => ({ place, ...least[place] }));
  const columns = columnsOf(cards);
  const isServerFirst = columns[0]?.[0].place === 'apiserver';
  const left = isServerFirst && area.w >= CLIENT.from ? CLIENT.w + CLIENT.link : 0;
  const [x, w] = [area.x + left, area.w - left];
  const inner = box(x + INSET, TOP + HEAD, w - 2 * INSET, 0);
  const row = inColumns(columns, inner, isServerFirst && !left ? TITLE : 0);
  const boxes = row ?? inStack(cards, inner);
  const bottom = Math.max(inner.y, ...Object.values(boxes).map(({ y, h }) => y + h + 6));
  const frame = frameAround(box(x, TOP, w, bottom - TOP), HEAD, left ? null : row?.apiserver);
  const { etcd = null, scheduler = null, controllers = null, apiserver } = boxes;
  const beside = left && box(area.x, apiserver.y + (CARD - CLIENT.h) / 2, CLIENT.w, CLIENT.h);
  return {
    ...frame,
    ...(!row && apiserver && { isStacked: true, trunk: inner.x + LANE / 2 - 1 }),
    etcd,
    scheduler,
    controllers,
    apiserver: apiserver ?? box(x + w / 2, TOP, 0, bottom - TOP),
    client: apiserver ? beside || frame.client : null,
    members: etcd && hasMembers ? membersIn(members, etcd) : [],
  };
}
