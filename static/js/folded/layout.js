// @ts-check
// The plan for a pane that is too low for open parts and cards together. The parts get the room, and the rest of the
// cluster folds into rows of chips above and below them. Pure.
/** @import {State, View} from '../layout/types.js' */
/** @import {Group} from './groups.js' */
/** @import {GroupBox} from './rows.js' */
import { GAP, box } from '../layout/rhythm.js';
import { layoutRing, ringHeight } from '../layout/ring.js';
import { layoutOpenParts } from '../parts/layout.js';
import { clusterGroups, controlGroup } from './groups.js';
import { layoutRows } from './rows.js';

/** @typedef {{ x: number, w: number, height: number }} Pane */

const EDGE = 3;
const LINK = 6; // between a row and an open part
const BUS = 12; // between the control plane and the nodes
const LEAST = { detail: 150, etcd: 190 };
const ROOMY = 390; // from this height, the nodes have a row of their own

/**
 * @param {State} state
 * @param {number} width
 * @param {number} height
 * @param {View} view
 * @returns {import('../layout/types.js').Plan}
 */
export function layoutFolded(state, width, height, view) {
  const pane = { x: GAP, w: width - 2 * GAP, height };
  const plan = (view.byHand?.layoutFolded ?? aroundParts)(state, view, pane);
  const group = plan.groups.find((/** @type {GroupBox} */ { kind }) => kind === 'Node');
  const { chips = [], x, y, w, h } = group ?? plan.control;
  const nodes = /** @type {GroupBox['chips']} */ (chips)
    .filter(({ subject }) => subject.startsWith('node/'))
    .map((chip) => ({ ...chip, name: chip.subject.slice('node/'.length), pods: [] }));
  const area = box(x, y, w, h);
  return { ...plan, mode: 'folded', detail: 1, isWired: true, nodes, area, strips: [], stops: [[area]] };
}

/** @type {(state: State, view: View, pane: Pane) => import('../layout/types.js').Plan} */
function aroundParts(state, view, pane) {
  const groups = clusterGroups(state, view);
  const { open = [], part } = view;
  const plan = part ? aroundDetail(state, groups, pane) : belowControlPlane(state, groups, pane, open);
  const isEtcdTooHigh = plan.bottom + EDGE > pane.height && open.join() === 'etcd';
  return isEtcdTooHigh ? aroundEtcd(state, groups, pane) : plan;
}

/** @type {(groups: Group[], pane: Pane) => number} */
const heightOf = (groups, pane) => layoutRows(groups, { ...pane, y: 0 }).bottom;

/**
 * Returns the places of a folded control plane, between which messages travel.
 *
 * @param {GroupBox} group
 */
function placesIn({ chips, x, y, w, h }) {
  const places = chips.filter(({ subject }) => subject.endsWith('/'));
  const entries = places.map((chip) => [chip.subject.slice(0, -1), box(chip.x, chip.y, chip.w, chip.h)]);
  return { ...Object.fromEntries(entries), control: box(x, y, w, h), isControlFolded: true };
}

/** @type {(state: State, groups: Group[], pane: Pane) => import('../layout/types.js').Plan} */
function aroundDetail(state, [nodes, ...others], pane) {
  const isRoomy = pane.height >= ROOMY;
  const control = controlGroup(state, true);
  const first = layoutRows(isRoomy ? [control] : [control, nodes], { ...pane, y: EDGE });
  const second = isRoomy ? layoutRows([nodes], { ...pane, y: first.bottom + BUS }) : { ...first, boxes: [] };
  const top = second.bottom + LINK;
  const high = Math.max(LEAST.detail, pane.height - top - LINK - heightOf(others, pane) - EDGE);
  const { boxes, bottom } = layoutRows(others, { ...pane, y: top + high + LINK });
  const groups = [...first.boxes, ...second.boxes, ...boxes];
  return { ...placesIn(groups[0]), partBox: box(pane.x, top, pane.w, high), groups, bottom };
}

/** @type {(state: State, groups: Group[], pane: Pane, open: string[]) => import('../layout/types.js').Plan} */
function belowControlPlane({ members }, groups, pane, open) {
  /** @type {(upper: Group[], lower: Group[], link: number) => import('../layout/types.js').Plan} */
  const arrange = (upper, lower, link) => {
    const between = lower.length ? LINK : 0;
    const limit = pane.height - link - heightOf(upper, pane) - between - heightOf(lower, pane) - EDGE;
    const parts = layoutOpenParts(members, open, { ...pane, limit });
    const first = layoutRows(upper, { ...pane, y: parts.control.y + parts.control.h + link });
    const { boxes, bottom } = layoutRows(lower, { ...pane, y: first.bottom + between });
    return { ...parts, groups: [...first.boxes, ...boxes], bottom };
  };
  const roomy = arrange(groups.slice(0, 1), groups.slice(1), BUS);
  return roomy.bottom + EDGE <= pane.height ? roomy : arrange(groups, [], LINK);
}

/** @type {(state: State, groups: Group[], pane: Pane) => import('../layout/types.js').Plan} */
function aroundEtcd(state, groups, pane) {
  const all = [controlGroup(state, false), ...groups];
  const free = pane.height - heightOf(all, pane) - LINK - 2 * EDGE;
  const etcd = box(pane.x, EDGE, pane.w, ringHeight(state.members, pane.w, Math.max(LEAST.etcd, free)));
  const { boxes, bottom } = layoutRows(all, { ...pane, y: etcd.y + etcd.h + LINK });
  return { ...placesIn(boxes[0]), etcd, ring: layoutRing(state.members, etcd), groups: boxes, bottom };
}
