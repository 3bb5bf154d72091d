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

/**
 * An open node is a target too, besides its chip.
 * @type {(plan: Plan, subject: string) => Box[]}
 */
export function boxesOf(plan, subject) {
  const isOpen = plan.part === subject;
  return [boxOf(plan, subject), isOpen && plan.partBox].filter(Boolean);
}

/** @type {(box: Box, point: Point, slack: number) => boolean} */
const contains = ({ x, y, w, h }, point, slack) =>
  x - slack <= point.x && point.x <= x + w + slack && y - slack <= point.y && point.y <= y + h + slack;

/** @type {(plan: Plan, subjects: string[], point: Point) => string | undefined} */
export function targetAt(plan, subjects, point) {
  const within = (/** @type {number} */ slack) =>
    subjects.find((subject) => boxesOf(plan, subject).some((box) => contains(box, point, slack)));
  return within(0) ?? within(SLACK);
}
