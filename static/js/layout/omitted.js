// @ts-check
// Decides which of the names in a lab's `omit` the Cluster view leaves out now. Pure.
/** @import {State, View} from './types.js' */
import { PROCESSES, processStatus } from '../draw/control-plane.js';
import { beliefOf } from '../draw/nodes.js';
import { processes } from '../model/components.js';
import { quorum } from '../model/etcd.js';
import { impairmentOf } from '../model/links.js';
import { nodeNames } from '../model/objects.js';
import { hasStuckPods } from '../model/work.js';
import { stoppedComponent } from './node-cards.js';
import { PARTS } from './node-head.js';

/** @typedef {(subject: string) => boolean} IsPinned */

export const CONTROL_CARDS = ['etcd', 'apiserver', 'scheduler', 'controllers'];

/** @type {(state: State, isPinned: IsPinned) => boolean} */
function needsMembers(state, isPinned) {
  const { tone, fog, together, total } = quorum(state);
  /** @type {string[]} */
  const names = state.members.map((/** @type {{name: string}} */ { name }) => name);
  const isFailing = tone === 'bad' || together < total || names.some((name) => impairmentOf(state, name));
  return Boolean(fog) || isFailing || names.some((name) => isPinned(`member/${name}`));
}

/** @type {(state: State, place: string, isPinned: IsPinned) => boolean} */
function needsProcess(state, place, isPinned) {
  const process = /** @type {(typeof PROCESSES)[number]} */ (PROCESSES.find((each) => each.place === place));
  const isHidden = processes(state, process.kind).some((/** @type {{fog?: string}} */ { fog }) => fog);
  return isHidden || processStatus(state, process).tone !== 'mute' || isPinned(`${place}/`);
}

/**
 * Returns the kinds of node components to draw: all if one fails or is hidden, and otherwise the pinned ones.
 * @type {(state: State, isPinned: IsPinned) => string[]}
 */
function neededNodeComponents(state, isPinned) {
  /** @type {string[]} */
  const nodes = nodeNames(state);
  const kinds = PARTS.map(([kind]) => kind);
  const isHidden = (/** @type {string} */ node) => kinds.some((kind) => state.components.get(`${kind}/${node}`)?.fog);
  if (nodes.some((node) => stoppedComponent(state, node).length > 0 || isHidden(node))) return kinds;
  return kinds.filter((kind) => nodes.some((node) => isPinned(`component/${kind}/${node}`)));
}

/**
 * Removes the components that a lab omits from the cards of the nodes, if it needs one of the others.
 * @type {(state: State, view: View, nodes: any[]) => any[]}
 */
export function withNeededComponents(state, { omit = [], isPinned = () => false }, nodes) {
  if (!omit.includes('node-components')) return nodes;
  const needed = neededNodeComponents(state, isPinned);
  const isNeeded = (/** @type {{kind: string}} */ { kind }) => needed.includes(kind);
  return nodes.map((node) => ({ ...node, parts: node.parts.filter(isNeeded) }));
}

/**
 * For each name, whether the diagram must draw it all the same. `system-pods` is decided for each Pod (node-cards.js).
 * @type {Record<string, (state: State, isPinned: IsPinned, highlights: string[]) => boolean>}
 */
const IS_NEEDED = {
  'etcd-members': needsMembers,
  etcd: (state, isPinned) => isPinned('etcd/') || needsMembers(state, isPinned),
  apiserver: (state, isPinned) => needsProcess(state, 'apiserver', isPinned),
  scheduler: (state, isPinned) => needsProcess(state, 'scheduler', isPinned) || hasStuckPods(state),
  controllers: (state, isPinned, highlights) =>
    needsProcess(state, 'controllers', isPinned) || highlights.some((subject) => /^controllers?\//.test(subject)),
  'node-components': (state, isPinned) => neededNodeComponents(state, isPinned).length > 0,
  'node-usage': (state) =>
    hasStuckPods(state) ||
    nodeNames(state).some((/** @type {string} */ node) => beliefOf(state, node).node?.pressed.length),
  'system-pods': () => false,
};

/**
 * Returns the names that are left out. Whatever fails, is hidden by an exercise, or is selected or highlighted stays.
 * An open part of the control plane, and a reconciliation, need all of its cards. A reconciliation on a node also needs
 * the components there.
 *
 * @param {State} state
 * @param {View} view
 * @returns {Set<string>}
 */
export function omittedOf(state, { omit = [], isPinned = () => false, highlights = [], open = [], reconciliation }) {
  const names = omit.includes('etcd') ? [...omit, 'etcd-members'] : omit;
  const isInControlPlane = (/** @type {string} */ name) => name === 'etcd-members' || CONTROL_CARDS.includes(name);
  const needsControlPlane = open.length > 0 || Boolean(reconciliation);
  const needsNodeComponents = Boolean(reconciliation?.place.startsWith('node/'));
  const isInUse = (/** @type {string} */ name) =>
    name === 'node-components' ? needsNodeComponents : needsControlPlane && isInControlPlane(name);
  const possible = names.filter((name) => Object.hasOwn(IS_NEEDED, name) && !isInUse(name));
  return new Set(possible.filter((name) => !IS_NEEDED[name](state, isPinned, highlights)));
}
