// How large the picture is drawn: pixels of the screen for each of its own. Pure.
import { SMALLEST } from '../draw/letters.js';
import { WHOLE, layout } from '../layout.js';
import { nodeNames } from '../model/objects.js';
import { clamp } from '../words.js';
import { FOLD } from './pod-groups.js';

const DRAWN_FOR = { nodes: 12, many: { width: 1600, height: 940 } };
const SIMPLE = { width: 920, height: 440, narrowest: 360 };
const OPEN = { width: 1072, height: 640, narrowest: 456 }; // with open parts

/**
 * A few nodes fill a projector, and many get its room instead. `type` is how many pixels the smallest letters have, unless the pane
 * is too narrow for that. A pane that is too low scrolls.
 */
export function scale(state, width, height, type = SMALLEST, level = 'internals', open = [], part = '') {
  if (part) return Math.max(Math.min(type / SMALLEST, width / SIMPLE.narrowest), Math.min(width / OPEN.width, height / OPEN.height));
  const size = level === 'internals' || open.length ? OPEN : SIMPLE;
  return roomyScale(state, width, height, Math.min(type / SMALLEST, width / size.narrowest), size, { ...WHOLE, level, open });
}

/** The largest of three scales at which every Pod of the user has a roomy card, and the pane does not scroll. */
function roomyScale(state, width, height, least, size, view) {
  const largest = Math.min(width / size.width, height / size.height);
  const smallest = Math.max(least, Math.min(width / DRAWN_FOR.many.width, height / DRAWN_FOR.many.height));
  if (largest <= smallest || nodeNames(state).length > DRAWN_FOR.nodes) return smallest;
  const fits = (zoom) => {
    const plan = layout(state, Math.round(width / zoom), Math.round(height / zoom), view);
    return ['large', 'medium', 'compact'].includes(plan.podStyle) && plan.folding <= FOLD.machines && plan.height <= Math.round(height / zoom);
  };
  return [largest, (largest + smallest) / 2].find(fits) ?? smallest;
}

const BACK_ROW = 0.022; // of a projector's height: letters that are read from the back of a class room

/** The smallest letters for a window so high. */
export const typeFor = (height, isBig) => (isBig ? Math.max(SMALLEST, height * BACK_ROW) : SMALLEST);

/** How much larger than at 1280 pixels the bars and the side are, which stand around the picture. */
export const growth = (width, height, isBig) => (isBig ? typeFor(height, true) / SMALLEST : clamp(Math.min(width / 1920, height / 1080), 1, 2));
