// @ts-check
// The editor's list of parts. It selects an entry, sends the actions of `[data-action]`, and then requests the list again.
import { keepAsked } from '../address.js';
import { html, setText } from '../dom.js';
import { showJobPosition } from '../job-position.js';
import { tr } from '../language.js';
import { isPressedIn } from '../presses.js';
import { Autosave } from './autosave.js';
import { post } from './requests.js';
import { currentView, showView } from './view.js';

const POLL = 1500; // milliseconds, during a proof or a recording
const OPEN_DELAY = 400; // so that passing through entries starts no job
const PRESS_POLL = 50;

/** @type {(id: string) => HTMLElement} */
const element = (id) => /** @type {HTMLElement} */ (document.getElementById(id));
const [pane, list, status] = ['lab', 'part-list', 'editor-status'].map(element);
const shown = () => element('parts').dataset;
/** @type {(delay: number) => Promise<void>} */
const sleep = (delay) => new Promise((resolve) => setTimeout(resolve, delay));

let selected = shown().part ?? '';
let newestRequest = 0;
let openRequests = 0;
let openChanges = 0; // quick actions. A list from before their end would reset their checkboxes.
let jobText = '';
let isOutdated = false;
const activated = new WeakSet();
/** Jobs share the working cluster, so they run one at a time. Other actions run in order, and wait for no job. */
const queues = { jobs: Promise.resolve(), changes: Promise.resolve() };

const autosave = new Autosave(pane, {
  onSaved: () => refresh(),
  onConflict: () => report(tr('This text was also changed in another tab. The field now has both versions.'), 'bad'),
});

function report(text = '', tone = '') {
  status.dataset.tone = tone;
  status.textContent = text || jobText;
  if (jobText) status.append(html('progress', { 'aria-hidden': 'true' }));
}

/** Requests the list. Only the newest request counts. */
async function refresh() {
  const number = ++newestRequest;
  openRequests++;
  const response = await fetch(`${pane.dataset.list}?${new URLSearchParams({ part: selected })}`, { redirect: 'error' })
    .then((each) => (each.ok ? each.text() : ''))
    .catch(() => '');
  while (isPressedIn(list)) await sleep(PRESS_POLL);
  openRequests--;
  if (number !== newestRequest) return;
  isOutdated = !response || openChanges > 0;
  if (!isOutdated) await show(response);
}

/** @param {string} text */
async function show(text) {
  const before = { ...shown() };
  const wasRecording = Boolean(element('recording'));
  const hadFocus = list.contains(document.activeElement);
  autosave.protectTexts(Number(/data-version="(\d+)"/.exec(text)?.[1]));
  await /** @type {any} */ (window).htmx.swap({ text, target: list, sourceElement: list, swap: 'innerMorph' });
  autosave.showTexts();
  for (const box of list.querySelectorAll('input')) if (box.dataset.action) box.checked = box.defaultChecked;
  setText(element('draft-title'), shown().title ?? '');
  if (shown().cluster !== before.cluster) location.reload();
  if (shown().part !== before.part) enter(hadFocus || document.activeElement === document.body);
  if (element('recording') && !wasRecording) {
    element('recording').scrollIntoView({ block: 'nearest' });
    document.dispatchEvent(new CustomEvent('pane:open', { detail: { name: 'terminal' } }));
  }
}

/** Another entry has opened. @param {boolean} takesFocus */
async function enter(takesFocus) {
  const part = shown().part ?? '';
  selected = part;
  keepAsked('part', part);
  element('tried-step').setAttribute('value', part);
  showView(shown());
  list.querySelector('.open-entry')?.scrollIntoView({ block: 'nearest' });
  if (takesFocus) focusEntry();
  await sleep(OPEN_DELAY);
  await queues.jobs;
  if (part === selected && shown().needsOpening === 'true' && !jobText) perform('open', {}, pane.dataset.opening);
}

