// @ts-check
// Decides which failed calls a lab has left behind, so that the terminal stops offering Why? for them. Pure.
import { isDeed } from '../director.js';

/** @type {(event: any) => boolean} `kubectl run --rm` deletes its Pod after the call, which repairs nothing. */
const canRepair = (event) => isDeed(event) && !(event.did === 'deleted' && event.resource === 'pods');

export class OutdatedCalls {
  /** The calls up to this sequence number of the journal are outdated. */
  until = 0;
  /** The calls up to this sequence number came before the learner's last change. */
  beforeChange = 0;
  received = 0;

  /** @param {import('../model/feed-types.js').Batch} batch */
  add({ at: [, seq], journal = [], typed_call: hasCall }) {
    const isAnotherCluster = seq < this.received;
    if (isAnotherCluster) Object.assign(this, { until: 0, beforeChange: 0, received: 0 });
    // A batch does not say whether its call came before its change.
    if (journal.some(canRepair)) this.beforeChange = hasCall ? this.received : seq;
    this.received = seq;
  }

  /** @param {number} seq The journal's position when the step opens. */
  openStep(seq) {
    Object.assign(this, { until: seq, received: seq });
  }

  /** A call after the last change can be what the step asked for, so it stays. */
  passStep() {
    this.until = Math.max(this.until, this.beforeChange);
  }

  /** @param {number} seq Of a call. */
  has(seq) {
    return seq <= this.until;
  }
}

export const outdatedCalls = new OutdatedCalls();
