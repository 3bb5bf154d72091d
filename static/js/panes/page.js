// Applies the layout to the page and remembers it.
//
// Other scripts send `pane:open` and `pane:close` to the document, with the detail {name}, and get `pane:opened` and `pane:closed` with
// the same detail. `passive` in it means that the user did not ask for the pane, which must then not take the focus. `temporary` opens
// a pane only until a `pane:close` that is also temporary. `pane:layout` with {layout} arranges the panes as a lab step does.
// The browser also takes an `address`, or the `subject` of a panel, to load.
import { keep, kept } from '../memory.js';
import { aimsAtDiagram, isPointerOnDiagram } from '../pointer.js';
import { DrawingHold } from './hold.js';
import { arrange, gridOf, lessonWidths } from './layout.js';
import { showsQuestion } from './question.js';
import { Separator, STEP } from './separator.js';
import { closed, opened, openedBehind, PANES, panesOfStep, parseOpen, parseSizes, released, resized } from './state.js';

const IDS = { lesson: 'lab', chart: 'chart', diagram: 'diagram', inspector: 'side', terminal: 'shell', editor: 'editor', browser: 'browser' };
const SIZES_KEY = 'cluster-viz.panes.sizes';

const page = document.body;
const grid = document.getElementById('panes');
const element = (name) => document.getElementById(IDS[name]);
const available = PANES.filter(element);
const narrow = matchMedia('(max-width: 899px)'); // as in panes.css
const isFramed = page.matches('[data-beside], .embedded');
const isRemembered = !isFramed && !page.matches('.showing, .challenge');
const openKey = `cluster-viz.panes.${element('lesson') ? 'lab' : 'dashboard'}`;
const isDashboard = isRemembered && !element('lesson') && !page.matches('.recording');
const defaults = element('lesson') ? ['diagram', 'lesson'] : ['inspector', 'diagram'];
const scale = () => Number(getComputedStyle(page).getPropertyValue('--grow')) || 1;
const isEditingFile = () => document.getElementById('file-editor')?.hidden === false; // a command in the terminal waits for it
const send = (type, detail) => document.dispatchEvent(new CustomEvent(type, { detail }));

const stored = parseOpen(isRemembered ? kept(openKey) : null, available);
const storedSizes = parseSizes(isFramed ? null : kept(SIZES_KEY));
let state = { open: stored.open.length ? stored.open : defaults, temporary: [], sizes: storedSizes };
if (state.open.includes(defaults.at(-1))) state = opened(state, defaults.at(-1)); // a phone starts on this tab
if (isDashboard && document.getElementById('tries')) state = openedBehind(state, 'inspector');
let step = { id: stored.step }; // the lab step whose layout was applied last
let visible = {};
let isBrowserScripted = false; // a step or a scene has opened it, so the next one without a page closes it
let isMaximized = false; // the terminal fills the window, except for the task and the file that it edits
let inspectorPlace = {}; // {sparesDiagram, inspectorSide}: chosen when the inspector appears, and kept until it goes
let questionWidth = 0; // chosen when a step opens, and kept until the window changes
let wasTabs = narrow.matches;
const separators = new Map(); // by key
const hold = new DrawingHold(element('diagram'));

const isWithTerminal = (name) => name === 'terminal' || name === 'lesson' || (name === 'editor' && isEditingFile());

/** The open panes. In a frame and in presentation mode, the inspector takes space only for a panel, not for the event log. */
function wanted() {
  if (isMaximized) return state.open.filter(isWithTerminal);
  const hidesLog = (isFramed || page.dataset.big === 'true') && !element('inspector').dataset.open;
  const open = state.open.filter((name) => !(hidesLog && name === 'inspector'));
  return open.length ? open : ['diagram'];
}

