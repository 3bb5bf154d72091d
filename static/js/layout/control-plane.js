// The control plane at Overview (one box with etcd's card) and at Components (a card for each process). Pure.
import { POWER } from '../cards/power.js';
import { clamp } from '../words.js';
import { box } from './rhythm.js';

const INSET = 8; // from the edge of the control plane to what it contains

const CLIENT = { w: 132, link: 34, least: 720 }; // the clients have a card if the diagram is at least this wide
const TITLE = { w: 208, h: 58 };
export const ETCD_WIDTH = 312;

/** Overview: {control, title, etcd, members, client, apiserver, fold}. `apiserver` is where the links to the nodes begin. */
export function layoutControlPlane(members, x, w, omitted) {
  const left = w >= CLIENT.least ? CLIENT.w + CLIENT.link : 0;
  const [y, wide] = [6, w - left];
  const isBeside = TITLE.w + ETCD_WIDTH + INSET <= wide;
  const hasMembers = !omitted.has('etcd-members');
  const high = hasMembers ? membersHeight(members) : TITLE.h - 8;
  const etcd = isBeside ? box(x + w - 4 - ETCD_WIDTH, y + 4, ETCD_WIDTH, high) : box(x + left + 4, y + TITLE.h - 4, wide - 8, high);
  const control = box(x + left, y, wide, omitted.has('etcd') ? TITLE.h : etcd.y + etcd.h + 4 - y);
  return {
    control, etcd: omitted.has('etcd') ? null : etcd, title: box(control.x, y, isBeside ? etcd.x - control.x : wide, TITLE.h), apiserver: box(x + w / 2, y, 0, control.h),
    fold: isBeside ? box(control.x + 44, y + 48, etcd.x - control.x - 48, 24) : box(control.x + 158, y + 9, wide - 166, 24),
    client: left ? box(x, y, CLIENT.w, TITLE.h) : null,
    members: hasMembers ? membersIn(members, etcd) : [],
  };
}

const MEMBER = { caption: 66, h: 30 };
const WIDTHS = { apiserver: [118, 240], process: [208, 780] };
const CARD = 40; // the height of a card with two lines
const LINK = 16; // the least length of a link between two cards
const THREE_CARDS = 480; // the least width for three cards in a row
const PILL = { wide: 132, narrow: 58, h: 17 };
const TITLE_WIDTH = 100;
const BETWEEN = 3; // two cards above one another
const COLUMN = { scheduler: 152, apiserver: 180, controllers: 256 }; // below etcd: the widths at which the cards have all their buttons
const LANE = 14; // beside stacked cards, for their links

/**
 * The sizes in the cards of the controller manager and the scheduler, from this height of the pane: that of a card's
 * head, that of a line below it, and the number of lines for workloads. They never depend on the state of the cluster.
 */
const SIZES = [
  { from: 720, head: 26, pitch: 24, lines: 5 },
  { from: 600, head: 26, pitch: 24, lines: 4 },
  { from: 480, head: 26, pitch: 24, lines: 3 },
  { from: 400, head: 24, pitch: 22, lines: 3 },
  { from: 300, head: 23, pitch: 18, lines: 2 },
  { from: -Infinity, head: 23, pitch: 18, lines: 1 },
];
const MANY_NODES = { count: 5, height: 80 }; // from this count, the nodes need this much more of the pane
export const cardSizes = (height, nodes) => SIZES.find(({ from }) => height >= from + (nodes >= MANY_NODES.count ? MANY_NODES.height : 0));
export const schedulerHeight = ({ head, pitch }) => head + pitch;
export const controllersHeight = ({ head, pitch, lines }) => head + lines * pitch + 1;

/** Components: {control, title, etcd, members, client, apiserver, scheduler, controllers, fold}. `fold` is for the folded nodes. */
export function layoutComponents(members, x, w, isRoomy, sizes) {
  const [y, head] = isRoomy ? [6, 24] : [4, 23];
  const inner = box(x + INSET, y + head, w - 2 * INSET, Math.max(membersHeight(members), isRoomy ? 100 : 0));
  const isRow = ETCD_WIDTH + WIDTHS.apiserver[0] + WIDTHS.process[0] + 2 * LINK <= inner.w;
  const isStacked = inner.w < THREE_CARDS;
  const cards = isRow ? inRow(inner, sizes, y + (isRoomy ? 7 : 3)) : (isStacked ? inStack : inColumn)(inner, sizes, members);
  const bottom = Math.max(...Object.values(cards).map((card) => card.y + card.h)) + (isRoomy ? 7 : 5);
  const frame = frameAround(box(x, y, w, bottom - y), head, isRow ? cards.apiserver : null);
  return { ...cards, ...frame, ...(isStacked && { isStacked, trunk: inner.x + LANE / 2 - 1 }), members: membersIn(members, cards.etcd) };
}

