// @ts-check
// Finds the nodes, Services and Pods of a plan, onto which an item can go. Pure.
/** @import {Box, Plan} from '../layout/types.js' */

/** @typedef {{ x: number, y: number }} Point */

const SLACK = 4; // a drop this near to a target still counts

/**
 * Returns the box of a subject, as a card, a tile or a chip, or undefined if it is not drawn.
 * @type {(plan: Plan, subject: string) => Box | undefined}
 */
export function boxOf({ nodes, strips, groups = [] }, subject) {
  if (subject.startsWith('pod/')) {
    const pods = nodes.flatMap((/** @type {Plan} */ node) => node.pods);
    return pods.find((/** @type {Plan} */ { key }) => `pod/${key}` === subject);
  }
  const cards = strips.flatMap((/** @type {Plan} */ strip) => strip.cards);
  const chips = groups.flatMap((/** @type {Plan} */ group) => group.chips);
  const node = nodes.find((/** @type {Plan} */ { name }) => `node/${name}` === subject);
  return node ?? [...cards, ...chips].find((each) => each.subject === subject);
}

/** @type {(plan: Plan, subjects: string[], point: Point) => string | undefined} */
export function targetAt(plan, subjects, { x, y }) {
  const contains = (/** @type {string} */ subject, /** @type {number} */ slack) => {
    const box = boxOf(plan, subject);
    if (!box) return false;
    return box.x - slack <= x && x <= box.x + box.w + slack && box.y - slack <= y && y <= box.y + box.h + slack;
  };
  return subjects.find((subject) => contains(subject, 0)) ?? subjects.find((subject) => contains(subject, SLACK));
}
