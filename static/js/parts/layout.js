// @ts-check
// The control plane with open parts: etcd, and beside or below it the API server above its two clients. Pure.
import { ETCD_WIDTH, frameAround, membersHeight, membersIn } from '../layout/control-plane.js';
import { box } from '../layout/rhythm.js';
import { layoutRing, ringHeight } from '../layout/ring.js';
import { layoutStages } from '../layout/stages.js';
import { clamp } from '../words.js';

const TOP = 4;
const HEAD = 26;
const FOOT = 6;
const LEAST = 160; // the height of the parts above a folded cluster
const INSET = 8;
const LINK = 14; // between two parts
const CLOSED = 44; // the height of a closed part
const CLIENT = 60; // and of the closed scheduler and controller manager
const WIDTHS = { ring: 384, open: 426, closed: 290 };
const BELOW = 230; // the height that the nodes and the strips keep while the parts grow

/**
 * @param {any[]} members
 * @param {string[]} open
 * @param {{ x: number, w: number, height: number, limit?: number }} pane With `limit`, the parts end there if they can.
 */
export function layoutOpenParts(members, open, { x, w, height, limit }) {
  const usual = clamp(Math.min(height - BELOW, 0.36 * height), 204, 380);
  const inner = box(x + INSET, TOP + HEAD, w - 2 * INSET, limit ? Math.max(LEAST, limit - TOP - HEAD - FOOT) : usual);
  const hasRing = open.includes('etcd');
  const leastLeft = hasRing ? WIDTHS.ring : ETCD_WIDTH;
  const leastRight = open.some((name) => name !== 'etcd') ? WIDTHS.open : WIDTHS.closed;
  const spare = inner.w - leastLeft - LINK - leastRight;
  const isBeside = spare >= 0;
  const wide = isBeside ? Math.round(leastLeft + (hasRing ? 0.6 * spare : 0)) : inner.w;
  const high = hasRing ? ringHeight(members, wide, inner.h) : membersHeight(members) + (isBeside ? 34 : 0);
  const etcd = box(inner.x, inner.y, wide, high);
  const rest = isBeside
    ? box(inner.x + wide + LINK, inner.y, inner.w - wide - LINK, Math.max(high, inner.h))
    : box(inner.x, inner.y + high + LINK, inner.w, inner.h);
  const processes = layoutProcesses(open, rest, isBeside && hasRing);
  const { apiserver, scheduler } = processes;
  const bottom = Math.max(...[etcd, ...Object.values(processes)].map(({ y, h }) => y + h));
  if (isBeside && hasRing) etcd.h = bottom - etcd.y;
  return {
    ...processes,
    ...frameAround(box(x, TOP, w, bottom + FOOT - TOP), HEAD, isBeside ? apiserver : null),
    etcd,
    trunk: scheduler.x + scheduler.w + LINK / 2,
    members: hasRing ? undefined : membersIn(members, etcd),
    ring: hasRing ? layoutRing(members, etcd) : undefined,
    stages: open.includes('apiserver') ? layoutStages(apiserver) : undefined,
  };
}

/**
 * @param {string[]} open
 * @param {import('../layout/types.js').Box} area
 * @param {boolean} isCentered
 */
function layoutProcesses(open, { x, y, w, h }, isCentered) {
  const [hasStages, hasQueues, hasLoops] = ['apiserver', 'scheduler', 'controllers'].map((name) => open.includes(name));
  const isLowerOpen = hasQueues || hasLoops;
  const stages = isLowerOpen ? Math.max(102, Math.round(0.36 * h)) : h - LINK - CLIENT;
  const upper = hasStages ? stages : CLOSED;
  const closed = hasStages ? CLIENT : CLIENT + 16; // a second row of workloads
  const lower = isLowerOpen ? Math.max(116, h - upper - LINK) : closed;
  const top = y + (isCentered ? Math.max(0, h - upper - LINK - lower) / 2 : 0);
  const low = top + upper + LINK;
  const left = Math.round((w - LINK) * (hasLoops ? 0.4 : 0.5));
  return {
    apiserver: box(x, top, w, upper),
    scheduler: box(x, low, left, hasQueues ? lower : CLIENT),
    controllers: box(x + left + LINK, low, w - left - LINK, lower),
  };
}
