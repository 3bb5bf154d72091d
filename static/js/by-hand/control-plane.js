// @ts-check
// The control plane while you have a role. etcd and the loops that still run are on the left, and your card is on the
// right. The API server is between them if the card stays wide enough, and otherwise below etcd, or above the card
// while a part of the control plane is open. A phone has one column. Pure.
/** @import {Box, Plan, State} from '../layout/types.js' */
import {
  ETCD_WIDTH,
  cardSizes,
  controllersHeight,
  frameAround,
  membersHeight,
  membersIn,
  schedulerHeight,
} from '../layout/control-plane.js';
import { polyline } from '../layout/links.js';
import { box } from '../layout/rhythm.js';
import { layoutRing, ringHeight } from '../layout/ring.js';
import { layoutStages } from '../layout/stages.js';
import { nodeNames } from '../model/objects.js';
import { BY_HAND } from '../places.js';
import { clamp } from '../words.js';

/** @typedef {{ place: string, h: number }} Row */
/** @typedef {{ apiserver: Box, card: Box }} Right */
/** @typedef {{ open: string[], omitted: Set<string>, part?: string }} Contents */

const TOP = 4;
const HEAD = 23;
const INSET = 7;
const BETWEEN = 4; // two cards above one another
const LINK = 12; // between two cards that are linked, at least
const BELOW = 10; // the same, if one is below the other
const LANE = 14; // for the links that run down from the API server
const CLOSED = 42; // the height of a card with two lines
const OPEN = { apiserver: 102, loops: 124, etcd: 180 }; // the least heights of open parts
const WIDTHS = { title: 96, loops: 256, ring: 400, apiserver: [112, 216] };
const PILL = { w: 58, h: 17 }; // of the clients
const CARD = { narrowest: 400, comfortable: 524, roomy: 790, phone: 216, heights: [170, 200] };
const LOW = 440; // a lower pane has no height for the API server below etcd

/**
 * Returns the cards of the left column, with their least heights.
 * @type {(state: State, contents: Contents, w: number, height: number) => Row[]}
 */
function leftRows(state, { open, omitted }, w, height) {
  const sizes = /** @type {{ head: number, pitch: number }} */ (cardSizes(height, nodeNames(state).length));
  const closedEtcd = omitted.has('etcd-members') ? CLOSED : membersHeight(state.members);
  const rows = [
    { place: 'etcd', h: open.includes('etcd') ? ringHeight(state.members, w, OPEN.etcd) : closedEtcd },
    { place: 'controllers', h: open.includes('controllers') ? OPEN.loops : controllersHeight({ ...sizes, lines: 1 }) },
    { place: 'scheduler', h: open.includes('scheduler') ? OPEN.loops : schedulerHeight(sizes) },
  ];
  const isYours = (/** @type {string} */ place) => place === 'scheduler' && state.manualRoles.includes(place);
  return rows.filter(({ place }) => !omitted.has(place) && !isYours(place));
}

/** @type {(contents: Contents) => number} */
function leftWidth({ open, omitted }) {
  if (open.includes('etcd')) return WIDTHS.ring;
  if (!omitted.has('etcd-members')) return ETCD_WIDTH;
  return ['etcd', 'controllers', 'scheduler'].every((place) => omitted.has(place)) ? WIDTHS.title : WIDTHS.loops;
}

/** @type {(place: Box, most: number) => Box} */
const narrowed = ({ x, y, w, h }, most) => box(x + Math.max(0, w - most) / 2, y, Math.min(w, most), h);

/** @type {(rows: Row[]) => number} */
const heightOf = (rows) => rows.reduce((sum, { h }) => sum + h + BETWEEN, -BETWEEN);

/**
 * The controller manager gets the spare height, for more rows of workloads.
 * @type {(rows: Row[], area: Box) => Record<string, Box>}
 */
function stack(rows, { x, y, w, h }) {
  const spare = Math.max(0, h - heightOf(rows));
  /** @type {Record<string, Box>} */
  const boxes = {};
  let top = y;
  for (const row of rows) {
    boxes[row.place] = box(x, top, w, row.h + (row.place === 'controllers' ? spare : 0));
    top += boxes[row.place].h + BETWEEN;
  }
  return boxes;
}

/** @type {(area: Box, middle: number, high: number) => Right} The API server is level with etcd. */
function besideCard({ x, y, w }, middle, high) {
  const [least, most] = WIDTHS.apiserver;
  const spare = Math.max(0, w - least - LINK - CARD.roomy);
  const more = Math.min(spare / 4, 2 * LINK); // for each of the two links
  const apiserver = box(x + more, middle - CLOSED / 2, Math.min(most, least + spare / 2), CLOSED);
  const left = apiserver.x + apiserver.w + LINK + more;
  return { apiserver, card: box(left, y - HEAD + INSET, x + w - left, high) };
}

/** @type {(area: Box, isOpen: boolean) => Right} */
function aboveCard({ x, y, w }, isOpen) {
  const apiserver = isOpen ? box(x, y, w, OPEN.apiserver) : box(x, y, WIDTHS.apiserver[1], CLOSED);
  return { apiserver, card: box(x + LANE, y + apiserver.h + BELOW, w - LANE, CARD.heights[0]) };
}

/**
 * etcd, the API server, and the other rows beside the lane. The last one ends at the bottom of `area`, or below it.
 * @type {(rows: Row[], area: Box, isOpen: boolean) => Record<string, Box>}
 */
function inOneColumn(rows, { x, y, w, h }, isOpen) {
  const etcd = rows.find(({ place }) => place === 'etcd');
  const apiserver = box(x, y + (etcd ? etcd.h + BELOW : 0), w, isOpen ? OPEN.apiserver : CLOSED);
  const top = apiserver.y + apiserver.h + 2 * BETWEEN;
  const others = rows.filter((row) => row !== etcd);
  return {
    ...(etcd && { etcd: box(x, y, w, etcd.h) }),
    apiserver,
    ...stack(others, box(x + LANE, top, w - LANE, y + h - top)),
  };
}

