// @ts-check
// Downloads a recording. That takes seconds, so the form shows the progress, and then the result.
import { saveBlob } from '../dom.js';
import { showJobPosition } from '../job-position.js';
import { decimal, tr } from '../language.js';

const form = /** @type {HTMLFormElement} */ (document.getElementById('record'));
const progress = /** @type {HTMLElement} */ (form.querySelector('progress'));
const status = /** @type {HTMLElement} */ (document.getElementById('record-status'));
const [start, end] = form.querySelectorAll('input');
const preset = form.querySelector('select');

/** Returns a message for the user. */
async function download() {
  const response = await fetch(`${form.action}?${new URLSearchParams({ from: start.value, to: end.value })}`);
  if (response.status === 400) return tr('Nothing was saved: {why}.', { why: await response.text() });
  if (!response.headers.has('Content-Disposition')) throw new Error(response.statusText);
  const file = await response.blob();
  saveBlob(file, form.dataset.file ?? '');
  return tr('Saved {name} ({size} MB).', { name: form.dataset.file, size: decimal(file.size / 1e6, 1) });
}

preset?.addEventListener('change', () => ([start.value, end.value] = preset.value.split(' ')));
form.addEventListener('submit', async (event) => {
  event.preventDefault();
  if (!progress.hidden) return;
  progress.hidden = false;
  const position = document.createElement('span');
  status.replaceChildren(tr('Creating the recording…'), ' ', position);
  showJobPosition(() => position.isConnected, position);
  status.textContent = await download().catch(() =>
    tr('The server did not send the recording. Reload the page and try again.'),
  );
  progress.hidden = true;
});
