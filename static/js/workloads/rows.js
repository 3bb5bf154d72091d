// @ts-check
// What the rows in the controller manager's card show: each workload's desired and existing Pods, and each other
// object that waits for a controller. Pure.
/** @import {State} from '../layout/types.js' */
/** @import {Gap} from '../gaps/words.js' */
import {
  briefControllerName,
  controllerName,
  describeGaps,
  gapId,
  gapName,
  gapTone,
  gapsAt,
  isYours,
  openGaps,
} from '../gaps/words.js';
import { tr } from '../language.js';
import { isSystemObject } from '../layout/pod-groups.js';
import { KINDS, objectSubject } from '../model/subjects.js';
import { called } from '../words.js';

/** @typedef {import('../model/feed-types.js').WorkloadCounts} Workload */
/**
 * A row is that of a workload, or that of one gap. A workload's gaps have their rows below its own.
 *
 * @typedef {object} Row
 * @property {string} id
 * @property {string} subject
 * @property {string[]} names Alternatives, the longest first.
 * @property {string[]} notes Alternatives, the longest first.
 * @property {string} tone
 * @property {string} says
 * @property {Gap[]} gaps Those that it writes out.
 * @property {number} rank With a higher one, it folds later.
 * @property {number} [omittedWork] Only in the row of what the feed omits.
 * @property {Workload} [workload]
 * @property {string} [parent] The id of the workload's row, for that of its gap.
 * @property {string[]} [childNames] The names that are enough below the workload's row.
 */

export const RANKS = { held: 6, heldDetail: 5, open: 4, openDetail: 3, elsewhere: 2, unfinished: 1, quiet: 0 };

/** @type {(state: State) => Workload[]} */
export const countedWorkloads = (state) => state.gaps?.workloads ?? [];

/**
 * Returns how far a workload is, in fewer and fewer words.
 * @type {(state: State, workload: Workload) => { notes: string[], isFinished: boolean }}
 */
export function progressOf({ tables }, { resource, key, desired, existing, ready, updated }) {
  const { phase } = tables[resource]?.get(key) ?? {};
  const has = tr('wants {desired}, has {existing}', { desired, existing });
  const brief = `${ready}/${desired}`;
  if (phase && phase !== 'Running') return { notes: [phase], isFinished: phase !== 'Failed' };
  if (phase)
    return { notes: [tr('{ready} of {desired} succeeded', { ready, desired }), brief], isFinished: existing > ready };
  if (existing !== desired) {
    const all = `${has}, ${tr('{count} ready', { count: ready })}`;
    return { notes: [...(ready < existing ? [all] : []), has, `${existing}/${desired}`], isFinished: false };
  }
  if (ready < desired) {
    const notes = [
      `${has}, ${tr('{count} ready', { count: ready })}`,
      tr('{ready} of {total} ready', { ready, total: desired }),
    ];
    return { notes: [...notes, brief], isFinished: false };
  }
  if (updated < desired)
    return {
      notes: [tr('{updated} of {desired} updated', { updated, desired }), `${updated}/${desired}`],
      isFinished: false,
    };
  return { notes: [desired ? tr('{count} ready', { count: ready }) : tr('scaled to 0'), brief], isFinished: true };
}

/** @type {(gaps: Gap[]) => number} */
const rankOf = (gaps) => (gapTone(gaps) === 'bad' ? RANKS.held : RANKS.open);

/** @type {(gap: Gap) => string} */
const subjectOf = ({ resource, key, workload }) =>
  workload && resource !== 'services' ? `object/${workload}` : objectSubject(resource, key);

/** @type {(gaps: Gap[]) => Map<string, Gap[]>} */
function bySubject(gaps) {
  const groups = new Map();
  for (const gap of gaps) groups.set(subjectOf(gap), [...(groups.get(subjectOf(gap)) ?? []), gap]);
  return groups;
}

/** @type {(key: string) => string} */
const nameIn = (key) => key.slice(key.indexOf('/') + 1);

/**
 * Returns the namespace or the kind with the name, if that tells the workload from another one.
 * @type {(workload: Workload, namesakes: Workload[]) => string[]}
 */
function namesOf({ resource, key }, namesakes) {
  if (namesakes.length === 1) return [nameIn(key)];
  const kind = KINDS[resource];
  return [namesakes.filter((other) => other.key === key).length > 1 ? `${kind} ${called(key)}` : called(key)];
}

/**
 * Returns the rows with open gaps first, then the unfinished workloads, and then those that changed last. A system
 * workload has a row only while it has a gap or is pinned.
 *
 * @param {State} state
 * @param {(subject: string) => boolean} isPinned
 * @returns {Row[]}
 */