/** Arrange the panes so that the inspector comes and goes without moving the drawing, if the user aims at it. */
function arrangeSteadily(space) {
  const arranged = (place) => arrange({ open: wanted(), sizes: state.sizes }, { ...space, ...place });
  const layout = arranged(inspectorPlace);
  const { inspector } = layout.boxes;
  if (!inspector) inspectorPlace = {};
  const comesOrGoes = Boolean(inspector) !== Boolean(visible.inspector);
  const hasTabsBeforeOrAfter = wasTabs || space.isTabs; // a window that leaves the tabs rearranges everything
  wasTabs = space.isTabs;
  if (!comesOrGoes || !visible.diagram || hasTabsBeforeOrAfter || !aimsAtDiagram()) return layout;
  if (inspector) {
    const inspectorSide = isPointerOnDiagram() && hold.sideFor((inspector.right - inspector.left) * scale());
    inspectorPlace = { sparesDiagram: true, inspectorSide };
  }
  hold.begin();
  return arranged(inspectorPlace);
}

function render() {
  const [width, height] = [grid.clientWidth / scale(), grid.clientHeight / scale()];
  if (!width || !height) return;
  const favorsTerminal = step.layout === 'ticket' || (step.layout === 'terminal' && !step.needsHeight);
  const keepsDiagram = available.includes('lesson') || page.dataset.level === 'application';
  const layout = arrangeSteadily({ width, height, isTabs: narrow.matches, favorsTerminal, favorsLesson: step.layout === 'debrief', favorsEditor: step.favorsEditor, keepsDiagram, questionWidth });
  const { template, areaOf } = gridOf(Object.values(layout.boxes));
  visible = layout.boxes;
  grid.style.gridTemplate = template;
  page.toggleAttribute('data-hides-diagram', !visible.diagram);
  grid.dataset.arranged = 'true';
  grid.querySelector('[data-pane-maximize]')?.setAttribute('aria-pressed', String(isMaximized));
  grid.toggleAttribute('data-hides-timeline', layout.hidesTimeline);
  grid.toggleAttribute('data-hides-plots', layout.hidesPlots);
  for (const name of available) {
    element(name).hidden = !visible[name];
    if (visible[name]) element(name).style.gridArea = areaOf(visible[name]);
  }
  for (const { key, pane } of layout.separators) if (!separators.has(key)) separators.set(key, separatorFor(key, pane));
  for (const [key, separator] of separators) {
    const placement = layout.separators.find((each) => each.key === key) ?? null;
    separator.place(placement, placement && areaOf(placement.box));
  }
  for (const button of document.querySelectorAll('[data-pane-toggle], [data-pane-open]')) {
    button.setAttribute('aria-pressed', String((button.dataset.paneToggle ?? button.dataset.paneOpen) in visible));
    button.toggleAttribute('data-is-open', state.open.includes(button.dataset.paneOpen));
  }
  // The bar would disappear with its last button, and widen the diagram.
  document.querySelector('#pane-bar [data-pane-open="inspector"]')?.toggleAttribute('data-stays', Boolean(inspectorPlace.sparesDiagram && element('inspector').dataset.open));
  hold.apply();
}

/** Widen the lesson just enough for its question. A width that the user has dragged still comes first. */
function fitQuestion() {
  for (questionWidth of lessonWidths(grid.clientWidth / scale())) {
    render();
    if (!visible.lesson || showsQuestion(element('lesson'), 'bottom')) return;
  }
  if (showsQuestion(element('lesson'), 'top')) return;
  questionWidth = 0; // you scroll to it in any case, so the diagram keeps its room
  render();
}

function separatorFor(key, pane) {
  return new Separator(element(pane), {
    scale,
    resize: (size) => update(resized(state, key, size)),
    reset: () => update(resized(state, key)),
    collapse: () => collapse(pane),
  });
}

function update(next) {
  if (!isFramed && next.sizes !== state.sizes) keep(SIZES_KEY, JSON.stringify(next.sizes));
  state = next;
  if (isRemembered) {
    const lasting = state.open.filter((name) => !state.temporary.includes(name) && !(name === 'editor' && isEditingFile()));
    keep(openKey, JSON.stringify({ open: lasting, step: step.id }));
  }
  render();
}

function open(detail) {
  if (!available.includes(detail.name)) return;
  isMaximized &&= isWithTerminal(detail.name);
  update(opened(state, detail.name, detail.temporary));
  send('pane:opened', detail);
}

function close(detail) {
  if (!state.open.includes(detail.name)) return;
  isMaximized &&= detail.name !== 'terminal';
  update(detail.temporary ? released(state, detail.name) : closed(state, detail.name));
  if (!state.open.includes(detail.name)) send('pane:closed', detail);
}

