// @ts-check
// The open gaps of a node, each at its kubelet, its runtime or its kube-proxy. Pure.
/** @import {State} from '../layout/types.js' */
/** @import {Gap} from '../gaps/words.js' */
import { gapLine, heldFirst, holdOf, openGaps } from '../gaps/words.js';

/** @type {WeakMap<Gap[], Map<string, Gap[]>>} */
const groupings = new WeakMap(); // a thousand tiles ask in each frame

/** @type {(state: State, node: string) => Gap[]} A node's condition is the gap of a controller, and so not among them. */
export function gapsOnNode(state, node) {
  const open = openGaps(state);
  if (!open.length) return [];
  let groups = groupings.get(open);
  if (!groups) {
    groups = new Map();
    for (const gap of heldFirst(open).filter(({ component }) => component.includes('/'))) {
      if (!groups.has(gap.node)) groups.set(gap.node, []);
      groups.get(gap.node)?.push(gap);
    }
    groupings.set(open, groups);
  }
  return groups.get(node) ?? [];
}

/** @type {(gap: Gap) => string} The kind of the component that must act next. A kubelet waits for a stopped runtime. */
export const partOfGap = ({ component, held_by }) =>
  held_by?.target.startsWith('runtime/') ? 'runtime' : component.split('/')[0];

/** @type {(gap: Gap) => string} */
export const partNameOfGap = (gap) =>
  `${partOfGap(gap) === 'runtime' ? 'containerd' : partOfGap(gap)} ${holdOf(gap)}`.trim();

/** @type {(gaps: Gap[]) => string[]} One line for all gaps of a node, in fewer and fewer words. */
export function nodeGapLine(gaps) {
  const [, first, brief] = gapLine(gaps);
  const name = partNameOfGap(gaps[0]);
  return [`${name} · ${first}`, `${name}: ${brief}`, brief];
}
