// A stage script on the live stage: one key, or a presenter's remote, goes on and back. The server does what an act says and knows how
// far it is; here its caption is shown, what it speaks of is lit, and while an act waits for something it is asked again.
import { say, token } from './commands.js';
import { KEYS, presentScene, removeLinks } from './demos/scene.js';
import { tr } from './language.js';

const EVERY = 400; // milliseconds between two looks at an act that waits
const LATE = 9000; // and that a caption waits at most for the picture, which takes its time in slow motion
const GLANCE = 2000; // and that a caption shows if the presenter moved on before it appeared
const WRITES = 'input, textarea, select, dialog[open], [contenteditable], [role=slider], #shell';
const PICTURE = '#stage svg .hit'; // there arrows lead from thing to thing

const box = document.getElementById('caption');
let opened = ''; // the panel that the script opened
let arranged = ''; // the scene whose level and layout were applied; the presenter may change them afterward
let isAsking = false;
let queued = ''; // what the presenter asked for while a request or the scene was still running
let timer = 0;
let seen = 0; // the newest entry of the journal that the picture has told
let tell = null; // who waits for it

const isWaiting = () => box.querySelector('.told').hasAttribute('data-waits');

/** A caption points at its subjects with the spotlight, so it needs no links to them. */
const unlink = (root) => root.querySelectorAll('[data-points]').forEach((link) => link.removeAttribute('href'));

/** A press that comes too early takes effect as soon as it can. Only *Skip* leaves out the rest of a scene's actions. */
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
async function ask(deed) {
  const caption = box.querySelector('.say').textContent;
  clearTimeout(timer);
  isAsking = true;
  box.setAttribute('aria-busy', 'true');
  const body = new URLSearchParams({ act: box.querySelector('[data-act]').dataset.act });
  try {
    const answer = await fetch(new URL(deed, new URL(box.dataset.do, location)), { method: 'POST', body, headers: { 'X-CSRFToken': token() } });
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

/** The picture follows the caption; what waits is looked at again. */
function goOn(isNewCaption = false) {
  const told = box.querySelector('.told');
  const { act, layout, opens, waits, clockState } = told.dataset;
  presentScene(told, act !== arranged);
  if (layout && act !== arranged) document.dispatchEvent(new CustomEvent('pane:layout', { detail: { layout } }));
  arranged = act;
  if (queued === 'on' && told.querySelector('[role=alert]')) queued = ''; // the presenter must see that an action failed
  if (opens !== opened && waits === undefined) {
    opened = opens;
    location.hash = opens;
  }
  if (queued && !(queued === 'on' && isWaiting())) timer = setTimeout(() => press(queued), queued === 'on' && isNewCaption ? GLANCE : 0);
  else if (isWaiting() || clockState === 'holding') timer = setTimeout(() => ask('follow'), EVERY);
}

/** Before anybody else hears of the key. */
document.addEventListener('keydown', (event) => {
  const deed = KEYS[event.key];
  if (!deed || event.ctrlKey || event.metaKey || event.altKey || event.target.closest(WRITES)) return;
  if (event.key === ' ' ? event.target.closest('button, a, summary') : event.target.closest(PICTURE)) return;
  event.preventDefault();
  event.stopPropagation();
  if (!event.repeat) press(deed);
}, true);

box.addEventListener('click', (event) => {
  const turn = event.target.closest('[data-turn]')?.dataset.turn;
  const isAccidental = turn === 'skip' && event.detail > 1; // Skip takes the place of Next during a double click
  if (turn && !isAccidental) press(turn);
});

const inspector = document.getElementById('inspector');

function simplifyPanel() {
  if (inspector.toggleAttribute('data-scripted', inspector.dataset.here === opened)) removeLinks(inspector);
}
new MutationObserver(simplifyPanel).observe(inspector, { attributeFilter: ['data-here'], childList: true, subtree: true });

unlink(box);
goOn();
