// The page of a live demo. The server plays the scenes. This module sends the presenter's actions, and shows the caption that comes back.
// It polls while a scene runs. Otherwise, it requests the caption only when the feed reports a change.
import { announceCaption } from './accessibility/captions.js';
import { isTurnedOff } from './accessibility/shortcuts.js';
import { say, token } from './commands.js';
import { KEYS, presentScene, removeLinks } from './demos/scene.js';
import { tr } from './language.js';
import { setSceneReconciliation } from './reconciliations/scene.js';

const EVERY = 400; // milliseconds between two looks at an act that waits
const LATE = 9000; // and that a caption waits at most for the picture, which takes its time in slow motion
const GLANCE = 2000; // and that a caption shows if the presenter moved on before it appeared
const WRITES = 'input, textarea, select, dialog[open], [contenteditable], [role=slider], [popover], #shell';
const PICTURE = '#stage svg .hit'; // after Tab, the arrow keys move between these

const box = document.getElementById('caption');
const list = document.getElementById('scenes');
const pausing = list.querySelector('input');
let opened = ''; // the panel that the script opened
let arranged = {}; // the data of the caption whose level and layout were applied; the presenter may change them afterward
let loadedScene = ''; // the scene whose page the Browser pane has loaded
let isAsking = false;
let queued = ''; // what the presenter asked for while a request or the scene was still running
let target = ''; // the scene of a jump
let isStale = false; // whether the feed has reported a change since the last request began
let hasTabbed = false; // since the last click
let timer = 0;
let seen = 0; // the newest entry of the journal that the picture has told
let tell = null; // who waits for it

const isWaiting = () => box.querySelector('.told').hasAttribute('data-waits');
const isScriptedPanel = () => decodeURIComponent(location.hash.slice(1)) === opened;

/** A caption points at its subjects with the spotlight, so it needs no links to them. */
const unlink = (root) => root.querySelectorAll('[data-points]').forEach((link) => link.removeAttribute('href'));

/** A press that comes too early takes effect as soon as it can. */
function press(action) {
  if (!isAsking && !(action === 'on' && isWaiting())) {
    queued = '';
    ask(action);
    return;
  }
  queued = action;
  if (action === 'on' && isWaiting()) say(tr('The next scene starts when this one has finished.'));
  tell?.();
}

/** Do something, or only look (`follow`); the answer is the caption as it is then. */
async function ask(action) {
  const caption = box.querySelector('.say').textContent;
  clearTimeout(timer);
  timer = 0;
  isAsking = true;
  isStale = false;
  box.setAttribute('aria-busy', 'true');
  const body = new URLSearchParams({ act: action === 'jump' ? target : box.querySelector('[data-act]').dataset.act });
  try {
    const answer = await fetch(new URL(action, new URL(box.dataset.do, location)), { method: 'POST', body, headers: { 'X-CSRFToken': token() } });
    if (answer.ok) await show(await answer.text());
    else say(tr('Nothing was changed. Reload this page and try again.'), 'bad');
  } catch {
    say(tr('The server is not responding.'), 'bad');
  }
  box.removeAttribute('aria-busy');
  isAsking = false;
  goOn(box.querySelector('.say').textContent !== caption);
}

/** What is the same stays as it is: a caption that is being read must not jump. Nobody reads of what the picture has yet to tell. */
async function show(text) {
  const fresh = document.createElement('template');
  fresh.innerHTML = text;
  unlink(fresh.content);
  if (fresh.innerHTML === box.innerHTML) return;
  const { end, clockState } = fresh.content.querySelector('.told').dataset;
  const isShown = fresh.content.querySelector('.say').textContent === box.querySelector('.say').textContent;
  const isDue = () => isShown || queued || seen >= Number(end);
  document.dispatchEvent(new CustomEvent('scene:held', { detail: clockState === 'held' }));
  if (!isDue()) await new Promise((resolve) => { tell = () => isDue() && resolve(); setTimeout(resolve, LATE); });
  if (!isDue()) document.dispatchEvent(new CustomEvent('scene:late'));
  const textOf = (root) => root.textContent.trim();
  if (textOf(fresh.content) === textOf(box)) Object.assign(box.querySelector('.told').dataset, fresh.content.querySelector('.told').dataset); // keeps the focus
  else box.replaceChildren(fresh.content);
}

