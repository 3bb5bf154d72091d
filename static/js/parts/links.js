// @ts-check
// Ties an open workload, node or Pod to the rest of the diagram: to its nodes above, and to its Services below. Pure.
/** @import {State} from '../layout/types.js' */
import { CORNER } from '../layout/rhythm.js';
import { related } from '../model/relations.js';
import { matches } from '../model/subjects.js';
import { workloadParts } from './names.js';

const NEAR = 16; // a line to a card that is farther away would cross another

/**
 * Returns the subjects in the diagram that a part belongs to.
 *
 * @param {State} state
 * @param {string} part
 * @returns {Set<string>}
 */
export function subjectsOfPart(state, part) {
  if (part.startsWith('node/')) return new Set([part]);
  if (part.startsWith('scheduler/')) {
    const pattern = part.slice('scheduler/'.length);
    const isNamed = (/** @type {string} */ key) => (pattern.includes('*') ? matches(pattern, key) : key === pattern);
    const pending = (state.placed.get('') ?? []).filter(isNamed);
    return new Set(['scheduler/', ...pending.map((/** @type {string} */ key) => `pod/${key}`)]);
  }
  const workload = workloadParts(state).find(({ name, fullName }) => part === name || part === fullName);
  /** @type {string[]} */
  const pods = workload ? related(state, workload.subject) : [];
  const nodes = pods.map((pod) => `node/${state.tables.pods.get(pod.slice('pod/'.length)).node}`);
  return new Set([...nodes, ...pods.slice(0, 1).flatMap((pod) => related(state, pod))]);
}

/** @type {(pen: import('../layout/types.js').Pen, state: State, plan: import('../layout/types.js').Plan) => void} */
export function drawPartLinks(pen, state, { partBox, partSubjects, groups, nodes, strips }) {
  if (!partBox) return;
  const bottom = partBox.y + partBox.h;
  const cards = groups?.flatMap((/** @type {any} */ group) => group.chips) ?? [
    ...nodes.map((/** @type {any} */ node) => ({ ...node, subject: `node/${node.name}` })),
    ...strips.flatMap((/** @type {any} */ strip) => strip.cards),
  ];
  pen.rect('room', partBox.x, partBox.y, partBox.w, partBox.h, CORNER.card, 'room open-part');
  for (const { subject, x, y, w, h } of cards) {
    const [from, to] = y < partBox.y ? [y + h, partBox.y] : [bottom, y];
    if (partSubjects.has(subject) && to - from <= NEAR)
      pen.path(subject, `M${x + w / 2} ${from}V${to}`, 'wire part-link');
  }
}
