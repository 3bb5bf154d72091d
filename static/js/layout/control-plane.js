// The control plane at Overview (one box with etcd's card) and at Components (a card for each process). Pure.
import { POWER } from '../cards/power.js';
import { clamp } from '../words.js';
import { box } from './rhythm.js';

const INSET = 8; // from the edge of the control plane to what it contains

const CLIENT = { w: 132, link: 34, least: 720 }; // the clients have a card if the diagram is at least this wide
const TITLE = { w: 208, h: 58 };
export const ETCD_WIDTH = 312;
export const QUEUE = 30; // the height of the waiting Pods in the scheduler's card

/** Overview: {control, title, etcd, members, client, apiserver, fold}. `apiserver` is where the links to the nodes begin. */
export function layoutControlPlane(members, x, w) {
  const left = w >= CLIENT.least ? CLIENT.w + CLIENT.link : 0;
  const [y, wide] = [6, w - left];
  const isBeside = TITLE.w + ETCD_WIDTH + INSET <= wide;
  const high = membersHeight(members);
  const etcd = isBeside ? box(x + w - 4 - ETCD_WIDTH, y + 4, ETCD_WIDTH, high) : box(x + left + 4, y + TITLE.h - 4, wide - 8, high);
  const control = box(x + left, y, wide, etcd.y + etcd.h + 4 - y);
  return {
    control, etcd, title: box(control.x, y, isBeside ? etcd.x - control.x : wide, TITLE.h), apiserver: box(x + w / 2, y, 0, control.h),
    fold: isBeside ? box(control.x + 44, y + 48, etcd.x - control.x - 48, 24) : box(control.x + 158, y + 9, wide - 166, 24),
    client: left ? box(x, y, CLIENT.w, TITLE.h) : null,
    members: membersIn(members, etcd),
  };
}

const MEMBER = { caption: 66, h: 30 };
const WIDTHS = { apiserver: [118, 240], process: [208, 420] };
const CARD = 40; // the height of a card with two lines
const LINK = 16; // the least length of a link between two cards
const THREE_CARDS = 480; // the least width for three cards in a row
const PILL = { w: 58, h: 17 };
const TITLE_WIDTH = 100;

/** Components: {control, title, etcd, members, client, apiserver, scheduler, controllers, fold}. `fold` is for the folded nodes. */
export function layoutComponents(members, x, w, isRoomy, hasQueue) {
  const [y, head] = isRoomy ? [6, 24] : [4, 23];
  const inner = box(x + INSET, y + head, w - 2 * INSET, Math.max(membersHeight(members), isRoomy ? 100 : 0));
  const isRow = ETCD_WIDTH + WIDTHS.apiserver[0] + WIDTHS.process[0] + 2 * LINK <= inner.w;
  const cards = (isRow ? inRow : inColumn)(inner, hasQueue, members);
  const bottom = Math.max(...Object.values(cards).map((card) => card.y + card.h)) + (isRoomy ? 7 : 5);
  return { ...cards, ...frameAround(box(x, y, w, bottom - y), head, isRow ? cards.apiserver : null), members: membersIn(members, cards.etcd) };
}

/** The control plane's box, and what is in its head. The clients are above `apiserver`, or else on the right. */
export function frameAround(control, head, apiserver) {
  const { x, y, w } = control;
  const clientX = apiserver ? apiserver.x + (apiserver.w - PILL.w) / 2 : x + w - INSET - PILL.w - 8;
  return {
    control, title: box(x + 10, y, TITLE_WIDTH, head), client: box(clientX, y + (head - PILL.h) / 2, PILL.w, PILL.h),
    fold: box(x + TITLE_WIDTH, y + 1, clientX - x - TITLE_WIDTH - 4, head - 2),
  };
}

const rowsOf = (members) => Math.max(2, 1 + Math.floor(members.length / 2));
export const membersHeight = (members) => MEMBER.h * rowsOf(members) + 6;

/** etcd, the API server, and the scheduler above the controller manager. */
function inRow({ x, y, w, h: least }, hasQueue) {
  const h = Math.max(least, hasQueue ? 60 + QUEUE : 0);
  const etcd = box(x, y, ETCD_WIDTH, h);
  const spare = w - etcd.w - WIDTHS.apiserver[0] - WIDTHS.process[0] - 2 * LINK;
  const api = clamp(WIDTHS.apiserver[0] + 0.35 * spare, ...WIDTHS.apiserver);
  const process = clamp(WIDTHS.process[0] + 0.55 * spare, ...WIDTHS.process);
  const row = h < 60 + QUEUE ? h / 2 - 2 : h - 34 - QUEUE;
  const high = 48;
  return {
    etcd, apiserver: box(x + (w + etcd.w - process - api) / 2, y + (h - high) / 2, api, high),
    scheduler: box(x + w - process, y, process, h - row - 4), controllers: box(x + w - process, y + h - row, process, row),
  };
}

/** etcd on top. The API server is between the other two, or below them if the diagram is narrow. */
function inColumn({ x, y, w }, hasQueue, members) {
  const etcd = box(x, y, w, membersHeight(members));
  const high = hasQueue ? 30 + QUEUE : CARD;
  const top = y + etcd.h + 10;
  const isWide = w >= THREE_CARDS;
  const card = isWide ? (w - 2 * LINK) / 3 : (w - LINK) / 2;
  const [, api] = WIDTHS.apiserver;
  const apiserver = isWide ? box(x + card + LINK, top, card, CARD) : box(x + (w - api) / 2, top + high + 14, api, CARD);
  return { etcd, apiserver, scheduler: box(x, top, card, high), controllers: box(x + w - card, top, card, CARD) };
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
