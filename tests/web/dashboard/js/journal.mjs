// Builders for the tests: what the journal has of a write, and of an election, as a batch tells it.
import { FAULT, RAFT_COMMIT, RAFT_MESSAGE, RAFT_ROLE, RAFT_VOTE, REQUEST, WATCH } from '../../../../static/js/events.gen.js';

const STAGES = ['authentication', 'authorization', 'mutating admission', 'validation', 'etcd'];
const MEMBERS = ['etcd-0', 'etcd-1', 'etcd-2'];

/** Numbers the entries of a batch from `s` on. */
export const numbered = (s, ...entries) => entries.flat().map((entry, i) => ({ s: s + i, at: 1001, actor: '', ...entry }));

export const request = (more = {}) => ({
  k: REQUEST, actor: 'kubernetes-admin', verb: 'create', resource: 'pods', subresource: '', namespace: 'default', name: 'a', code: 201, refused: '', revision: 0, cause: 0,
  stages: STAGES.map((stage) => [stage, 'ok', '']), ...more,
});
export const read = (more) => request({ verb: 'get', code: 200, stages: [['authentication', 'ok', ''], ['authorization', 'ok', '']], ...more });

export const message = (type, from, to, more = {}) => ({ k: RAFT_MESSAGE, type, from, to, term: 2, index: 0, entries: 0, commit: 0, reject: false, lost: false, ...more });
export const role = (member, name, term = 3) => ({ k: RAFT_ROLE, member, role: name, term, say: `${member} is ${name}` });
export const watch = (revision, ...watchers) => ({ k: WATCH, revision, resource: 'pods', watchers });
export const kill = (target) => ({ k: FAULT, verb: 'kill', target, peer: '', say: `${target} was killed` });

/** One critical section: what the members said, who had asked, what they learned. Log positions are the revisions. */
export function section(asked, leader = 'etcd-0') {
  const revisions = asked.map((entry) => entry.revision);
  const [first, last] = [Math.min(...revisions), Math.max(...revisions)];
  const others = MEMBERS.filter((name) => name !== leader);
  const round = (entries, commit) => [
    ...others.map((to) => message('MsgApp', leader, to, { index: last - entries, entries, commit })),
    ...others.map((from) => message('MsgAppResp', from, leader, { index: last })),
  ];
  return [...round(last - first + 1, first - 1), ...round(0, last), ...asked, ...MEMBERS.map((member) => ({ k: RAFT_COMMIT, member, commit: last, term: 2 }))];
}

/** `winner` is elected by etcd-2 after a first leader ended: etcd-0 hears nothing. */
export function election(winner = 'etcd-1', voter = 'etcd-2') {
  const ask = (type) => ['etcd-0', voter].map((to) => message(type, winner, to, { term: 3, lost: to === 'etcd-0' }));
  return [
    role(winner, 'candidate'), ...ask('MsgVote'), { k: RAFT_VOTE, member: voter, candidate: winner, term: 3, granted: true, pre: false, say: 'voted' },
    message('MsgVoteResp', voter, winner, { term: 3 }), role(winner, 'leader'), ...ask('MsgApp'),
  ];
}