/** The control plane's box, and what is in its head. The clients are above `apiserver`, or else on the right. */
export function frameAround(control, head, apiserver) {
  const { x, y, w } = control;
  const pill = w < THREE_CARDS ? PILL.narrow : PILL.wide;
  const clientX = apiserver ? apiserver.x + (apiserver.w - pill) / 2 : x + w - INSET - pill - 8;
  return {
    control, title: box(x + 10, y, TITLE_WIDTH, head), client: box(clientX, y + (head - PILL.h) / 2, pill, PILL.h),
    fold: box(x + TITLE_WIDTH, y + 1, clientX - x - TITLE_WIDTH - 4, head - 2),
  };
}

const rowsOf = (members) => Math.max(2, 1 + Math.floor(members.length / 2));
export const membersHeight = (members) => MEMBER.h * rowsOf(members) + 6;

/** etcd, the API server, and the controller manager above the scheduler. Those two begin at `top`, beside the control plane's title. */
function inRow({ x, y, w, h: least }, sizes, top) {
  const low = schedulerHeight(sizes);
  const h = Math.max(least, top + controllersHeight(sizes) + BETWEEN + low - y);
  const etcd = box(x, y, ETCD_WIDTH, h);
  const spare = w - etcd.w - WIDTHS.apiserver[0] - WIDTHS.process[0] - 2 * LINK;
  const api = clamp(WIDTHS.apiserver[0] + 0.32 * spare, ...WIDTHS.apiserver);
  const link = clamp(spare / 16, LINK, 3 * LINK);
  const process = clamp(w - etcd.w - api - 2 * link, ...WIDTHS.process);
  const high = 48;
  return {
    etcd, apiserver: box(x + (w + etcd.w - process - api) / 2, y + (h - high) / 2, api, high),
    controllers: box(x + w - process, top, process, y + h - low - BETWEEN - top), scheduler: box(x + w - process, y + h - low, process, low),
  };
}

/** etcd on top, and the API server between the other two. The pane has no height to spare for more than two lines. */
function inColumn({ x, y, w }, sizes, members) {
  const etcd = box(x, y, w, membersHeight(members));
  const top = y + etcd.h + 10;
  const [left, low] = [COLUMN.scheduler, schedulerHeight(sizes)];
  const api = clamp(w - 2 * LINK - left - COLUMN.controllers, WIDTHS.apiserver[0], COLUMN.apiserver);
  const rest = w - api - 2 * LINK;
  const high = controllersHeight({ ...sizes, lines: Math.max(1, sizes.lines - 1) });
  return { etcd, scheduler: box(x, top, left, low), apiserver: box(x + left + LINK, top, api, low), controllers: box(x + w - rest + left, top, rest - left, high) };
}

/** A phone: all four above one another. The links from the API server run in a lane on the left. */
function inStack({ x, y, w }, sizes, members) {
  const etcd = box(x, y, w, membersHeight(members));
  const apiserver = box(x, y + etcd.h + 10, w, CARD);
  const controllers = box(x + LANE, apiserver.y + CARD + 2 * BETWEEN, w - LANE, controllersHeight({ ...sizes, lines: Math.min(2, sizes.lines) }));
  return { etcd, apiserver, controllers, scheduler: box(x + LANE, controllers.y + controllers.h + BETWEEN, w - LANE, schedulerHeight(sizes)) };
}

/** A ring, clockwise and in rows, with the captions outside. An odd member shares the first row with the card's title. */
export function membersIn(members, etcd) {
  const [rows, odd] = [rowsOf(members), members.length % 2];
  const h = (etcd.h - 6) / rows;
  const rim = Math.min(18, h / 2 - 1);
  const w = 2 * rim + MEMBER.caption;
  const radius = Math.min(70, etcd.w / 2 - w + rim - POWER - 3);
  return members.map(({ name }, i) => {
    const isLeft = i - odd >= rows - 1;
    const row = isLeft ? members.length - i : i + 1 - odd;
    const x = etcd.x + etcd.w / 2 + (isLeft ? -radius : radius) * Math.sin((Math.PI * row) / (rows - 0.4));
    const y = etcd.y + (members.length > 1 ? 3 + (row + 0.5) * h : etcd.h / 2);
    return { name, x, y, r: rim - 6, rim, cell: box(isLeft ? x + rim - w : x - rim, y - rim, w, 2 * rim) };
  });
}
