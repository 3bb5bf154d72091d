// @ts-check
// The drop target of the terminal pane, and its buttons for uploads and downloads.
import { filesIn } from './contents.js';

/** @typedef {import('./transfers.js').Transfers} Transfers */

/**
 * @param {HTMLElement} pane
 * @param {() => Transfers} current returns the transfers of the selected tab
 */
export function addTransferControls(pane, current) {
  const picker = /** @type {HTMLInputElement} */ (pane.querySelector('input[type="file"]'));
  const progress = /** @type {HTMLProgressElement} */ (pane.querySelector('progress'));
  let queue = Promise.resolve();

  /** @param {(transfers: Transfers) => Promise<void>} transfer */
  function enqueue(transfer) {
    const transfers = current();
    queue = queue.then(async () => {
      progress.removeAttribute('value');
      progress.hidden = false;
      await transfer(transfers)
        .catch((error) => transfers.note(error.message))
        .catch(reportError);
      progress.hidden = true;
    });
  }

  /** @param {import('./transfers.js').Files} files */
  function upload(files) {
    enqueue((transfers) => transfers.upload(files, (fraction) => (progress.value = fraction)));
  }

  pane.querySelector('[data-upload]')?.addEventListener('click', () => picker.click());
  pane.querySelector('[data-download]')?.addEventListener('click', (event) => {
    if (/** @type {MouseEvent} */ (event).detail < 2) enqueue((transfers) => transfers.download());
  });
  picker.addEventListener('change', () => {
    upload(byName(picker.files));
    picker.value = '';
  });
  for (const type of /** @type {const} */ (['dragover', 'dragleave', 'drop'])) {
    pane.addEventListener(type, (event) => {
      if (!event.dataTransfer?.types.includes('Files')) return;
      event.preventDefault();
      event.stopPropagation();
      pane.classList.toggle('drop-target', type === 'dragover');
      if (type === 'drop') upload(dropped(event.dataTransfer));
    });
  }
}

/** @param {DataTransfer} transfer can be read only during its event */
function dropped(transfer) {
  const entries = Array.from(transfer.items).flatMap((item) => item.webkitGetAsEntry() ?? []);
  return entries.some((entry) => entry.isDirectory) ? filesIn(entries) : byName(transfer.files);
}

/**
 * @param {FileList | null} files
 * @returns {[string, File][]}
 */
function byName(files) {
  return Array.from(files ?? [], (file) => [file.name, file]);
}
