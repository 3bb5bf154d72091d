// @ts-check
// Makes all columns of a matrix fit the pane. matrix.css has a rule for each word of `data-fit`.

const DETAILS_HEIGHT = 90; // the least height of the details below the table
const COLUMNS_MAX = 16; // a wider table scrolls in any case, and is expensive to measure

/**
 * Gives up space in this order: the cells lose their causes and repeated words, long headings are clipped, the headings
 * turn, and the cells lose their ports. The details move below the table first if the pane is high enough, and
 * otherwise last. If the table is still too wide, it scrolls with all its words.
 *
 * @param {HTMLElement} root
 * @param {HTMLElement} scroller
 */
export function fitMatrix(root, scroller) {
  const table = scroller.querySelector('table');
  root.dataset.fit = '';
  const overflows = () => scroller.scrollWidth > scroller.clientWidth;
  if (!table || table.rows[0].cells.length > COLUMNS_MAX || !overflows()) return;
  const hasRoomBelow = scroller.clientHeight - table.offsetHeight >= DETAILS_HEIGHT;
  const shorter = ['brief', 'clipped', 'turned', 'symbols'];
  const steps = hasRoomBelow ? ['below', ...shorter] : [...shorter, 'below'];
  for (const index of steps.keys()) {
    root.dataset.fit = steps.slice(0, index + 1).join(' ');
    if (!overflows()) return;
  }
  root.dataset.fit = hasRoomBelow ? 'below' : '';
}
