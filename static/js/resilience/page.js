// @ts-check
// The page of resilience reports: uploads, selecting a row, and replays. htmx polls a running report.
import { showJobPosition } from '../job-position.js';
import { bindUploads } from '../uploads/form.js';
import { ReportDiagram } from './diagram.js';

const dialog = /** @type {HTMLDialogElement} */ (document.getElementById('replay-dialog'));

customElements.define('report-diagram', ReportDiagram);
bindUploads('new-run');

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
  if (target.matches('[data-replay]') && !event.ctrlKey && !event.metaKey) {
    event.preventDefault();
    watch(/** @type {HTMLAnchorElement} */ (target));
  } else if (!target.closest('a') && !getSelection()?.toString()) {
    const links = target.closest('td, tr')?.querySelectorAll('.result') ?? [];
    /** @type {HTMLElement | undefined} */ ([...links].at(-1))?.click();
  }
});

document.addEventListener('submit', (event) => {
  const question = /** @type {HTMLElement} */ (event.target).dataset.confirm;
  if (question && !confirm(question)) event.preventDefault();
});

// A browser cannot point at an invalid field while the options are closed.
document.addEventListener('invalid', () => document.querySelector('#new-run details')?.setAttribute('open', ''), true);