document.addEventListener('told', ({ detail }) => {
  seen = detail;
  tell?.();
});

/** Close what the presenter has opened. */
function resetPanes(layout, browse) {
  document.dispatchEvent(new CustomEvent('pane:layout', { detail: { layout: layout || 'diagram', browse, waits: true } }));
  if (arranged.act && !isScriptedPanel()) location.hash = opened = '';
}

/** Load a scene's page once, from the same Pod in every run. `scene` is empty until the scene has ended. */
function loadScenePage(scene, address) {
  const detail = { name: 'browser', passive: true, address, seed: scene };
  if (scene && scene !== loadedScene && address) document.dispatchEvent(new CustomEvent('pane:open', { detail }));
  loadedScene = scene;
}

/** Arrange the page for the caption, and schedule the next request. */
function goOn(isNewCaption = false) {
  const told = box.querySelector('.told');
  const { act, level, layout, opens, waits, detour, pauses, reconciliation, browse } = told.dataset;
  announceCaption();
  setSceneReconciliation(JSON.parse(reconciliation || 'null'));
  presentScene(told, act !== arranged.act || level !== arranged.level || detour !== arranged.detour);
  if (act !== arranged.act || (arranged.detour && !detour)) resetPanes(layout, browse);
  loadScenePage(waits === undefined && !detour ? act : '', browse);
  const isNewFailure = told.dataset.failed && !arranged.failed;
  arranged = { ...told.dataset };
  for (const button of list.querySelectorAll('button')) button.ariaCurrent = String(button.value === act);
  if (pausing && !queued) pausing.checked = Boolean(pauses);
  if (queued === 'on' && isNewFailure) queued = ''; // the presenter must see that an action failed
  if (opens !== opened && waits === undefined) {
    if (opens || isScriptedPanel()) location.hash = opens;
    opened = opens;
  }
  if (queued && !(queued === 'on' && isWaiting())) timer = setTimeout(() => press(queued), queued === 'on' && isNewCaption ? GLANCE : 0);
  else if (isStale || told.dataset.busy || told.dataset.clockState === 'holding') followSoon();
}

function followSoon() {
  isStale = true;
  if (!isAsking) timer ||= setTimeout(() => ask('follow'), EVERY);
}

document.addEventListener('terminal:line', () => press('leave')); // `curl` and `exec` write no object, but need the clock
for (const type of ['deed', 'feed:notice']) document.addEventListener(type, followSoon);
document.addEventListener('feed:batch', ({ detail }) => (detail.objects?.length || detail.status) && followSoon());

/** Whether the focused element needs a key. The keys of a remote also work in the terminal and in the diagram. */
function isKeyTaken({ key, target: element, shiftKey }) {
  if (key.startsWith('Page') && element.closest(`#shell, ${PICTURE}`)) return shiftKey; // scrolls the terminal
  return element.closest(WRITES) || (key === ' ' ? element.closest('button, a, summary') : hasTabbed && element.closest(PICTURE));
}

document.addEventListener('pointerdown', () => (hasTabbed = false), true);

/** Before anybody else hears of the key. */
document.addEventListener('keydown', (event) => {
  hasTabbed ||= event.key === 'Tab';
  const action = KEYS[event.key];
  if (!action || event.ctrlKey || event.metaKey || event.altKey || isTurnedOff(event.key) || isKeyTaken(event)) return;
  event.preventDefault();
  event.stopPropagation();
  if (!event.repeat) press(action);
}, true);

box.addEventListener('click', (event) => {
  const turn = event.target.closest('[data-turn]')?.dataset.turn;
  const isAccidental = turn === 'skip' && event.detail > 1; // Skip takes the place of Next during a double click
  if (turn && !isAccidental) press(turn === 'skip' ? 'finish' : turn);
});

list.querySelector('ol').addEventListener('click', (event) => {
  target = event.target.closest('button')?.value;
  if (target) press('jump');
});
pausing?.addEventListener('change', () => press(pausing.checked ? 'pause-scenes' : 'keep-running'));

const inspector = document.getElementById('inspector');

function simplifyPanel() {
  if (inspector.toggleAttribute('data-scripted', inspector.dataset.here === opened)) removeLinks(inspector);
}
new MutationObserver(simplifyPanel).observe(inspector, { attributeFilter: ['data-here'], childList: true, subtree: true });

unlink(box);
goOn();
