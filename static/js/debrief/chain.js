// @ts-check
// Shows the diagram of the selected link of an outage's chain, starting with the first, until you return to the present.
import { on, setText } from '../dom.js';
import { level, setLevel } from '../level.js';
import { present } from '../presentation.js';
import { recordedState, showRecordedState } from '../recorded-state.js';
import { past } from '../stage-page.js';
import { unpackDiagram } from './link-diagram.js';

const CLUSTER_LEVELS = ['overview', 'components', 'internals'];
const LIVE_PANES = ['terminal', 'editor', 'inspector'];
/** @type {Record<string, number>} */
const ARROWS = { ArrowUp: -1, ArrowDown: 1 };

/** @param {string} id */
const element = (id) => /** @type {HTMLElement} */ (document.getElementById(id));
const [column, caption] = [element('lab'), element('link-caption')];
const links = () => /** @type {HTMLButtonElement[]} */ ([...column.querySelectorAll('.outage-chain button')]);
const stepButtons = /** @type {HTMLButtonElement[]} */ ([...caption.querySelectorAll('[data-link-step]')]);

/** @type {number | null} */
let selected = null;
let hasStarted = false;

/** @param {number} index */
const hasDiagram = (index) => Boolean(links()[index]?.dataset.diagram);

function drawSelection() {
  for (const [index, link] of links().entries()) link.setAttribute('aria-current', String(index === selected));
  if (selected === null) return;
  const [time, text] = links()[selected].children;
  setText(element('link-time'), time.textContent ?? '');
  setText(element('link-text'), text.textContent ?? '');
  for (const button of stepButtons) {
    button.setAttribute('aria-disabled', String(!hasDiagram(selected + Number(button.dataset.linkStep))));
  }
}

/** @param {number} index */
async function select(index) {
  if (!hasDiagram(index)) return;
  selected = index;
  drawSelection();
  const diagram = await unpackDiagram(links()[index].dataset.diagram ?? '', document.documentElement.lang);
  if (selected !== index) return;
  past.live();
  showRecordedState(diagram);
  setLevel(diagram.level);
  present(/** @type {any} */ ({ level: diagram.level, highlight: diagram.highlight, parts: [] }));
}

/** @param {string} [chosenLevel] Without it, the debrief's own level returns. */
function showPresent(chosenLevel) {
  if (selected === null) return;
  selected = null;
  drawSelection();
  showRecordedState(null);
  const { level: own = '', highlight = '', focus = '' } = column.querySelector('article')?.dataset ?? {};
  const subjects = (/** @type {string} */ text) => /** @type {any} */ (text.split(' ').filter(Boolean));
  setLevel(chosenLevel ?? own);
  present({ level: chosenLevel ?? own, highlight: subjects(highlight), focus: subjects(focus) });
}

/** The untouched run delivers the diagrams some seconds after the debrief opens. */
function start() {
  drawSelection();
  if (hasStarted || !hasDiagram(0)) return;
  hasStarted = true;
  const hasOwnChoice = past.isOn || location.hash || selected !== null;
  if (!hasOwnChoice) select(0);
}

column.addEventListener('click', ({ target }) => {
  const index = links().findIndex((link) => link.contains(/** @type {Node} */ (target)));
  if (!hasDiagram(index)) return;
  select(index);
  if (!element('diagram').hidden) return;
  document.dispatchEvent(new CustomEvent('pane:open', { detail: { name: 'diagram' } }));
  if (column.hidden) element('diagram').focus();
});

column.addEventListener('keydown', (event) => {
  const index = links().indexOf(/** @type {HTMLButtonElement} */ (event.target));
  if (index < 0 || !(event.key in ARROWS)) return;
  event.preventDefault();
  event.stopPropagation();
  const next = index + ARROWS[event.key];
  if (!hasDiagram(next)) return;
  links()[next].focus();
  select(next);
});

for (const button of stepButtons) {
  button.addEventListener('click', () => select((selected ?? 0) + Number(button.dataset.linkStep)));
}

element('link-present').addEventListener('click', () => {
  showPresent();
  element('diagram').focus(); // the button has gone
});

// Whatever needs the learner's own cluster returns to it.
on('time:moved', (at) => at !== null && showPresent(level()));
on('pane:opened', ({ name }) => LIVE_PANES.includes(name) && showPresent());
on('step:restarted', () => showPresent());
on('diagram:select', () => location.hash && showPresent(level()));
on('levelchange', () => {
  const state = recordedState();
  const drawable = state?.application ? ['application'] : CLUSTER_LEVELS;
  if (state && !drawable.includes(level())) showPresent(level());
});

document.addEventListener('htmx:after:swap', start);
start();
