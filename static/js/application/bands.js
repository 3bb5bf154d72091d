// @ts-check
// Breaks a layout that is too wide: its last columns go below the others, and run from right to left. Pure.
/** @import {Box, Layout, Line, Point, Size} from './types.js' */
import { boundsOf } from './columns.js';

const GAP = { bands: 20, turn: 18, lines: 6 };

/**
 * Returns the layout in two bands, with as few lines between them as the space allows. A frame cannot be broken.
 * @type {(layout: Layout, space: Size) => Layout}
 */
export function inTwoBands(layout, space) {
  const cuts = layout.frames.length ? [] : [...new Set(layout.cards.map(({ x }) => x))].filter((x) => x > 0);
  const crossings = (/** @type {number} */ cut) => layout.lines.filter((line) => crosses(line, cut)).length;
  const candidates = cuts.map((cut) => ({ crossings: crossings(cut), broken: brokenAt(layout, cut) }));
  const fitting = candidates.filter(({ broken }) => broken.width <= space.width && broken.height <= space.height);
  fitting.sort((one, other) => one.crossings - other.crossings || one.broken.height - other.broken.height);
  return fitting[0]?.broken ?? layout;
}

/** @type {(line: Line, cut: number) => boolean} */
const crosses = ({ points }, cut) => points[0].x < cut && points[points.length - 1].x >= cut;

/** @type {(layout: Layout, cut: number) => Layout} `cut` is the left edge of the first column that moves. */
function brokenAt(layout, cut) {
  const points = layout.lines.flatMap((line) => line.points.map((point) => ({ ...point, width: 0, height: 0 })));
  const boxes = [...layout.cards, ...layout.labels, ...points];
  const [upper, lower] = [boxes.filter(({ x }) => x < cut), boxes.filter(({ x }) => x >= cut)].map(boundsOf);
  const right = Math.max(upper.x + upper.width, layout.width - cut);
  const drop = upper.height + GAP.bands - lower.y;

  /** @type {<Item extends Point & Partial<Box>>(item: Item) => Item} */
  const place = (item) =>
    item.x < cut
      ? { ...item, y: item.y - upper.y }
      : { ...item, x: right - (item.x - cut) - (item.width ?? 0), y: item.y + drop };

  const turning = layout.lines.filter((line) => crosses(line, cut));
  turning.sort((one, other) => other.points[0].y - one.points[0].y); // the lowest line turns first
  const lines = layout.lines.map((line) => {
    const placed = line.points.map(place);
    if (!turning.includes(line)) return { ...line, points: placed, mark: place(line.mark) };
    const first = line.points.findIndex(({ x }) => x >= cut);
    const x = right + GAP.turn + turning.indexOf(line) * GAP.lines;
    const [from, to] = [placed[first - 1], placed[first]].map(({ y }) => ({ x, y }));
    return { ...line, points: placed.toSpliced(first, 0, from, to), mark: { x, y: (from.y + to.y) / 2 } };
  });
  return {
    width: right + GAP.turn + turning.length * GAP.lines,
    height: upper.height + GAP.bands + lower.height,
    cards: layout.cards.map(place),
    labels: layout.labels.map(place),
    lines,
    frames: [],
  };
}
