// @ts-check
// Finds a place for the explanation of a step, and the line to its subject. It covers nothing in the diagram, because
// its text can be about any card or label. Pure.

/** @typedef {{x: number, y: number, width: number, height: number}} Box */
/** @typedef {{width: number, height: number}} Size */

const MARGIN = 8; // pixels to the edge of the pane
const GAP = 14; // pixels to the subject, in which the line is visible
const GRID = 12; // pixels between two candidates
const CORNER = 14; // pixels at each end of an edge, where a line would meet a rounded corner
const CROSSED_MAX = 2; // cards, labels and shapes can lie under the line, such as the card whose row is the subject
/** In pixels of the line's length. */
const COST = { avoided: 0.02, below: 60, crossed: 120, slanted: 80, offCenter: 0.05, height: 2 };

/** @type {(a: Box, b: Box) => number} */
function overlap(a, b) {
  const width = Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x);
  const height = Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y);
  return Math.max(0, width) * Math.max(0, height);
}

/** @type {(a: Box, b: Box) => number} Between their centers, along both axes. */
const distance = (a, b) =>
  Math.abs(a.x + a.width / 2 - b.x - b.width / 2) + Math.abs(a.y + a.height / 2 - b.y - b.height / 2);

/** @type {(inner: Box, outer: Box) => boolean} */
const isInside = (inner, outer) => overlap(inner, outer) >= inner.width * inner.height - 1;

/** @type {(box: Box, by: number) => Box} */
const grown = ({ x, y, width, height }, by) => ({
  x: x - by,
  y: y - by,
  width: width + 2 * by,
  height: height + 2 * by,
});

/**
 * Where a line ends on two intervals: at the same point if they face each other, and else at their closest points.
 * @type {(start: number, length: number, otherStart: number, otherLength: number) => [number, number]}
 */
function ends(start, length, otherStart, otherLength) {
  if (start >= otherStart + otherLength) return [start, otherStart + otherLength];
  if (otherStart >= start + length) return [start + length, otherStart];
  const own = within(otherStart + otherLength / 2, start, length);
  const other = within(own, otherStart, otherLength);
  return [within(other, start, length), other];
}

/** @type {(value: number, start: number, length: number) => number} */
function within(value, start, length) {
  const inset = Math.min(CORNER, length / 2);
  return Math.min(Math.max(value, start + inset), start + length - inset);
}

/** @param {Box} box @param {Box} subject */
export function lineBetween(box, subject) {
  const [x1, x2] = ends(box.x, box.width, subject.x, subject.width);
  const [y1, y2] = ends(box.y, box.height, subject.y, subject.height);
  return { x1, y1, x2, y2 };
}

/**
 * @typedef {object} Scene
 * @property {Size} pane
 * @property {Box} subject
 * @property {Box[]} content The cards, labels and shapes. It covers none, and its line crosses as few as it can.
 * @property {Box[]} [cells] Those of a table, and the labels of an open part. It covers none, but its line can cross any number.
 * @property {Box[]} reserved What it must not cover either, such as the pointer and the terminal's prompt.
 * @property {Box[]} [avoided] What it covers as little as it can, such as lines between cards and older output.
 * @property {Box} [below] The part of the pane that is outside the diagram.
 */

/** @type {(box: Box, scene: Pick<Scene, 'pane' | 'subject'>) => boolean} */
export function fits(box, { pane, subject }) {
  const isInPane = box.x + box.width <= pane.width && box.y + box.height <= pane.height;
  return isInPane && !overlap(box, grown(subject, GAP / 2));
}

/** @type {(line: ReturnType<typeof lineBetween>, box: Box) => boolean} */
function crosses({ x1, y1, x2, y2 }, { x, y, width, height }) {
  const missesAlongX = Math.max(x1, x2) <= x || Math.min(x1, x2) >= x + width;
  const missesAlongY = Math.max(y1, y2) <= y || Math.min(y1, y2) >= y + height;
  if (missesAlongX || missesAlongY) return false;
  const sides = [x, x + width].flatMap((cornerX) =>
    [y, y + height].map((cornerY) => Math.sign((x2 - x1) * (cornerY - y1) - (y2 - y1) * (cornerX - x1))),
  );
  return sides.includes(1) && sides.includes(-1);
}

/** @type {(box: Box, scene: Scene) => number} Infinity for a place that is ruled out. */
export function costOf(box, { subject, content, cells = [], reserved, avoided = [], below }) {
  const isCovered = (/** @type {Box} */ each) => overlap(box, each) > 0;
  if ([[grown(subject, GAP)], reserved, content, cells].some((boxes) => boxes.some(isCovered))) return Infinity;
  const line = lineBetween(box, subject);
  const crossed = content.filter((each) => crosses(line, each) && !isInside(each, grown(subject, GAP / 2))).length;
  if (crossed > CROSSED_MAX) return Infinity;
  const [width, height] = [line.x2 - line.x1, line.y2 - line.y1];
  return (
    Math.hypot(width, height) +
    COST.avoided * avoided.reduce((sum, each) => sum + overlap(box, each), 0) +
    COST.below * Number(Boolean(below && isCovered(below))) +
    COST.crossed * (crossed + cells.filter((each) => crosses(line, each)).length) +
    COST.slanted * Number(Boolean(width && height)) +
    COST.offCenter * distance(box, subject) +
    COST.height * box.height
  );
}

/** @type {(room: number) => number[]} The offsets at which a box that leaves so much room can start. */
function offsets(room) {
  const span = room - 2 * MARGIN;
  const steps = Math.max(1, Math.ceil(span / GRID));
  return span < 0 ? [] : Array.from({ length: steps + 1 }, (_, step) => MARGIN + Math.floor((span * step) / steps));
}

/**
 * Returns the best box that has one of the sizes, or null if the pane has no room.
 *
 * @template {Size} Variant
 * @param {Variant[]} sizes
 * @param {Scene} scene
 */
export function place(sizes, scene) {
  let [best, lowest] = [/** @type {(Box & Variant) | null} */ (null), Infinity];
  for (const size of sizes) {
    for (const y of offsets(scene.pane.height - size.height)) {
      for (const x of offsets(scene.pane.width - size.width)) {
        const box = { x, y, ...size };
        const cost = costOf(box, scene);
        if (cost < lowest) [best, lowest] = [box, cost];
      }
    }
  }
  return best;
}
