// @ts-check
// Decides when the lesson pane shows a response that reveals a pass: after the diagram has shown the change
// (decision 114). Pure: the caller passes the time, in milliseconds.

export const WAIT_MAX = 5000;
export const CATCH_UP_WITHIN = 3000; // leaves the rest of the wait for a slow frame or request
export const PAUSE_AFTER_CHANGE = 400; // so that the change and the tick are two events
const TIMER_MARGIN = 250; // by which the caller's timer can be late

/** @typedef {[revision: number, seq: number]} Position A place in the cluster's history. */

/**
 * @typedef {object} Progress What a rendering of the step says about the learner's work.
 * @property {string} place The index of the step.
 * @property {string[]} reveals A key for each tick and each verdict, and for the pass of the step.
 * @property {Position} judged Where the server has judged the step.
 */

/**
 * @typedef {object} Diagram
 * @property {boolean} isWatched Whether it is in sight, and shows the present over a working connection.
 * @property {Position} drawn How far the feed is drawn.
 * @property {number} requestedAt When the oldest request began whose response is drawn.
 */

/**
 * @template Response
 * @typedef {object} Held
 * @property {Response} response
 * @property {Progress} progress
 * @property {number} since When the page first learned of what it reveals.
 * @property {number} pause How long it waits after the diagram has shown the change.
 * @property {number} drawnAt
 */

/** @type {(position: Position, other: Position) => boolean} */
export const hasReached = (position, other) => position[0] >= other[0] && position[1] >= other[1];

/** @type {(next: Progress, shown: Progress) => string[]} Another step has no news, because its diagram is yet to be drawn. */
export function newsOf(next, shown) {
  return next.place === shown.place ? next.reveals.filter((key) => !shown.reveals.includes(key)) : [];
}

/** @template Response */
export class HeldResponses {
  /** @type {Held<Response>[]} Oldest first. Each reveals something that the one before it does not. */
  queue = [];

  /**
   * Takes the newest response. Returns false if the page must show it now, which discards all older ones.
   *
   * @param {Response} response
   * @param {{next: Progress, shown: Progress, isWatched: boolean, isAction: boolean}} situation
   * @param {number} now
   */
  hold(response, { next, shown, isWatched, isAction }, now) {
    if (!isWatched || !newsOf(next, shown).length) {
      this.queue = [];
      return false;
    }
    const equal = this.queue.findIndex((held) => !newsOf(next, held.progress).length);
    const [replaced] = equal < 0 ? [] : this.queue.splice(equal);
    const progress = { ...next, judged: (replaced?.progress ?? next).judged };
    const pause = isAction ? 0 : (replaced?.pause ?? PAUSE_AFTER_CHANGE);
    const { since, drawnAt } = replaced ?? { since: now, drawnAt: Infinity };
    this.queue.push({ response, progress, since, pause, drawnAt });
    return true;
  }

  /**
   * Removes and returns the newest response that can be shown now, or undefined. It makes the older ones obsolete.
   * @type {(diagram: Diagram, now: number) => Response | undefined}
   */
  release(diagram, now) {
    for (const held of this.queue) {
      const isDrawn = hasReached(diagram.drawn, held.progress.judged) && diagram.requestedAt >= held.since;
      if (isDrawn) held.drawnAt = Math.min(held.drawnAt, now);
    }
    const last = this.queue.findLastIndex((held) => !diagram.isWatched || now >= dueTime(held));
    return this.queue.splice(0, last + 1).at(-1)?.response;
  }

  /** The position that the diagram has to reach next, and the milliseconds that it has left. Null if nothing waits. */
  target(/** @type {number} */ now) {
    const held = this.queue.find(({ drawnAt }) => drawnAt === Infinity);
    if (!held) return null;
    const hasAction = this.queue.some(({ pause }) => !pause); // the learner waits for its response
    return { position: held.progress.judged, within: hasAction ? 0 : Math.max(0, held.since + CATCH_UP_WITHIN - now) };
  }
}

/** @param {Held<unknown>} held */
const dueTime = ({ since, drawnAt, pause }) => Math.min(drawnAt + pause, since + WAIT_MAX - TIMER_MARGIN);
