// @ts-check
// What each workload wants, and the work that the control loops have not done yet. The server computes both. Pure.

/** @typedef {import('./feed-types.js').Gaps} Gaps */

/** @type {Gaps} */
const NONE = { workloads: [], open: [] };

/** Recordings of earlier versions have no gaps. */
export const begin = () => ({ gaps: NONE });

export const status = { gaps: (/** @type {Gaps} */ gaps) => ({ gaps }) };
