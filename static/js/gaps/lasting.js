// @ts-check
// Which gaps the diagram draws. A working loop closes most gaps within a moment, and drawing those would flicker.
/** @import {State} from '../layout/types.js' */
import { gapId, openGaps } from './words.js';

const LASTING = 2000; // milliseconds after which an ordinary gap is drawn

/** @type {Record<string, (pod?: { node: string, tone: string }) => boolean>} */
const IS_DONE = { binding: (pod) => Boolean(pod?.node), start: (pod) => pod?.tone === 'ok', stop: (pod) => !pod };

/**
 * The gaps of a batch arrive after its animation, and the Pods change during it.
 * @type {(state: State, gap: import('./words.js').Gap) => boolean}
 */
function isOutdated({ tables }, { kind, missing, held_by }) {
  const isDone = IS_DONE[kind];
  if (held_by || !isDone || !missing.length) return false;
  return missing.every((key) => isDone(tables.pods.get(key)));
}

export class LastingGaps {
  /** @type {Map<string, number>} When each open gap was first seen, by the browser's clock. */
  since = new Map();
  /** @type {number | undefined} */
  floor = undefined;
  drawn = '';

  /**
   * Returns the gaps to draw, and whether they are others than last time. A gap is drawn at once if its loop cannot
   * work, if the clock stands still, or if it came with a snapshot. An exercise that hides causes gets none.
   *
   * @param {State} state
   * @param {number} wall
   * @param {boolean} isSecret
   */
  select(state, wall, isSecret) {
    const isAtOnce = state.paused || state.speed === 0 || state.floor !== this.floor;
    const open = isSecret ? [] : openGaps(state).filter((gap) => !isOutdated(state, gap));
    const before = this.since;
    this.floor = state.floor;
    this.since = new Map();
    for (const gap of open) {
      const id = gapId(gap);
      this.since.set(id, isAtOnce || gap.held_by ? -Infinity : (before.get(id) ?? wall));
    }
    const lasting = open.filter((gap) => wall - (this.since.get(gapId(gap)) ?? wall) >= LASTING);
    const ids = lasting.map(gapId).join(' ');
    const isChanged = ids !== this.drawn;
    this.drawn = ids;
    return { open: lasting, isChanged };
  }
}
