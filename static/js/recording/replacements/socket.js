// @ts-check
// The feed of a recording delivers the first snapshot. All later times are the past (past.js).
import { recording } from '../content.js';

export class Feed {
  pulse = { known: (/** @type {number} */ wall) => wall };

  /**
   * @param {string} snapshotUrl
   * @param {string} socketPath
   * @param {{snapshot: (snapshot: any) => void}} on
   */
  constructor(snapshotUrl, socketPath, on) {
    this.on = on;
  }

  start() {
    this.on.snapshot(recording.snapshot);
  }

  /** There is no connection to check. */
  check() {}

  /** There is no cluster to keep awake. */
  tellPresence() {}
}
