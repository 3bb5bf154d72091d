// @ts-check
// *Open your application* on the home page: sends files or pasted text, and shows the progress.
import { showJobPosition } from '../job-position.js';
import { tr } from '../language.js';
import { MIB } from './files.js';
import { bindUploads, showProblem } from './form.js';

const form = /** @type {HTMLFormElement} */ (document.getElementById('open-application'));
const text = /** @type {HTMLTextAreaElement} */ (form.querySelector('textarea'));
const progress = /** @type {HTMLElement} */ (document.getElementById('opening'));
const stage = /** @type {HTMLElement} */ (document.getElementById('opening-stage'));

/** A browser sends each line break as two characters. */
const sentBytes = () => new Blob([text.value.replaceAll('\n', '\r\n')]).size;

bindUploads(form.id);

form.addEventListener('submit', (event) => {
  const isPasted = Boolean(event.submitter);
  const limit = Number(form.dataset.textMax);
  if (isPasted && sentBytes() > limit) {
    event.preventDefault();
    showProblem(tr('Paste at most {size} MiB.', { size: limit / MIB }));
    return;
  }
  if (!progress.hidden) {
    event.preventDefault(); // a second request would create a second cluster
    return;
  }
  event.stopPropagation(); // job-position.js would show a notice of its own
  showProblem('');
  progress.hidden = false;
  progress.scrollIntoView({ block: 'nearest' });
  showJobPosition(() => !progress.hidden, stage);
});

addEventListener('pageshow', () => (progress.hidden = true));
addEventListener('keydown', ({ key }) => {
  if (key !== 'Escape' || progress.hidden) return;
  window.stop();
  progress.hidden = true;
});
