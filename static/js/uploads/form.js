// @ts-check
// Submits a form as soon as the user has chosen files, or dropped them on the page. Its controls are in
// templates/uploads/pickers.html, and core/web/common/uploads.py reads what it sends.
import { tr } from '../language.js';
import { chosen, dropped, isClusterFile, needed } from './files.js';

/** @typedef {import('./files.js').Upload} Upload */

/** @param {string} message An empty one removes the problem. */
export function showProblem(message) {
  const problem = /** @type {HTMLElement} */ (document.getElementById('upload-error'));
  problem.textContent = message;
  problem.hidden = !message;
  if (message) problem.scrollIntoView({ block: 'nearest' });
}

/** @type {(form: HTMLFormElement, uploads: Upload[]) => Promise<Upload[]>} Throws if they exceed a limit. */
async function selected({ dataset }, uploads) {
  const hasOwnLimit = dataset.clusterBytesMax && uploads.length === 1 && (await isClusterFile(uploads[0].file));
  const bytes = Number(hasOwnLimit ? dataset.clusterBytesMax : dataset.bytesMax);
  return needed(uploads, { files: Number(dataset.filesMax), bytes });
}

/** @type {(files: Upload[], data: FormData) => void} */
function attach(files, data) {
  const joined = new File(
    files.map(({ file }) => file),
    files[0].file.name,
  );
  data.append('files', joined);
  data.append('sizes', files.map(({ file }) => file.size).join());
  for (const { path } of files) data.append('paths', path);
}

/** @type {(formId: string, uploads: Upload[] | Promise<Upload[]>) => Promise<void>} */
async function submit(formId, uploads) {
  const form = /** @type {HTMLFormElement | null} */ (document.getElementById(formId));
  try {
    if (!form) throw new Error(tr('You cannot start another run now.'));
    const files = await selected(form, await uploads);
    showProblem('');
    const attached = new AbortController();
    form.addEventListener('formdata', ({ formData }) => attach(files, formData), { signal: attached.signal });
    form.requestSubmit();
    attached.abort();
  } catch (error) {
    showProblem(/** @type {Error} */ (error).message);
  }
}

/** @param {string} formId The page can replace or remove the form. */
export function bindUploads(formId) {
  document.addEventListener('click', (event) => {
    const { choose } = /** @type {HTMLElement} */ (event.target).dataset;
    if (choose) document.getElementById(`choose-${choose}`)?.click();
  });

  document.addEventListener('change', (event) => {
    const input = /** @type {HTMLInputElement} */ (event.target);
    if (!input.files?.length) return;
    submit(formId, chosen(input.files));
    input.value = ''; // so that the user can choose the same files again
  });

  for (const name of /** @type {const} */ (['dragover', 'dragleave', 'drop'])) {
    document.addEventListener(name, (event) => {
      if (!event.dataTransfer?.types.includes('Files')) return;
      event.preventDefault();
      const isOverPage = name === 'dragover' || (name === 'dragleave' && event.relatedTarget !== null);
      document.body.classList.toggle('dragging', isOverPage);
      if (name === 'drop') submit(formId, dropped(event.dataTransfer));
    });
  }
}
