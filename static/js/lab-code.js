// A lab's program. The lesson's form has it in a textarea, which is what is submitted. CodeMirror shows it in the editor pane and writes
// each change back. The server saves a draft shortly after the last key.
import { token } from './commands.js';

const SAVE_DELAY = 700; // milliseconds

const lesson = document.getElementById('lab');
const pane = document.getElementById('program-editor'); // absent for a read-only visitor
const textarea = () => lesson.querySelector('[data-code] textarea');
const open = (name) => document.dispatchEvent(new CustomEvent('pane:open', { detail: { name } }));

let current = null; // {step, given: the text that the server sent last, view: CodeMirror, once it has loaded}
let saving = null;
let isRunning = false;

/** Call this whenever the lesson was rendered. The editor takes over a text that the server has changed, as *Start over* does. */
export function showProgram(step) {
  if (!pane) return;
  const area = textarea();
  if (current && (!area || current.step !== step)) remove();
  pane.hidden = !area;
  if (!area) return;
  if (!current) mount(step);
  else if (current.given !== area.defaultValue) {
    const { view } = current;
    current.given = area.defaultValue;
    if (view && view.state.doc.toString() !== current.given) view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert: current.given } });
  }
}

function remove() {
  clearTimeout(saving); // the server would store it for the next step
  current.view?.destroy();
  pane.querySelector('.code')?.remove();
  delete lesson.dataset.hasEditor;
  current = null;
}

async function mount(step) {
  const program = { step, given: textarea().defaultValue, view: null };
  current = program;
  const { editor } = await import('./editor/program.js');
  if (current !== program) return;
  const area = textarea();
  const wasFocused = area === document.activeElement;
  const parent = Object.assign(document.createElement('div'), { className: 'code' });
  pane.querySelector('header').after(parent);
  lesson.dataset.hasEditor = '';
  program.view = editor(parent, { text: area.value, label: area.getAttribute('aria-label'), changed, run });
  if (wasFocused) program.view.focus();
}

function changed(text) {
  const area = textarea();
  if (text === area.value) return;
  area.value = text;
  area.dispatchEvent(new Event('input', { bubbles: true }));
}

function run() {
  isRunning = true;
  textarea().form.requestSubmit();
}

lesson.addEventListener('input', ({ target }) => {
  if (target !== textarea()) return;
  const { draft } = target.closest('[data-code]').dataset;
  clearTimeout(saving);
  saving = setTimeout(() => fetch(draft, {
    method: 'POST', keepalive: true, body: new URLSearchParams({ answer: target.value }), headers: { 'X-CSRFToken': token() },
  }), SAVE_DELAY);
});

// The results of a run appear in the lesson, which may be another tab or scrolled away.
document.addEventListener('htmx:finally:request', ({ detail }) => {
  if (!isRunning || detail.ctx.request.method !== 'POST') return;
  isRunning = false;
  open('lesson');
  lesson.querySelector('.problem, .findings')?.scrollIntoView({ block: 'nearest' });
});

document.addEventListener('click', ({ target }) => {
  if (target.closest('#program-editor [data-run]')) run();
  if (!target.closest('[data-show-program]')) return;
  open('editor');
  current?.view?.focus();
});
