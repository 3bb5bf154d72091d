// @ts-check
// Downloads a recording or the export of a demo. An export or a check takes seconds, so its form shows the progress.
import { saveBlob } from '../dom.js';
import { showJobPosition } from '../job-position.js';
import { decimal, tr } from '../language.js';

const forms = [...document.forms].filter((form) => form.hasAttribute('data-export'));
let isExporting = false;

/**
 * Returns a message for the user.
 * @param {HTMLFormElement} form
 */
async function download(form) {
  const headers = { 'HX-Request': 'true' }; // so that a refusal is plain text
  const body = new FormData(form);
  const response = await (form.method === 'post'
    ? fetch(form.action, { method: 'POST', body, headers })
    : fetch(`${form.action}?${new URLSearchParams(/** @type {any} */ (body))}`));
  if ([400, 413].includes(response.status)) return tr('Nothing was saved: {why}.', { why: await response.text() });
  const name = response.headers.get('Content-Disposition')?.split('"')[1];
  if (!name) throw new Error(response.statusText);
  const page = await response.blob();
  saveBlob(page, name);
  const { head } = new DOMParser().parseFromString(await page.text(), 'text/html');
  const warnings = [...head.querySelectorAll('meta[name=warning]')].map((meta) => meta.getAttribute('content'));
  return [tr('Saved {name} ({size} MB).', { name, size: decimal(page.size / 1e6, 1) }), ...warnings].join(' ');
}

/** @param {boolean} value */
function setExporting(value) {
  isExporting = value;
  document.querySelector('[data-export] progress')?.toggleAttribute('hidden', !value);
  for (const button of document.querySelectorAll('[data-export] button')) button.ariaDisabled = String(value);
}

for (const form of forms) {
  const status = /** @type {HTMLElement} */ (form.parentElement?.querySelector('[role=status]'));
  form.addEventListener('submit', async (event) => {
    const isPresenting = event.submitter?.hasAttribute('formaction');
    if (isExporting || !isPresenting) event.preventDefault();
    if (isExporting) return;
    event.stopPropagation(); // or the page would show the progress twice
    const progress = document.createElement('span');
    const busy = isPresenting ? tr('Checking the script…') : tr('Creating the recording…');
    status.replaceChildren(busy, ' ', progress);
    showJobPosition(() => progress.isConnected, progress);
    if (isPresenting) return addEventListener('pagehide', () => status.replaceChildren());
    setExporting(true);
    const failed = tr('The server did not send the recording. Reload the page and try again.');
    status.textContent = await download(form).catch(() => failed);
    setExporting(false);
  });
}