/** Close a pane and put the focus on the button that opens it again. */
function collapse(name) {
  close({ name });
  [...document.querySelectorAll(`[data-pane-open="${name}"], [data-pane-toggle="${name}"]`), document.querySelector('#menu > summary')].find((button) => button.checkVisibility())?.focus();
}

export const togglePane = (name) => (name in visible ? close({ name }) : open({ name }));

/** Enlarge the inspector by `steps` key presses, or shrink it. */
export function resizeInspector(steps) {
  const separator = [...separators.values()].find(({ placement }) => placement?.pane === 'inspector');
  separator?.resize(separator.placement.size + steps * STEP);
}

function applyLayout(content) {
  const panes = panesOfStep(content);
  if (content.browse) open({ name: 'browser', passive: true, address: content.waits ? '' : content.browse });
  else if (isBrowserScripted) close({ name: 'browser', passive: true });
  isBrowserScripted = Boolean(content.browse);
  for (const name of panes.open) open({ name, passive: true });
  if (!panes.open.includes('chart')) close({ name: 'chart', passive: true });
  for (const name of panes.close) if (!isEditingFile() || name === 'diagram') close({ name, passive: true });
  open({ name: 'lesson', passive: true });
}

/** Arrange the panes for a lab step: {id, layout, browse, hasProgram, hasManifest, hasCommand, needsHeight, favorsEditor}. The learner's changes last until another step comes. */
export function showStep(next) {
  const isNew = next.id !== step.id;
  step = next;
  page.dataset.layout = step.layout;
  if (isNew) applyLayout(step);
  fitQuestion();
}

function reset() {
  for (const name of state.open.filter((each) => !defaults.includes(each))) close({ name });
  update({ open: defaults, temporary: [], sizes: {} });
  if (element('lesson')) applyLayout(step);
}

/** The button that was pressed disappears with the pane's return, so the focus moves into the pane. */
function expand(name) {
  open({ name });
  if (!narrow.matches && !element(name).contains(document.activeElement)) element(name).focus({ preventScroll: true });
}

function toggleMaximized() {
  isMaximized = !isMaximized;
  open({ name: 'terminal' });
}

const browseTo = (subject) => open({ name: 'browser', subject });

const CLICKS = { browseSubject: browseTo, paneMaximize: toggleMaximized, paneToggle: togglePane, paneOpen: expand, paneCollapse: collapse, paneReset: reset };

document.addEventListener('click', (event) => {
  const button = event.target.closest('[data-pane-toggle], [data-pane-open], [data-pane-collapse], [data-pane-reset], [data-pane-maximize], [data-browse-subject]');
  for (const [attribute, name] of Object.entries(button?.dataset ?? {})) CLICKS[attribute]?.(name);
});
document.addEventListener('pane:open', ({ detail }) => open(detail));
document.addEventListener('pane:close', ({ detail }) => close(detail));
document.addEventListener('pane:layout', ({ detail }) => applyLayout(detail));
// By then, the scripts of the panes listen.
addEventListener('DOMContentLoaded', () => state.open.forEach((name) => send('pane:opened', { name, passive: true })));

for (const name of available) element(name).tabIndex = -1;
for (const button of document.querySelectorAll('#pane-bar [data-pane-open], #menu [data-pane-toggle]')) {
  if (!available.includes(button.dataset.paneOpen ?? button.dataset.paneToggle)) button.remove();
}
new ResizeObserver(render).observe(grid);
if (element('lesson')) {
  new ResizeObserver(fitQuestion).observe(page);
  document.fonts.ready.then(fitQuestion);
}
new MutationObserver(() => {
  if (['gone', 'shut'].includes(page.dataset.link)) open({ name: 'diagram', passive: true }); // it says what happened
  render();
}).observe(page, { attributeFilter: ['data-big', 'data-link', 'data-level'] });
if (element('editor')) new MutationObserver(render).observe(document.getElementById('file-editor'), { attributeFilter: ['hidden'] });
new MutationObserver(render).observe(element('inspector'), { attributeFilter: ['data-open'] });
render();
