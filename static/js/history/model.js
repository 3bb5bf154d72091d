// @ts-check
// Decides what the History view shows: the range, the lanes and their groups, and what a change caused. Pure.
/** @import {Change, Group, History, Lane, Range, Row, Selection} from './types.js' */
import { tr } from '../language.js';

const GROUP_MAX = 15; // lanes before a group folds
const SHORTEST = 1; // seconds
const KIND_ORDER = [
  'Lease',
  'Node',
  'Deployment',
  'StatefulSet',
  'DaemonSet',
  'ReplicaSet',
  'Job',
  'Service',
  'EndpointSlice',
  'Pod',
];

/** @type {(at: number, range: Range) => boolean} */
export const isWithin = (at, [start, end]) => start <= at && at <= end;

/** @type {(lane: Lane, range: Range) => Change[]} */
export const changesIn = (lane, range) =>
  lane.changes.filter((change) => !change.is_initial && isWithin(change.at, range));

/** @type {(lane: Lane, at: number) => Change | undefined} */
export const stateAt = (lane, at) => lane.changes.findLast((change) => change.at <= at);

/**
 * The periods in which a lane kept one state, cut to the range.
 * @param {Lane} lane
 * @param {Range} range
 */
export function barsOf({ changes }, [start, end]) {
  const firsts = changes.filter((change, i) => change.state !== changes[i - 1]?.state);
  return firsts
    .map((change, i) => ({ change, start: Math.max(start, change.at), end: Math.min(end, firsts[i + 1]?.at ?? end) }))
    .filter((bar) => bar.change.tone && bar.start < bar.end);
}

/** @type {(lane: Lane, range: Range) => boolean} */
const fails = (lane, range) => barsOf(lane, range).some(({ change }) => change.tone === 'bad');

/** @type {(lane: Lane, range: Range) => number} */
const waited = (lane, range) =>
  barsOf(lane, range).reduce((sum, bar) => sum + (bar.change.tone === 'wait' ? bar.end - bar.start : 0), 0);

/**
 * Whether the control plane only created an object that has no state, such as a built-in role.
 * @type {(lane: Lane) => boolean}
 */
const isRoutine = ({ changes: [first, second] }) =>
  !second && first.revision > 0 && first.tone === 'done' && /^(system:|$)/.test(first.actor);

/**
 * The part of `wanted` that the histories cover. With `trims`, it ends soon after everything has settled.
 * @type {(histories: History[], wanted: Range, trims: boolean) => Range}
 */
export function rangeOf(histories, wanted, trims) {
  const start = Math.max(wanted[0], Math.min(...histories.map((history) => history.start)));
  let end = Math.min(wanted[1], Math.max(...histories.map((history) => history.end)));
  const lanes = histories.flatMap((history) => history.lanes);
  if (trims && !lanes.some((lane) => stateAt(lane, end)?.tone === 'bad')) {
    const failures = histories.flatMap(({ charts }) =>
      charts.map(({ points }) => points.findLast((point) => point[3] && point[0] < end)?.[1] ?? start),
    );
    const last = Math.max(start, ...failures, ...lanes.map((lane) => stateAt(lane, end)?.at ?? start));
    end = Math.min(end, last + Math.max(15, (last - start) / 5));
  }
  return [start, Math.max(end, start + SHORTEST)];
}

/** @type {(range: Range, center: number, factor: number) => Range} */
export function zoomed([start, end], center, factor) {
  const length = Math.max(SHORTEST, (end - start) * factor);
  const first = Math.max(
    0,
    factor < 1 ? Math.min(Math.max(start, center - length / 2), end - length) : (start + end - length) / 2,
  );
  return [first, first + length];
}

/**
 * The lanes that changed, failed or waited in the range, or those that match `filter`. A quiet range shows all.
 * Failed nodes and components come first, and then the groups in the order of their first change.
 * @param {History[]} histories
 * @param {Range} range
 * @param {{byNode?: boolean, filter?: string, isUnfolded?: (title: string) => boolean, pinned?: Set<Lane>}} options `pinned` lanes always show
 * @returns {Group[]}
 */