export function workloadRows(state, isPinned = () => false) {
  const managed = gapsAt(state, 'controller-manager').filter((gap) => !isYours(gap)); // your card has those
  const own = bySubject(managed.map((gap) => ({ ...gap, omitted_work: 0 }))); // that has a row of its own
  const waiting = new Set(openGaps(state).map(subjectOf));
  /** @type {Map<string, Workload[]>} */
  const namesakes = new Map();
  for (const workload of countedWorkloads(state)) {
    const name = nameIn(workload.key);
    namesakes.set(name, [...(namesakes.get(name) ?? []), workload]);
  }
  /** @type {Row[][]} */
  const groups = [];
  for (const workload of countedWorkloads(state)) {
    const subject = objectSubject(workload.resource, workload.key);
    if (isSystemObject(workload.key) && !waiting.has(subject) && !isPinned(subject)) continue;
    const names = namesOf(workload, namesakes.get(nameIn(workload.key)) ?? []);
    const gaps = own.get(subject) ?? [];
    const row = workloadRow(state, workload, names, gaps, waiting.has(subject));
    own.delete(subject);
    groups.push([row, ...gaps.map((gap) => detailRow(gap, row))]);
  }
  for (const gaps of own.values()) groups.push(...gaps.map((gap) => [gapRow(gap)]));
  return [...groups.sort(([a], [b]) => compareRows(a, b)).flat(), ...omittedRows(state)];
}

/** @type {(state: State, workload: Workload, names: string[], gaps: Gap[], isWaiting: boolean) => Row} */
function workloadRow(state, workload, names, gaps, isWaiting) {
  const { resource, key, autoscaler } = workload;
  const subject = objectSubject(resource, key);
  const { notes, isFinished } = progressOf(state, workload);
  const scaler = autoscaler && tr('scaled by autoscaler {name}', { name: autoscaler });
  const says = [`${KINDS[resource]} ${key}`, notes[0], scaler].filter(Boolean).join(', ');
  const marked = autoscaler ? [tr('{state}, autoscaled', { state: notes[0] })] : [];
  const row = { id: subject, subject, names, notes: [...marked, ...notes], says, gaps: [], workload };
  if (gaps.length) return { ...row, tone: gapTone(gaps), rank: rankOf(gaps) };
  if (isFinished)
    return { ...row, tone: 'mute', rank: isWaiting && isSystemObject(key) ? RANKS.unfinished : RANKS.quiet };
  return { ...row, tone: 'wait', rank: isWaiting ? RANKS.elsewhere : RANKS.unfinished };
}

/** @type {(gap: Gap) => Row} For a Service, a node, or a workload that has no row. */
function gapRow(gap) {
  return {
    id: gapId(gap),
    subject: subjectOf(gap),
    names: [gapName(gap), nameIn(gap.key)],
    notes: [`${controllerName(gap)}: ${gap.text}`, `${briefControllerName(gap)}: ${gap.text}`, gap.text],
    says: `${controllerName(gap)}, ${describeGaps([gap])}`,
    tone: gapTone([gap]),
    gaps: [gap],
    rank: rankOf([gap]),
  };
}

/** @type {(gap: Gap, parent: Row) => Row} It opens the panel of the controller. */
function detailRow(gap, { id, names: [name] }) {
  const childNames = [controllerName(gap), briefControllerName(gap)];
  return {
    ...gapRow(gap),
    subject: `controller/${gap.loop}`,
    names: [...childNames.map((loop) => `${name} · ${loop}`), name],
    notes: [gap.text],
    rank: gap.held_by ? RANKS.heldDetail : RANKS.openDetail,
    parent: id,
    childNames,
  };
}

/** @type {(state: State) => Row[]} The feed leaves out a part of very long lists. This row opens the panel that has all workloads. */
function omittedRows({ gaps }) {
  const { workloads = 0, work = 0 } = gaps?.omitted ?? {};
  if (!workloads && !work) return [];
  const notes = [work ? tr('{count} more to do', { count: work }) : `+${workloads}`];
  return [
    {
      id: 'omitted',
      subject: 'workloads/',
      says: '',
      names: [tr('Workloads')],
      notes,
      tone: work ? 'wait' : 'mute',
      gaps: [],
      omittedWork: work,
      rank: RANKS.quiet,
    },
  ];
}

/** @type {(row: Row) => number} */
const isInDefault = ({ workload }) => Number(Boolean(workload?.key.startsWith('default/')));

/** @type {(a: Row, b: Row) => number} */
function compareRows(a, b) {
  const changed = (/** @type {Row} */ { workload }) => (workload ? Math.floor(workload.changed ?? 0) : -1);
  return b.rank - a.rank || changed(b) - changed(a) || isInDefault(b) - isInDefault(a) || (a.id < b.id ? -1 : 1);
}
