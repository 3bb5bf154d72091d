// The logs of etcd's members: what each holds, by index and term, and how it differs from what rules. Pure.
//
// A log is told as runs [term, first index, last index]; the oldest entries may be in a snapshot, and then no run has them. Who
// answers a leader holds what the leader holds up to there: that is Raft's log matching, so nothing has to be told entry by entry.

/** The term of an entry; null where it is not held, or in the snapshot. */
export const termOf = ({ runs }, index) => runs.find(([, first, last]) => first <= index && index <= last)?.[0] ?? null;

/** The log after its member appended entries of `term` up to `last`. */
export function appended(log, term, last) {
  if (last <= log.last_index) return {};
  const [before, [latest, first] = []] = [log.runs.slice(0, -1), log.runs.at(-1)];
  const runs = latest === term ? [...before, [term, first, last]] : [...log.runs, [term, log.last_index + 1, last]];
  return { runs, last_index: last };
}

/** The log after its member was found to hold all that `leader` holds up to `index`. What it held beyond stays if it agrees. */
export function matched(log, leader, index) {
  const end = log.last_index;
  if (end > index && termOf(log, end) === termOf(leader, end)) return {};
  const runs = leader.runs.filter(([, first]) => first <= index).map(([term, first, last]) => [term, first, Math.min(last, index)]);
  return { runs, last_index: index };
}

/** A log as a status tells it. It never gets shorter but by being replaced: what was told of it `before` and is newer stays. */
export function atLeast(log, before) {
  const end = log.last_index;
  if (!before || log.blank || before.last_index <= end || termOf(before, end) !== termOf(log, end)) return log;
  return { ...log, runs: before.runs, last_index: before.last_index, commit: Math.max(before.commit, log.commit) };
}

/** Whose log the others will have to follow: the leader's, or that of whom everybody would have to vote for. */
function ruling({ members, leader }) {
  const newest = (one) => [one.runs.at(-1)?.[0] ?? 0, one.last_index];
  return members.find(({ name }) => name === leader) ?? members.toSorted((a, b) => newest(b)[0] - newest(a)[0] || newest(b)[1] - newest(a)[1])[0];
}

/**
 * The newest entries of all members side by side, the same index in the same column: {first, rows: [{name, cells, behind}]}. A
 * cell is {index, term, kind}: `committed`; `waiting` for a majority; `other` than what rules, which will replace it; `empty`.
 */
export function lanes(state, columns) {
  const newest = Math.max(0, ...state.members.map(({ last_index: last }) => last));
  const first = Math.max(1, newest - columns + 1);
  const rule = ruling(state);
  const rows = state.members.map((member) => ({
    name: member.name, behind: Math.max(0, rule.last_index - member.last_index),
    cells: Array.from({ length: columns }, (_, i) => ({ index: first + i, term: termOf(member, first + i), kind: kindOf(member, first + i, rule) })),
  }));
  return { first, newest, rows };
}

function kindOf(member, index, rule) {
  if (index > member.last_index) return 'empty';
  if (index <= member.commit) return 'committed';
  return index > rule.last_index || termOf(member, index) !== termOf(rule, index) ? 'other' : 'waiting';
}