/** @type {(rows: Row[], column: Box, right: number, high: number) => Record<string, Box>} */
function inTwoColumns(rows, column, right, high) {
  const top = column.y - HEAD + INSET;
  const left = inOneColumn(rows, { ...column, h: top + high - column.y }, false);
  const bottom = Math.max(top + high, ...Object.values(left).map(({ y, h }) => y + h));
  const edge = column.x + column.w;
  const client = box(edge - PILL.w, TOP + (HEAD - PILL.h) / 2, PILL.w, PILL.h);
  return { ...left, client, card: box(edge + 2 * LINK, top, right - edge - 2 * LINK, bottom - top) };
}

/** @type {(state: State, contents: Contents, inner: Box, height: number) => Record<string, Box>} */
function arrange(state, contents, inner, height) {
  const { open, part } = contents;
  const isServerOpen = open.includes('apiserver');
  const wide = leftWidth(contents);
  const area = box(inner.x + wide + LINK, inner.y, inner.w - wide - LINK, 0);
  const column = { ...inner, w: Math.max(wide, WIDTHS.loops + LANE) };
  if (inner.w - column.w - LANE - LINK < CARD.narrowest) {
    const rows = [...leftRows(state, contents, inner.w, height), { place: 'card', h: CARD.phone }];
    return inOneColumn(rows, inner, isServerOpen);
  }
  const rows = leftRows(state, contents, wide, height);
  const high = Math.round(clamp(part ? 0 : 0.4 * height, CARD.heights[0], CARD.heights[1]));
  const columnHeight = HEAD - INSET + heightOf(rows) + CLOSED + BELOW + BETWEEN;
  const isLow = part ? columnHeight > high + BETWEEN : height < LOW;
  const needed = isLow ? CARD.narrowest : CARD.comfortable;
  const isBeside = !isServerOpen && area.w - WIDTHS.apiserver[0] - LINK >= needed;
  if (!isBeside && !open.length) return inTwoColumns(rows, column, inner.x + inner.w, high);
  const middle = inner.y + (rows[0]?.place === 'etcd' ? Math.min(rows[0].h, 2 * CLOSED) : CLOSED) / 2;
  const { apiserver, card } = isBeside ? besideCard(area, middle, high) : aboveCard(area, isServerOpen);
  const bottom = Math.max(card.y + card.h, inner.y + heightOf(rows));
  const left = stack(rows, box(inner.x, inner.y, wide, bottom - inner.y));
  return { ...left, apiserver, card: { ...card, h: bottom - card.y } };
}

/** @type {(apiserver: Box, client: Box) => number[]} Around etcd, which lies between the two. */
function linkToClient({ x, y, w }, client) {
  const [edge, middle] = [x + w, client.y + client.h / 2];
  return polyline([edge, y + 8], [edge + 7, y + 8], [edge + 7, middle], [edge, middle]);
}

/**
 * Returns the link from the API server to a card: straight across if they are level, and otherwise down the lane.
 * @type {(apiserver: Box, lane: number, card: Box | null | undefined) => number[] | null}
 */
function linkTo(apiserver, lane, card) {
  if (!card) return null;
  const [middle, bottom] = [apiserver.y + apiserver.h / 2, apiserver.y + apiserver.h];
  const isLeft = card.x < apiserver.x;
  const edge = isLeft ? card.x + card.w : card.x;
  if (card.y < middle && middle < card.y + card.h) {
    return polyline([isLeft ? apiserver.x : apiserver.x + apiserver.w, middle], [edge, middle]);
  }
  const y = Math.max(card.y + 14, bottom + 6);
  return polyline([lane, bottom], [lane, y], [edge, y]);
}

/**
 * Returns what `layoutComponents` does, with null for each card that is left out, and the box of your card as `card`.
 * @type {(state: State, contents: Contents, pane: { x: number, w: number, height: number }) => Plan}
 */
export function layoutControl(state, contents, { x, w, height }) {
  const { open, omitted } = contents;
  const inner = box(x + INSET, TOP + HEAD, w - 2 * INSET, 0);
  const boxes = arrange(state, contents, inner, height);
  const { apiserver, card, client, etcd = null, scheduler = null, controllers = null } = boxes;
  const isInColumn = apiserver.x === inner.x;
  const isBeside = !isInColumn && card.x > apiserver.x + apiserver.w;
  const trunk = apiserver.x + (isBeside ? apiserver.w / 2 : LANE / 2 - 1);
  const control = box(x, TOP, w, card.y + card.h + INSET - TOP);
  const frame = frameAround(control, HEAD, isInColumn ? null : apiserver);
  if (isBeside) frame.client = narrowed(frame.client, apiserver.w + LINK);
  const linked = { scheduler, controllers, [BY_HAND]: card };
  const links = Object.entries(linked).map(([place, each]) => [place, linkTo(apiserver, trunk, each)]);
  const hasRing = open.includes('etcd');
  return {
    ...frame,
    ...(client && { client, fold: { ...frame.fold, w: client.x - frame.fold.x - BETWEEN } }),
    ...{ etcd, apiserver, scheduler, controllers, card, trunk },
    links: { ...Object.fromEntries(links), ...(client && { client: linkToClient(apiserver, client) }) },
    members: etcd && !hasRing && !omitted.has('etcd-members') ? membersIn(state.members, etcd) : [],
    ring: hasRing ? layoutRing(state.members, etcd) : undefined,
    stages: open.includes('apiserver') ? layoutStages(apiserver) : undefined,
  };
}
