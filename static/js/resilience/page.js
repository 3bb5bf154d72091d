// @ts-check
// The page of resilience reports: uploads, selecting a row, and replays. htmx polls a running report.
import { showJobPosition } from '../job-position.js';
import { tr } from '../language.js';
import { ReportDiagram } from './diagram.js';
import { chosen, dropped, needed } from './files.js';

const dialog = /** @type {HTMLDialogElement} */ (document.getElementById('replay-dialog'));
const problem = /** @type {HTMLElement} */ (document.getElementById('upload-error'));

customElements.define('report-diagram', ReportDiagram);

/** @typedef {import('./files.js').Upload} Upload */

/** @param {Upload[] | Promise<Upload[]>} uploads */
async function start(uploads) {
  try {
    await submit(await uploads);
  } catch (error) {
    problem.textContent = /** @type {Error} */ (error).message;
    problem.hidden = false;
    problem.scrollIntoView({ block: 'nearest' });
  }
}

/** @param {Upload[]} uploads */
async function submit(uploads) {
  const form = /** @type {HTMLFormElement | null} */ (document.getElementById('new-run'));
  if (!form) throw new Error(tr('You cannot start another run now.'));
  const files = await needed(uploads, { files: Number(form.dataset.filesMax), bytes: Number(form.dataset.bytesMax) });
  if (!form.reportValidity()) return;
  const attach = (/** @type {FormDataEvent} */ { formData }) => {
    for (const { path, file } of files) {
      formData.append('files', file);
      formData.append('paths', path);
    }
  };
  form.addEventListener('formdata', attach, { once: true });
  form.submit();
}

/** @param {HTMLAnchorElement} link */
function watch(link) {
  const title = link.dataset.replay ?? '';
  const status = /** @type {HTMLElement} */ (dialog.querySelector('[role=status]'));
  const frame = Object.assign(document.createElement('iframe'), { src: link.href, title });
  frame.addEventListener('load', () => (status.hidden = true));
  status.hidden = false;
  dialog.querySelector('h2')?.replaceChildren(title);
  dialog.append(frame);
  dialog.addEventListener('close', () => frame.remove(), { once: true });
  dialog.showModal();
  showJobPosition(() => frame.isConnected && !status.hidden);
}

document.addEventListener('click', (event) => {
  const target = /** @type {HTMLElement} */ (event.target);
  if (target.dataset.choose) {
    document.getElementById(`choose-${target.dataset.choose}`)?.click();
  } else if (target.matches('[data-replay]') && !event.ctrlKey && !event.metaKey) {
    event.preventDefault();
    watch(/** @type {HTMLAnchorElement} */ (target));
  } else if (!target.closest('a') && !getSelection()?.toString()) {
    const links = target.closest('td, tr')?.querySelectorAll('.result') ?? [];
    /** @type {HTMLElement | undefined} */ ([...links].at(-1))?.click();
  }
});

document.addEventListener('change', (event) => {
  const input = /** @type {HTMLInputElement} */ (event.target);
  if (!input.files?.length) return;
  start(chosen(input.files));
  input.value = ''; // so that the user can choose the same files again
});

document.addEventListener('submit', (event) => {
  const question = /** @type {HTMLElement} */ (event.target).dataset.confirm;
  if (question && !confirm(question)) event.preventDefault();
});

// A browser cannot point at an invalid field while the options are closed.
document.addEventListener('invalid', () => document.querySelector('#new-run details')?.setAttribute('open', ''), true);

for (const name of /** @type {const} */ (['dragover', 'dragleave', 'drop'])) {
  document.addEventListener(name, (event) => {
    if (!event.dataTransfer?.types.includes('Files')) return;
    event.preventDefault();
    document.body.classList.toggle('dragging', name === 'dragover');
    if (name === 'drop') start(dropped(event.dataTransfer));
  });
}
