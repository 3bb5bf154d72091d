// The group of etcd: members, their time-outs, votes and logs, who leads, and what the server judged of its quorum. Pure.
import { ETCD_QUORUM, MESSAGES, RAFT_COMMIT, RAFT_MESSAGE, RAFT_ROLE, RAFT_VOTE, ROLES, STATES } from '../events.gen.js';
import { clamp } from '../words.js';
import { appended, atLeast, matched } from './logs.js';

export const part = 'etcd';

export const status = {
  etcd({ members, quorum, leader, ...verdict }, before) {
    const known = (name) => before.members?.find((member) => member.name === name);
    return { members: members.map((member) => atLeast(member, known(member.name))), quorum, leader, verdict, stood: Infinity };
  },
};

/** The members with the one of this name changed by `change(member)`. */
const changed = (state, name, change) => ({ members: state.members.map((member) => (member.name === name ? { ...member, ...change(member) } : member)) });

/** A time-out that begins anew: after a heartbeat, a vote given, a new term. How long it is now, the next status says. */
const anew = (timer) => timer && { of: timer.of, left: timer.of };

/** What changes with a role. Who stands has its own vote, and has waited long enough. */
const ENTERED = {
  [ROLES.FOLLOWER]: ({ timer }) => ({ timer: anew(timer), tally: {} }),
  [ROLES.PRE_CANDIDATE]: ({ name }) => ({ timer: null, tally: { [name]: true } }),
  [ROLES.CANDIDATE]: ({ name }) => ({ timer: null, tally: { [name]: true } }),
  [ROLES.LEADER]: () => ({ timer: null }),
};

export const told = {
  /** Only who spoke changes: a leader that was cut off leads on in its own eyes until it says otherwise. */
  [RAFT_ROLE](state, { member: name, role, term, at }) {
    const change = (member) => ({ role: member.role === 'learner' && role === ROLES.FOLLOWER ? 'learner' : role, term, ...ENTERED[role](member) });
    const stood = role === ROLES.PRE_CANDIDATE ? Math.min(state.stood, at) : state.stood;
    return { ...changed(state, name, change), stood, leader: role === ROLES.LEADER ? name : state.leader };
  },
  [RAFT_VOTE](state, { member: voter, candidate, granted, pre }) {
    const counts = ({ role }) => role === (pre ? ROLES.PRE_CANDIDATE : ROLES.CANDIDATE);
    const heard = changed(state, candidate, (member) => (counts(member) ? { tally: { ...member.tally, [voter]: granted } } : {}));
    return granted && !pre ? changed(heard, voter, ({ timer }) => ({ timer: anew(timer) })) : heard;
  },
  [RAFT_MESSAGE](state, { type, from, to, term, index, entries, reject }) {
    if (type === MESSAGES.APP && entries) return changed(state, from, (member) => appended(member, term, index + entries));
    if (type !== MESSAGES.APP_RESP || reject) return {};
    const leader = state.members.find(({ name }) => name === to);
    return leader ? changed(state, from, (member) => matched(member, leader, index)) : {};
  },
  [RAFT_COMMIT](state, { member: name, commit, term }) {
    const leader = state.members.find((member) => member.name === state.leader && member.name !== name);
    return changed(state, name, (member) => {
      if (commit <= member.commit) return {};
      return { commit, ...(commit > member.last_index && (leader ? matched(member, leader, commit) : appended(member, term, commit))) };
    });
  },
  [ETCD_QUORUM]: (state, { has }) => ({ quorum: has }),
};

/** What the quorum gauge says, as the server judged it: {say, tone, together, needed, total}. */
export const quorum = (state) => state.verdict;

// -- time-outs --

/**
 * The moment at which the picture shows the time-outs: now, but never past the end of the first. Then its member stands; an
 * election takes the cluster no time, and the picture some: until all of it is told, the others wait as they did when it began.
 */
export const waitedUntil = (state, now) => Math.min(now, state.stood, ...state.members.map(({ timer }) => timer?.ends ?? Infinity));

/** Virtual seconds that are left of a time-out at such a moment. */
export const leftOf = (timer, moment) => timer.left ?? clamp(timer.ends - moment, 0, timer.of);

/** Whether some time-out runs, so that the picture changes with time alone; a little longer, for its end is to be seen. */
export const isTicking = (state, now) => !state.paused && now < waitedUntil(state, Infinity) + 0.2 * state.speed && waitedUntil(state, Infinity) < Infinity;

/** Who asks for votes now, if anybody; of several, who has come farther. */
export function candidateOf({ members }) {
  const as = (wanted) => members.find(({ role, state }) => state === STATES.RUNNING && role === wanted);
  return as(ROLES.CANDIDATE) ?? as(ROLES.PRE_CANDIDATE);
}

/** Whether the only member that acts as the leader reaches no majority. */
export const isLeaderStale = ({ leader, members }) => !leader && members.some(({ role, state }) => state === STATES.RUNNING && role === ROLES.LEADER);
