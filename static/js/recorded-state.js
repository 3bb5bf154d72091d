// @ts-check
// A state of another cluster that the diagram shows in place of the present, such as that of a link in an outage's debrief.
// The server cannot be asked about it, so it has all that the diagram draws. The document gets the event `time:recorded`.

/**
 * @typedef {object} RecordedState
 * @property {any} snapshot
 * @property {import('./incidents/report.js').Report} report
 * @property {import('./application/types.js').Document} [application]
 */

/** @type {RecordedState | null} */
let current = null;

export const recordedState = () => current;

/** @param {RecordedState | null} state Null returns to the present. */
export function showRecordedState(state) {
  if (state === current) return;
  current = state;
  document.body.toggleAttribute('data-recorded', Boolean(state));
  // A click would open or change an object of the live cluster.
  for (const drawing of document.querySelectorAll('#picture, #application-graph')) {
    drawing.toggleAttribute('inert', Boolean(state));
  }
  document.dispatchEvent(new Event('time:recorded'));
}
