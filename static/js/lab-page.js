// The lesson pane. htmx sends its forms. This script requests the step again when its inputs have changed, arranges the panes for each
// step, and takes a click in the diagram as an answer.
import { showProgram } from './lab-code.js';
import { showNews } from './lab-scrolling.js';
import './lab-presentation.js';
import './lesson/sequence.js';
import { affects, ANY_CHANGE, Asking, readsTerminal } from './asking.js';
import { usesNano } from './editor/step.js';
import { hasNotices, needsPoll } from './notices/page.js';
import { showControls } from './panes/controls.js';
import { showStep } from './panes/page.js';
import { listenForOrders } from './sorting.js';

const HEADING_HEIGHT = 40; // above a verdict

const column = document.getElementById('lab');
const heading = () => column.querySelector('article h3');
const article = () => column.querySelector('article');
let { place, layout, standing, triggers = '' } = article().dataset;
let lastFocused = null; // in the lesson
const asking = new Asking(performance.now());

document.addEventListener('told', () => triggers === ANY_CHANGE && !hasNotices() && asking.hear());
document.addEventListener('feed:notice', ({ detail }) => detail.includes('step') && asking.hear());
document.addEventListener('feed:batch', ({ detail }) => affects(detail, triggers) && asking.hear());
document.addEventListener('feed:snapshot', () => asking.hear());
document.addEventListener('deed', () => asking.hurry(performance.now()));
document.addEventListener('terminal:stored', () => readsTerminal(triggers) && asking.hurry(performance.now()));
setInterval(async () => {
  if (document.hidden || !asking.begin(performance.now(), document.body.dataset.link === 'live' && needsPoll('step'))) return;
  try {
    await window.htmx.ajax('GET', column.dataset.step, { source: column, target: column, swap: 'innerMorph' });
  } finally {
    asking.end(performance.now());
  }
}, 100);

/** The server sends a notice when the step no longer has the digest of this response. */
function reportStep(response) {
  if (response?.status !== 200) return;
  const detail = `step ${triggers === ANY_CHANGE ? 'volatile' : 'tracked'} ${response.headers.get('Step-Digest') ?? ''}`;
  document.dispatchEvent(new CustomEvent('feed:send', { detail }));
}

function arrangePanes() {
  const has = (selector) => Boolean(article().querySelector(selector));
  const { level, parts = '', browse } = article().dataset;
  const needsHeight = Boolean(parts) || ['components', 'internals', 'objects', 'traffic', 'application', 'connections', 'permissions'].includes(level);
  showStep({ id: `${location.pathname}${place}${layout}`, layout, browse, hasProgram: has('[data-code]'), hasManifest: has('[data-manifest]'), hasCommand: has('.prose [data-type]'), needsHeight, favorsEditor: usesNano() });
}

function showChart() {
  const content = document.getElementById('chart-content')?.cloneNode(true);
  document.body.toggleAttribute('data-has-chart', Boolean(content));
  document.getElementById('chart')?.replaceChildren(...(content?.children ?? []));
}

const isChecking = () => Boolean(column.querySelector('#checking'));
let awaitsVerdict = isChecking();

/** Scroll to a check when it starts and when it ends, or to why it was refused. A drill's ticket covers the top. */
function showVerdict(isRequested) {
  const hasEnded = awaitsVerdict && !isChecking();
  awaitsVerdict = isChecking();
  const verdict = column.querySelector('#refusal > .problem, #verdict');
  if (!verdict || !(isRequested || hasEnded)) return;
  const ticket = column.querySelector('#ticket');
  const covered = getComputedStyle(ticket).position === 'sticky' ? ticket.offsetHeight : 0;
  column.scrollTop += verdict.getBoundingClientRect().top - column.getBoundingClientRect().top - covered - HEADING_HEIGHT;
}

/** Another step starts at its top, in its own layout. */
document.addEventListener('htmx:after:swap', ({ detail }) => {
  const isNew = article().dataset.place !== place;
  const hasNewLayout = article().dataset.layout !== layout;
  const before = triggers;
  if (article().dataset.standing !== standing) document.dispatchEvent(new Event('step:standing'));
  ({ place, layout, standing, triggers = '' } = article().dataset);
  if (triggers !== before) asking.hear(); // a batch may have arrived before this response
  if (detail?.ctx?.target === column) reportStep(detail.ctx.response);
  if (isNew) document.dispatchEvent(new Event('step:changed'));
  showProgram(place);
  showNews(isNew);
  showVerdict(detail?.ctx?.request.submitter?.id === 'drill-check');
  showControls();
  showChart();
  if (isNew || hasNewLayout) arrangePanes();
  if (hasNewLayout) document.getElementById('experiment')?.scrollIntoView();
  if (!isNew) return;
  column.scrollTop = 0;
  heading().focus();
});

// What is half answered stays as it is, whatever is renewed around it.
column.addEventListener('input', (event) => event.target.form.setAttribute('hx-morph-skip', ''));
column.addEventListener('toggle', ({ target }) => target.closest('form')?.toggleAttribute('hx-morph-skip', Boolean(target.open)), true);
column.addEventListener('submit', ({ target }) => {
  target.removeAttribute('hx-morph-skip');
  target.querySelector(':popover-open')?.hidePopover();
}, true);

// A response that waits for the diagram (lesson/sequence.js) needs no notice either.
document.addEventListener('htmx:before:swap', (event) => event.defaultPrevented && reportStep(event.detail.ctx.response));

// Only the response to an action says why it was refused. That stays until the next action, other than a hint.
document.addEventListener('htmx:before:swap', ({ detail: { ctx } }) => {
  const stays = ctx.request.method === 'GET' || /-hint$/.test(ctx.request.submitter?.id);
  if (ctx.target === column) column.querySelector('[data-refusal]:has(.problem)')?.toggleAttribute('hx-morph-skip', stays);
});

// *Start over* restores the cluster, so the forms and the editor start again too.
document.addEventListener('htmx:before:swap', ({ detail: { ctx } }) => {
  if (!['lab-over', 'lab-prepare', 'lab-supply'].includes(ctx.request.submitter?.id)) return;
  for (const form of column.querySelectorAll('[hx-morph-skip]')) form.removeAttribute('hx-morph-skip');
  document.dispatchEvent(new Event('step:restarted'));
});

// The focus goes to what you need next. *Skip* has the ID of *Continue*, but is not `first`.
document.addEventListener('lesson:return', () => {
  if (column.hidden) document.dispatchEvent(new CustomEvent('pane:open', { detail: { name: 'lesson', passive: true } }));
  const next = ['#lab-on.first', '.question :is(input, select):enabled:not([type="hidden"])'].map((selector) => column.querySelector(selector));
  for (const element of [...next, lastFocused, heading(), column]) {
    element?.focus();
    if (element === document.activeElement) return;
  }
});
column.addEventListener('focusin', ({ target }) => (lastFocused = target));

addEventListener('hashchange', () => {
  const field = column.querySelector('[data-clicked]');
  const subject = decodeURIComponent(location.hash.slice(1));
  if (!field || !subject.startsWith(field.dataset.clicked)) return;
  field.value = subject.slice(field.dataset.clicked.length);
  field.dispatchEvent(new Event('input', { bubbles: true }));
});

listenForOrders(column);
showProgram(place);
showControls();
showChart();
const { hash } = location;
arrangePanes(); // a pane that closes removes its subject from the address
if (hash) history.replaceState(history.state, '', hash);
if (hash) dispatchEvent(new Event('hashchange')); // what the link names goes in front of the step's layout