export function groupsOf(
  histories,
  range,
  { byNode = false, filter = '', isUnfolded = () => false, pinned = new Set() },
) {
  const rows = histories.flatMap(({ lanes }, side) => lanes.map((lane) => ({ side, lane })));
  const failing = new Set(rows.filter(({ lane }) => fails(lane, range)).map(({ lane }) => lane.id));
  const brokenNodes = new Set(
    rows.filter(({ lane }) => failing.has(lane.id) && !lane.owner && lane.node).map(({ lane }) => lane.node),
  );
  const isQuiet = !failing.size && !rows.some(({ lane }) => changesIn(lane, range).length);
  /** @type {(lane: Lane) => boolean} */
  const isWanted = (lane) => {
    const hasChanged = changesIn(lane, range).length > 0;
    if (!hasChanged && !barsOf(lane, range).length) return false;
    if (filter)
      return `${lane.kind} ${lane.name} ${lane.owner} ${lane.node}`.toLowerCase().includes(filter.toLowerCase());
    return (
      isQuiet ||
      (hasChanged && !isRoutine(lane)) ||
      failing.has(lane.id) ||
      brokenNodes.has(lane.node) ||
      waited(lane, range) > 0
    );
  };
  const wanted = new Set(rows.filter(({ lane }) => pinned.has(lane) || isWanted(lane)).map(({ lane }) => lane.id));
  /** @type {Map<string, Row[]>} */
  const groups = new Map();
  for (const row of rows.filter(({ lane }) => wanted.has(lane.id))) {
    const title = (byNode && row.lane.node) || row.lane.owner || row.lane.node || tr('Control plane');
    if (!groups.get(title)?.push(row)) groups.set(title, [row]);
  }
  /** @type {(members: Row[]) => number} */
  const firstChange = (members) => Math.min(...members.map(({ lane }) => changesIn(lane, range)[0]?.at ?? range[1]));
  /** @type {(members: Row[]) => number} */
  const hasFault = (members) => Number(members.some(({ lane }) => failing.has(lane.id) && !lane.owner));
  return [...groups]
    .sort(([, a], [, b]) => hasFault(b) - hasFault(a) || firstChange(a) - firstChange(b))
    .map(([title, members]) => {
      members.sort(inOrder);
      const ranked = members.toSorted(
        ({ lane: a }, { lane: b }) =>
          Number(failing.has(b.id)) - Number(failing.has(a.id)) || waited(b, range) - waited(a, range),
      );
      const kept = new Set(isUnfolded(title) ? ranked : ranked.slice(0, GROUP_MAX * histories.length));
      const shown = members.filter((row) => kept.has(row) || pinned.has(row.lane));
      return { title, rows: shown, folded: members.length - shown.length };
    });
}

/** @type {(a: Row, b: Row) => number} */
function inOrder({ lane: a }, { lane: b }) {
  const byAge = a.kind === 'Pod' ? a.changes[0].at - b.changes[0].at : 0;
  return KIND_ORDER.indexOf(a.kind) - KIND_ORDER.indexOf(b.kind) || byAge || a.name.localeCompare(b.name);
}

/**
 * The recorded cause of a change, and the changes that name it as theirs.
 * @type {(histories: History[], selection: Selection) => {causes: Selection[], effects: Selection[]}}
 */
export function relativesOf(histories, { side, change: selected }) {
  const all = histories[side].lanes.flatMap((lane) =>
    lane.changes.filter(({ revision }) => revision).map((change) => ({ side, lane, change })),
  );
  return {
    causes: all.filter(({ change }) => change.revision === selected.cause),
    effects: all
      .filter(({ change }) => selected.revision && change.cause === selected.revision)
      .sort((a, b) => a.change.revision - b.change.revision),
  };
}

/**
 * The change that a click at a time means: one within `tolerance`, or else the start of the bar there.
 * @type {(lane: Lane, at: number, tolerance: number) => Change}
 */
export function changeNear(lane, at, tolerance) {
  const [nearest] = lane.changes.toSorted((a, b) => Math.abs(a.at - at) - Math.abs(b.at - at));
  return Math.abs(nearest.at - at) <= tolerance ? nearest : (barsOf(lane, [at, Infinity])[0]?.change ?? nearest);
}

/**
 * The selection after an arrow key.
 * @type {(rows: Row[], range: Range, selection: Selection | null, step: number[]) => Selection | null}
 */
export function moved(rows, range, selection, [right, down]) {
  const index = rows.findIndex(({ lane }) => lane === selection?.lane);
  const row = rows[index < 0 ? 0 : index + down];
  if (!row) return selection;
  const inRange = changesIn(row.lane, range);
  const changes = inRange.length ? inRange : [stateAt(row.lane, range[1]) ?? row.lane.changes[0]];
  if (!selection || index < 0) return { ...row, change: changes[0] };
  if (down) return { ...row, change: changeNear({ ...row.lane, changes }, selection.change.at, Infinity) };
  return { ...row, change: changes[changes.indexOf(selection.change) + right] ?? selection.change };
}
