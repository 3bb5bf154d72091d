// @ts-check
// What the browser does in an open node: it fills the layers of a pull, and folds the Pods that do not fit.

const BOTTOM_MARGIN = 11; // pixels of padding and border below a column

/**
 * Fills the layers that are being pulled. With reduced motion, a layer changes only when it is complete.
 * @param {Element} root
 * @param {number} time The cluster time that the page shows, so a pull stands still while the clock does.
 */
export function advancePulls(root, time) {
  const layers = /** @type {NodeListOf<HTMLProgressElement>} */ (root.querySelectorAll('progress[data-end]'));
  if (!layers.length || Number.isNaN(time)) return;
  const isStill = matchMedia('(prefers-reduced-motion: reduce)').matches;
  for (const layer of layers) {
    const [start, end] = [Number(layer.dataset.start), Number(layer.dataset.end)];
    if (time >= end) layer.value = 1;
    else if (!isStill) layer.value = time > start ? (time - start) / (end - start) : 0;
  }
}

/** @param {HTMLElement} pane */
export function unfoldNode(pane) {
  for (const element of pane.querySelectorAll('[data-fit]')) element.removeAttribute('data-fit');
  pane.querySelector('.node-kernel')?.removeAttribute('data-tight');
}

/**
 * Makes an open node fit into its pane. The least important Pods first fold to one line each, and then remain only in the
 * list of all Pods. Services do likewise. The most important Pod and Service stay unfolded.
 * @param {HTMLElement} pane
 */
export function fitNode(pane) {
  const [pods, kernel] = [pane.querySelector('.node-rows'), pane.querySelector('.node-kernel')];
  if (!pods || !kernel) return;
  const rank = (/** @type {Element} */ row) => Number(row.getAttribute('data-rank'));
  const rows = [...pods.querySelectorAll('.node-row')].sort((one, other) => rank(other) - rank(one)).slice(0, -1);
  const services = [...kernel.querySelectorAll(':scope > .node-folded-service')].reverse();
  for (const row of rows) if (overflows(pods, pane)) row.setAttribute('data-fit', 'folded');
  for (const row of rows) if (overflows(pods, pane)) row.setAttribute('data-fit', 'listed');
  for (const row of rows.filter((each) => each.getAttribute('data-fit') === 'folded').reverse()) {
    row.removeAttribute('data-fit'); // a large Pod that had to fold can have left room for a small one
    if (overflows(pods, pane)) row.setAttribute('data-fit', 'folded');
  }
  for (const service of services) if (overflows(kernel, pane)) service.setAttribute('data-fit', 'listed');
  kernel.toggleAttribute('data-tight', overflows(kernel, pane));
}

/**
 * Whether a column ends below the pane. The items of an open list do not count, so that opening it moves nothing.
 * @type {(column: Element, pane: HTMLElement) => boolean}
 */
function overflows(column, pane) {
  const ends = column.querySelectorAll(':scope > :not(details), :scope > details > summary');
  const bottom = Math.max(...[...ends].map((element) => element.getBoundingClientRect().bottom));
  const { top, height } = pane.getBoundingClientRect();
  const scale = height / pane.offsetHeight; // the diagram can zoom the part
  return (bottom - top) / scale + pane.scrollTop + BOTTOM_MARGIN > pane.clientHeight;
}
