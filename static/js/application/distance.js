// @ts-check
// Chooses between the objects and the workloads, until the user does. Pure.
/** @import {Document} from './types.js' */

const MANY = 5; // from this many workloads, an incident is marked among them instead of replacing them
const MANY_OBJECTS = 10; // from this many cards, even a single workload is shown as one card if they do not fit
const GROWTH = 1.1;

export class Distance {
  /** @type {{area: number, hasIncident: boolean, cards: number} | null} The situation in which the objects did not fit. */
  overflow = null;

  /**
   * Returns whether the view must load the workloads instead of drawing these objects.
   * @type {(objects: Document, fits: boolean, area: number, hasIncident: boolean) => boolean}
   */
  rejects({ workloads = 0, cards = [] }, fits, area, hasIncident) {
    const canFold = workloads > 1 || (workloads === 1 && cards.length >= MANY_OBJECTS && !hasIncident);
    const isTooLarge = canFold && (!fits || (hasIncident && workloads >= MANY));
    if (isTooLarge) this.overflow = { area, hasIncident, cards: 0 };
    return isTooLarge;
  }

  /**
   * The objects get another try only if the pane has grown, the incident has ended, or workloads have been removed.
   * @type {(workloads: Document, area: number, hasIncident: boolean) => void}
   */
  reconsider({ cards }, area, hasIncident) {
    const { overflow } = this;
    if (!overflow) return;
    overflow.cards ||= cards.length;
    const hasRecovered = overflow.hasIncident && !hasIncident;
    if (area > GROWTH * overflow.area || cards.length < overflow.cards || hasRecovered) this.overflow = null;
  }
}
