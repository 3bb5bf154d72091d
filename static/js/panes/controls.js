// @ts-check
// Hides the controls that the lesson has not needed yet, and the parts of the diagram that it omits, unless you ask for
// all of them. activities.css has the groups.
import { keep, kept } from '../memory.js';

const MEMORY = 'cluster-viz.all-controls';
const button = /** @type {HTMLElement} */ (document.getElementById('all-controls'));
let showsAll = kept(MEMORY) === 'true';

export function showControls() {
  const { hiddenControls = '', omit = '' } = /** @type {HTMLElement} */ (document.querySelector('#lab article'))
    .dataset;
  button.hidden = !hiddenControls && !omit;
  button.setAttribute('aria-pressed', String(showsAll));
  const omitted = showsAll ? '' : omit;
  if (omitted !== (document.body.dataset.omit ?? '')) document.body.dataset.omit = omitted;
  const hidden = showsAll ? '' : hiddenControls;
  if (hidden === document.body.dataset.hiddenControls) return;
  document.body.dataset.hiddenControls = hidden;
  dispatchEvent(new Event('resize')); // the top bar moves what does not fit into the menu
}

button.addEventListener('click', () => {
  showsAll = !showsAll;
  keep(MEMORY, String(showsAll));
  showControls();
  button.closest('details')?.querySelector('summary')?.focus();
});
