// @ts-check
// Finds what a `?zoom=` link of version 0.2.0 or earlier shows at Internals, which then had two columns. Pure.
import { box, seenOf } from '../layout/rhythm.js';

/** @typedef {import('../layout/types.js').Box} Box */

const TOLERANCE = 0.9; // a link that shows this share of an area shows all of it

/**
 * Returns the areas of that layout by name, in fractions of the diagram.
 *
 * @param {Record<string, boolean>} layers
 * @param {number} nodes
 * @returns {Record<string, Box>}
 */
function releasedAreas({ objects, components }, nodes) {
  const besideObjects = nodes > 30 ? 0.4 : 0.46;
  const left = objects ? besideObjects : 0.53;
  const x = components ? left + 0.05 : 0.02;
  const w = 0.98 - x;
  const control = {
    etcd: box(0.02, 0.03, left, 0.51),
    apiserver: box(0.02, 0.55, left, 0.22),
    controllers: box(0.02, 0.79, 0.6 * left, 0.2),
    scheduler: box(0.02 + 0.62 * left, 0.79, 0.38 * left, 0.2),
  };
  const strips = { Deployment: box(x, 0.87, w / 2, 0.12), Service: box(x + w / 2, 0.87, w / 2, 0.12) };
  return { ...(components && control), area: box(x, 0.03, w, objects ? 0.82 : 0.96), ...(objects && strips) };
}

/**
 * Returns the part of `area` that lies in `seen`, in fractions of `area`.
 *
 * @param {Box} area
 * @param {Box} seen
 */
function visiblePart(area, seen) {
  const x = Math.max(0, (seen.x - area.x) / area.w);
  const y = Math.max(0, (seen.y - area.y) / area.h);
  const right = Math.min(1, (seen.x + seen.w - area.x) / area.w);
  const bottom = Math.min(1, (seen.y + seen.h - area.y) / area.h);
  return box(x, y, Math.max(0, right - x), Math.max(0, bottom - y));
}

/**
 * A strip can be as wide as the diagram, which would undo the zoom. Returns the part of it that has its first cards.
 * @type {(strip: Box & { cards?: Box[] }, most: number) => Box}
 */
function firstCards({ x, y, w, h, cards = [] }, most) {
  if (w <= most) return box(x, y, w, h);
  return box(Math.min(cards[0]?.x ?? x, x + w - most), y, most, h);
}

/** @param {Box} area */
const sizeOf = ({ w, h }) => w * h;

/**
 * Returns the boxes of `plan` for the areas that the link showed in full, or else for the one that filled most of it.
 * Only among the nodes does it keep the position, because the other areas have another arrangement inside.
 *
 * @param {{ x: number, y: number, zoom: number, layers: Record<string, boolean> }} view
 * @param {import('../layout/types.js').Plan} plan
 * @returns {Box[]}
 */
export function releasedBoxes(view, plan) {
  /** @type {(Box & { kind: string })[]} */
  const strips = plan.groups ?? plan.strips;
  const areas = Object.entries(releasedAreas(view.layers, plan.nodes.length)).map(([name, area]) => {
    const part = visiblePart(area, seenOf(view, 1, 1));
    const strip = strips.find(({ kind }) => kind === name) ?? strips.at(-1);
    const target = plan[name] ?? (strip && firstCards(strip, plan.width / 2));
    return { part, target, size: sizeOf(part) * sizeOf(area) };
  });
  const whole = areas.filter(({ part }) => sizeOf(part) >= TOLERANCE);
  if (whole.length) return whole.map(({ target }) => target);
  const [{ part, target }] = areas.sort((a, b) => b.size - a.size);
  if (target !== plan.area || plan.groups) return [target];
  return [box(target.x + part.x * target.w, target.y + part.y * target.h, part.w * target.w, part.h * target.h)];
}
