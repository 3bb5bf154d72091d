// The picture's state: a snapshot, and then one telling after the other. Pure: nothing here reads the DOM, the clock or the
// network, and no state handed in is changed; what a telling does not touch stays the same value, which says what to draw anew.
//
// Each subject is a module: `begin` what it has of a snapshot, `status` how a part of the server's status is kept, `told` what an
// entry of the journal changes. Everything carries its number, and nothing older is laid over what is newer.
import * as clock from './clock.js';
import * as components from './components.js';
import * as election from './election.js';
import * as etcd from './etcd.js';
import * as gaps from './gaps.js';
import * as objects from './objects.js';
import * as programme from './programme.js';
import * as requests from './requests.js';
import * as story from './story.js';
import * as tunnels from './tunnels.js';
import * as untold from './untold.js';
import * as work from './work.js';

const SUBJECTS = [clock, components, election, etcd, gaps, objects, programme, requests, story, tunnels, untold, work];
const STATUS = Object.assign({}, ...SUBJECTS.map((subject) => subject.status));
const SINCE_MAX = 200; // entries of a subject that are kept for a status that is told late
const SUBJECT_BY_KIND = new Map(SUBJECTS.toReversed().flatMap((subject) => Object.keys(subject.told ?? {}).map((kind) => [kind, subject])));
const subjectOf = (entry) => SUBJECT_BY_KIND.get(entry.k);

/** The state a snapshot describes. `wall` is the browser's clock in milliseconds when it came. */
export function fromSnapshot(snapshot, wall) {
  const { now, started, status, status_at, journal } = snapshot;
  const bare = Object.assign({ now, started, wall, statusAt: {}, since: {} }, ...SUBJECTS.map((subject) => subject.begin?.(snapshot)));
  return [{ status, status_at }, { journal: journal.toSorted((a, b) => a.at - b.at) }].reduce(reduce, bare);
}

/**
 * The state after a telling: a whole batch, or a part of one (see score.js) with its `moment` in hops. `wall` is the browser's
 * clock when `now` was the cluster's.
 */
export function reduce(before, telling) {
  return apply({ ...before }, telling);
}

/** Apply a telling to `state`, which must be a copy. */
function apply(state, { moment, at, now, wall, status = {}, status_at, journal = [], stages, objects: changed }) {
  const put = (changes) => Object.assign(state, changes);
  if (now !== undefined) put({ now, wall });
  if (stages) put(requests.pass(state, stages, moment));
  for (const entry of journal) put(after(state, entry, moment));
  if (changed) put(objects.change(state, changed));
  if (at) put({ revision: Math.max(state.revision, at[0]) });
  for (const part in status) put(STATUS[part] && follow(state, part, status[part], status_at));
  return state;
}

/** The state after several tellings. Their objects change in one step, because each step copies the tables. No entry reads them. */
export function reduceAll(before, tellings) {
  if (!tellings.length) return before;
  const state = { ...before };
  for (const telling of tellings) apply(state, telling.objects ? { ...telling, objects: null } : telling);
  const changed = tellings.flatMap((telling) => telling.objects ?? []);
  return changed.length ? apply(state, { objects: changed }) : state;
}

/** What an entry changes. Where a newer status has said what came of it, only the story is left to tell. */
function after(state, entry, moment) {
  const { part, told } = subjectOf(entry) ?? {};
  if (!told || (part && entry.s <= state.statusAt[part]?.[1])) return story.remember(state, entry);
  const since = part ? { ...state.since, [part]: [...(state.since[part] ?? []), entry].slice(-SINCE_MAX) } : state.since;
  return { ...told[entry.k](state, entry, moment), since, ...story.remember(state, entry) };
}

/**
 * A part of a status that was read at position `at` (revision, number of the journal entry), unless a newer one is known. It waited for
 * the last dot of its batch, so later entries may have been told before it: they are laid over it again.
 */
function follow(state, part, value, at) {
  const known = state.statusAt[part];
  if (known && (at[0] < known[0] || at[1] < known[1])) return {};
  const later = state.since[part]?.filter(({ s }) => s > at[1]) ?? [];
  const read = { ...state, ...STATUS[part](value, state), statusAt: { ...state.statusAt, [part]: at }, since: { ...state.since, [part]: later } };
  return later.reduce((before, entry) => ({ ...before, ...subjectOf(entry).told[entry.k](before, entry) }), read);
}
