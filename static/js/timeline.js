// What is kept of a cluster's life, for the time bar: what is marked, what was broken from when to when,
// and the requests to Services. It follows the live feed whichever moment the picture shows. Pure: each function gives a new timeline.
import { COMPONENT, DEEDS, EFFECTS, ETCD_QUORUM, FAULT, RAFT_ROLE, ROLES, STATES, UNDO_VERBS } from './events.gen.js';
import { virtualNow } from './model/clock.js';
import { tr } from './language.js';
import { withoutNumber } from './places.js';
import * as series from './series.js';

const SIGNED = { breaks: { sign: '✕', tone: 'bad' }, heals: { sign: '+', tone: 'ok' }, changes: { sign: '●', tone: '' } };

const MARKED = {
  [RAFT_ROLE]: ({ role, member }) => (role === ROLES.LEADER ? { sign: '▲', tone: 'etcd', say: tr('{member} elected leader', { member }) } : null),
  [ETCD_QUORUM]: ({ has }) => (has ? { sign: '●', tone: 'ok', say: tr('quorum restored') } : { sign: '○', tone: 'bad', say: tr('quorum lost') }),
  [FAULT]: ({ verb, target }) => ({ ...SIGNED[verb === 'load' ? 'changes' : EFFECTS[verb]], say: `${target.replace(/^node\//, '')} ${DEEDS[verb]}` }),
};

/** What is marked of an entry: elections won, faults, a quorum lost or found. */
export function markOf(entry) {
  const mark = MARKED[entry.k]?.(entry);
  return mark ? { at: entry.at, s: entry.s, full: entry.say, ...mark } : null;
}

/** Adds a mark for each change that has caused an incident. A fault has its own already. */
export function withCauses(timeline, causes = []) {
  const added = causes.filter((cause) => !cause.is_fault).map(({ at, text }) => ({ at, s: -at, say: text, sign: '●', tone: 'bad' }));
  return added.length ? { ...timeline, marks: [...timeline.marks, ...added].sort((a, b) => a.at - b.at) } : timeline;
}

// Component events report these states. A missed watch event can end without a fault event, and traffic is not a failure.
const NOT_IN_LANE = [STATES.STOPPED, STATES.PAUSED, 'drop', 'load'];

const isRole = ([kind]) => UNDO_VERBS[kind] === 'hand-back';

/** What an effect of a fault event does to the lane of faults. */
function changesOf([kind, target, peer, isActive]) {
  if (kind === 'removed') return [[target, false]];
  if (!UNDO_VERBS[kind] || isRole([kind]) || NOT_IN_LANE.includes(kind)) return [];
  return [[[target, kind, peer].filter(Boolean).join(' '), isActive]];
}

/** Lane → what an entry does to it, as a list of [what, whether that begins]. */
const LANES = {
  broken(entry) {
    if (entry.k === COMPONENT) return [[entry.target, entry.state !== STATES.RUNNING]];
    return entry.k === FAULT ? (entry.effects ?? []).flatMap(changesOf) : [];
  },
  electing: ({ k, role }) => (k === RAFT_ROLE && role !== ROLES.FOLLOWER ? [['', role !== ROLES.LEADER]] : []),
  'no quorum': ({ k, has }) => (k === ETCD_QUORUM ? [['', !has]] : []),
  'taken over': ({ k, effects }) => (k === FAULT ? (effects ?? []).filter(isRole).map(([, target, , isActive]) => [target, isActive]) : []),
};

const TURNS = Object.entries(LANES);
const NOTHING = Object.freeze(Object.fromEntries(Object.keys(LANES).map((lane) => [lane, []])));

export function begin({ at, started, first, now, clock, journal, traffic = {}, traffic_details: details = {} }, wall) {
  const services = Object.entries(traffic).map(([name, rows]) => [name, series.withDetails(rows, details[name])]);
  const bare = { at, started, first, now, wall, ...clock, marks: [], lanes: NOTHING, traffic: new Map(services) };
  return tell(bare, journal);
}

/** The timeline that a snapshot gives: only the clock. */
export function withoutHistory({ at, started, now, status }, wall) {
  return begin({ at, started, first: started, now, clock: status.clock, journal: [] }, wall);
}

/** After a batch of the live feed; `wall` is the browser's clock when it came. */
export function extend(timeline, { at, now = timeline.now, journal = [], traffic = [], status }, wall) {
  const news = journal.filter(({ s }) => s > timeline.at[1]);
  return {
    ...tell(timeline, news), now, wall, ...status?.clock,
    at: [Math.max(at[0], timeline.at[0]), Math.max(at[1], timeline.at[1])],
    traffic: series.added(timeline.traffic, traffic.filter(({ s }) => s > timeline.at[1])),
  };
}

function tell(timeline, journal) {
  const marks = journal.map(markOf).filter(Boolean);
  const lanes = withoutTakenOver(journal.reduce(follow, timeline.lanes));
  return { ...timeline, lanes, marks: marks.length ? [...timeline.marks, ...marks] : timeline.marks };
}

/** The scheduler's processes stop when you take it over, which is no failure. */
function withoutTakenOver(lanes) {
  const isTaken = ({ what, from }) =>
    lanes['taken over'].some((role) => role.what === withoutNumber(what) && role.from <= from && from < (role.to ?? Infinity));
  return lanes.broken.some(isTaken) ? { ...lanes, broken: lanes.broken.filter((each) => !isTaken(each)) } : lanes;
}

/** The lanes after an entry: each a list of {what, from, to}, `to` open (undefined) while it lasts. */
function follow(lanes, entry) {
  let next = lanes;
  for (const [lane, turn] of TURNS) {
    for (const [what, begins] of turn(entry)) {
      const isOpen = (one) => one.to === undefined && one.what === what;
      if (begins === next[lane].some(isOpen)) continue;
      const list = begins ? [...next[lane], { what, from: entry.at, to: undefined }] : next[lane].map((one) => (isOpen(one) ? { ...one, to: entry.at } : one));
      next = { ...next, [lane]: list };
    }
  }
  return next;
}

/** The cluster's time at the browser's time `wall`. */
export const presentOf = virtualNow;

/** The mark before (-1) or after (1) a moment, in seconds of the cluster. */
export const nextMark = ({ marks }, time, way) => (way > 0 ? marks.find(({ at }) => at > time + 0.011) : marks.findLast(({ at }) => at < time - 0.011));
