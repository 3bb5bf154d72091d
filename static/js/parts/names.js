// @ts-check
// The names of the diagram's parts. core/web/dashboard/parts/names.py has the same names. Pure.
import { WORKLOADS, workloads } from '../model/objects.js';
import { KINDS } from '../model/subjects.js';
import { called } from '../words.js';

/** These open in place. Internals opens all of them. */
export const CONTROL_PARTS = ['etcd', 'apiserver', 'scheduler', 'controllers'];

const DETAIL =
  /^(node|scheduler\/[a-z0-9-]{1,63}|workload\/[a-z0-9-]{1,63}(\/[a-z]{1,30})?)\/[a-z0-9*][a-z0-9.*-]{0,252}$/;

/**
 * Whether a part is a workload, a node or the scheduling of a Pod, which the server renders.
 *
 * @param {string} name
 */
export const isDetail = (name) => DETAIL.test(name);

/**
 * Whether a part is the tab of a role in your card.
 *
 * @param {string} name
 */
export const isRole = (name) => /^by-hand\/[a-z-]{1,30}$/.test(name);

/**
 * Drops unknown names, and every detail and role but the last.
 *
 * @param {string[]} names
 */
export const validParts = (names) => [
  ...CONTROL_PARTS.filter((name) => names.includes(name)),
  ...names.filter(isDetail).slice(-1),
  ...names.filter(isRole).slice(-1),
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
