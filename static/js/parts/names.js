// @ts-check
// The names of the diagram's parts, and which of them are open. core/web/dashboard/parts/names.py has the same names. Pure.
import { STATES } from '../events.gen.js';
import { candidateOf, quorum } from '../model/etcd.js';
import { WORKLOADS, workloads } from '../model/objects.js';
import { KINDS } from '../model/subjects.js';
import { called } from '../words.js';

/** These open in place. Internals opens all of them. */
export const CONTROL_PARTS = ['etcd', 'apiserver', 'scheduler', 'controllers'];

const DETAIL =
  /^(node|scheduler\/[a-z0-9-]{1,63}|workload\/[a-z0-9-]{1,63}(\/[a-z]{1,30})?)\/[a-z0-9*][a-z0-9.*-]{0,252}$/;
const AFTER_ELECTION = 15; // seconds for which etcd stays open

/**
 * Whether a part is a workload, a node or the scheduling of a Pod, which the server renders.
 *
 * @param {string} name
 */
export const isDetail = (name) => DETAIL.test(name);

/**
 * Drops unknown names, and every detail but the last.
 *
 * @param {string[]} names
 */
export const validParts = (names) => [
  ...CONTROL_PARTS.filter((name) => names.includes(name)),
  ...names.filter(isDetail).slice(-1),
];

/**
 * Returns the workloads with the names of their parts. The name and the label have the kind only if they need it.
 *
 * @param {import('../layout/types.js').State} state
 */
export function workloadParts(state) {
  return workloads(state).map((workload) => {
    const { resource, key } = workload;
    const kind = KINDS[/** @type {keyof typeof KINDS} */ (resource)];
    const isShared = WORKLOADS.some((other) => other !== resource && state.tables[other]?.has(key));
    const fullName = `workload/${key.replace('/', `/${kind.toLowerCase()}/`)}`;
    return {
      ...workload,
      fullName,
      name: isShared ? fullName : `workload/${key}`,
      label: isShared ? `${kind} ${called(key)}` : called(key),
      subject: `object/${resource}/${key}`,
    };
  });
}

/**
 * Whether etcd has no quorum, is electing a leader, or has just replaced one. A hidden etcd never opens by itself.
 *
 * @param {import('../layout/types.js').State} state
 * @param {number} now
 */
export function etcdNeedsRoom(state, now) {
  const { members, leader, election, speed } = state;
  if (quorum(state).fog || members.length < 2) return false;
  if (!state.quorum) return true;
  if (members.every((/** @type {any} */ member) => !member.term)) return false; // the cluster is starting
  const isLed = members.some((/** @type {any} */ member) => member.name === leader && member.state === STATES.RUNNING);
  if (!isLed || candidateOf({ members })) return true;
  return election?.term > 1 && now - election.at < AFTER_ELECTION * Math.max(1, speed);
}