function focusEntry() {
  /** @type {HTMLElement | null} */ (list.querySelector('.open-entry :is(textarea, button)'))?.focus();
}

/**
 * Sends an action for the selected entry. `busyText` marks a job. Resolves to whether it has succeeded.
 * @type {(action: string, values: Record<string, string>, busyText?: string) => Promise<boolean>}
 */
function perform(action, values, busyText = '') {
  const body = new URLSearchParams({ ...currentView(), ...values, part: selected });
  const queue = busyText ? 'jobs' : 'changes';
  if (!busyText) openChanges++;
  const result = queues[queue].then(() => send(action, body, busyText));
  queues[queue] = result.then(() => {});
  return result;
}

/** @type {(action: string, body: URLSearchParams, busyText: string) => Promise<boolean>} */
async function send(action, body, busyText) {
  let isOpen = true;
  if (busyText) {
    jobText = busyText;
    showJobPosition(() => isOpen);
  }
  report();
  await autosave.flush();
  const { refusal, failure, part, notice } = await post(pane.dataset.do?.replace('ACTION', action) ?? '', body);
  isOpen = false;
  if (busyText) jobText = '';
  else openChanges--;
  if (part !== undefined && selected === body.get('part')) selected = part;
  report(refusal ?? failure ?? notice, refusal || failure ? 'bad' : '');
  await refresh();
  return !refusal && !failure;
}

/** @type {(control: HTMLElement, values?: Record<string, string>) => Promise<boolean>} */
async function activate(control, values = {}) {
  const { action = '', value = '', busy } = control.dataset;
  if (activated.has(control)) return false;
  activated.add(control);
  const hasSucceeded = await perform(action, { value, ...values }, busy);
  activated.delete(control);
  const title = /** @type {HTMLTextAreaElement | null} */ (list.querySelector('[data-field=title]:focus'));
  if (action === 'add' && title?.value === title?.defaultValue) title?.select();
  return hasSucceeded;
}

list.addEventListener('click', ({ target, detail }) => {
  if (detail > 1) return; // the second click would hit what has taken the button's place
  const button = /** @type {Element} */ (target).closest('button');
  if (button?.dataset.action) activate(button);
  if (button?.dataset.select === undefined) return;
  selected = button.dataset.select;
  report();
  refresh();
});

list.addEventListener('change', ({ target }) => {
  const control = /** @type {HTMLInputElement | HTMLSelectElement} */ (target);
  const { action, value = control.value, busy } = control.dataset;
  if (action) perform(action, { value, checked: String('checked' in control && control.checked) }, busy);
});

list.addEventListener('submit', async (event) => {
  const form = /** @type {HTMLFormElement} */ (event.target);
  if (!form.dataset.action) return;
  event.preventDefault();
  const values = Object.fromEntries([...new FormData(form)].map(([name, value]) => [name, String(value)]));
  if (!(await activate(form, values))) return;
  form.reset();
  form.closest('.add-goal')?.querySelector('summary')?.focus();
  form.closest('.add-goal')?.removeAttribute('open');
});

// *Publish* and *Try as a student* must have the last key that you typed, and a recording that you have just stopped.
for (const form of document.querySelectorAll('form')) {
  if (!('afterSaving' in form.dataset)) continue;
  form.addEventListener('submit', async (event) => {
    event.preventDefault();
    await Promise.all([queues.jobs, queues.changes]);
    if (!(await autosave.flush())) return;
    report(form.dataset.afterSaving);
    form.submit();
  });
}

setInterval(() => {
  const isDue = isOutdated || shown().isChanging === 'true';
  if (isDue && !openRequests && !document.hidden) refresh();
}, POLL);
for (const type of ['terminal:stored', 'deed']) {
  document.addEventListener(type, () => element('recording') && !openRequests && refresh());
}
addEventListener('focus', () => refresh());
document.addEventListener('lesson:return', () =>
  element('stop-recording') ? element('stop-recording').focus() : focusEntry(),
);

enter(false);
