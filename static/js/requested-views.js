// @ts-check
// The parts of the diagram that the page requests from the server, apart from the feed: the Application view, the
// matrices, an open part and the report. Each lags by its own schedule. A lab asks here whether they are current.

/**
 * @typedef {object} RequestedView
 * @property {() => boolean} isShown
 * @property {() => void} hurry Sends the next request at once.
 * @property {number} requestedAt When the request began whose response is drawn, by `performance.now()`.
 */

/** @type {RequestedView[]} */
const views = [];

const shownViews = () => views.filter((view) => view.isShown());

/**
 * Registers a view. The caller sets `requestedAt` of the result each time that it has drawn a response.
 * @type {(isShown: () => boolean, hurry: () => void) => RequestedView}
 */
export function trackView(isShown, hurry) {
  const view = { isShown, hurry, requestedAt: -Infinity };
  views.push(view);
  return view;
}

export function hurryViews() {
  for (const view of shownViews()) view.hurry();
}

/** When the oldest request began whose response is in sight. Infinity if the diagram has only what the feed delivers. */
export const oldestRequest = () => Math.min(...shownViews().map((view) => view.requestedAt));
