// @ts-check
// The sequence of a step: the learner acts, watches the diagram, and then reads one explanation (decision 114).
// held-responses.js decides for how long the lesson pane waits. A pressed control also delays it (presses.js).
import { on } from '../dom.js';
import { presented } from '../presentation.js';
import { isPressedIn } from '../presses.js';
import { hurryViews, oldestRequest } from '../requested-views.js';
import { past, play, room } from '../stage-page.js';
import { Explanation } from './explanation.js';
import { HeldResponses, newsOf } from './held-responses.js';
import { outdatedCalls } from './outdated-calls.js';
import { replay } from './replay.js';
import { StepChanges } from './step-changes.js';

/** @import {Position, Progress} from './held-responses.js' */

const CHECK_EVERY = 50; // milliseconds, while a response is held
const SAME_COMMAND = 3000; // milliseconds after a pass in which a write is taken as part of the command that caused it
const PASS = 'pass';
const VERDICT = 'verdict';

const page = document.body;
const column = /** @type {HTMLElement} */ (document.getElementById('lab'));

/** @type {HeldResponses<any>} The request contexts of htmx. */
const held = new HeldResponses();
const released = new WeakSet();
const explanation = new Explanation(onExplanation);
let changes = new StepChanges();
let shown = progressIn(column);
/** @type {import('./replay.js').Period | null} */
let period = null;
let passedAt = -Infinity;
/** @type {number | null} The cluster time at which the server reported the pass. */
let passTime = null;
let timer = 0;

/** @type {(root: ParentNode) => Progress} A drill has no such footer, and so reveals nothing. */
function progressIn(root) {
  const { place = '', standing, kind } = root.querySelector('article')?.dataset ?? {};
  const judged = root.querySelector('#step-footer')?.getAttribute('data-judged');
  if (!judged) return { place, reveals: [], judged: [0, 0] };
  /** @type {(selector: string) => Element[]} */
  const all = (selector) => [...root.querySelectorAll(selector)];
  const ticks = all('.findings > li').flatMap((goal, index) => (goal.matches('.passed') ? `goal ${index}` : []));
  const verdicts = all('.predictions > :is(.passed, .wrong) > dt').map(
    (ask) => `${VERDICT} ${ask.getAttribute('title')}`,
  );
  const isPassed = standing === 'passed' && kind !== 'predict' && kind !== 'explain';
  const reveals = [...ticks, ...verdicts, ...(isPassed ? [PASS] : [])];
  return { place, reveals, judged: /** @type {Position} */ (judged.split('.').map(Number)) };
}

const clusterTime = () => (room.timeline ? room.now() : 0);

function isWatched() {
  const isInSight = !document.hidden && explanation.stage.offsetWidth > 0 && !play.picture.past;
  return isInSight && page.dataset.link === 'live' && !past.isOn;
}

/** @param {string} key */
const isOutcome = (key) => key === PASS || key.startsWith(VERDICT);

function markPhase() {
  const isWatching = held.queue.some(({ progress }) => newsOf(progress, shown).some(isOutcome));
  const phase = explanation.isOpen ? 'reading' : isWatching ? 'watching' : undefined;
  if (phase === page.dataset.sequence) return;
  if (phase) page.dataset.sequence = phase;
  else delete page.dataset.sequence;
  if (phase) silenceToast();
}

/** The sentence returns to the lesson pane, where it can be out of sight. */
function onExplanation() {
  markPhase();
  if (!explanation.isOpen) document.getElementById('step-explanation')?.scrollIntoView({ block: 'nearest' });
}

/** A screen reader still gets the message, and everyone gets an error. */
function silenceToast() {
  document.querySelector('#said[data-tone="ok"]')?.toggleAttribute('data-drawn', true);
}

function releaseIfDue() {
  clearTimeout(timer);
  if (isPressedIn(column)) {
    timer = setTimeout(releaseIfDue, CHECK_EVERY);
    return;
  }
  const now = performance.now();
  const ctx = held.release({ isWatched: isWatched(), drawn: play.drawn, requestedAt: oldestRequest() }, now);
  const target = held.target(now);
  if (target) play.finish(target.position, target.within);
  if (held.queue.length) timer = setTimeout(releaseIfDue, CHECK_EVERY);
  if (!ctx) return;
  released.add(ctx);
  Reflect.get(window, 'htmx').swap(ctx);
}

/** @param {Event} event */
function holdResponse(event) {
  const { ctx, tasks } = /** @type {CustomEvent} */ (event).detail;
  const rendersStep = ctx.target === column && ctx.swap !== 'none' && tasks.length > 0;
  if (!rendersStep || released.has(ctx)) return;
  const next = progressIn(tasks[0].fragment);
  passTime = next.reveals.includes(PASS) ? (passTime ?? clusterTime()) : null;
  const hasVerdict = newsOf(next, shown).some((key) => key.startsWith(VERDICT));
  const onlyGradesAnswer = ctx.sourceElement.matches('.question') && !hasVerdict; // the diagram has nothing to show
  const isRefusal = Boolean(tasks[0].fragment.querySelector('[data-refusal] .problem')); // no later response repeats it
  const situation = {
    next,
    shown,
    isWatched: isWatched() && !onlyGradesAnswer && !isRefusal,
    isAction: ctx.request.method === 'POST',
  };
  const now = performance.now();
  if (!held.hold(ctx, situation, now)) return;
  event.preventDefault();
  if (held.queue.at(-1)?.since === now) hurryViews();
  markPhase();
  clearTimeout(timer);
  timer = setTimeout(releaseIfDue);
}

function explain() {
  passedAt = performance.now();
  outdatedCalls.passStep();
  period = changes.replayUntil(passTime ?? clusterTime());
  page.toggleAttribute('data-can-replay', Boolean(period));
  const sentence = document.getElementById('step-explanation');
  const highlights = column.querySelector('article')?.dataset.highlight?.split(' ') ?? [];
  const patterns = [...highlights, ...presented.focus].filter(Boolean);
  if (sentence && isWatched()) explanation.open(sentence, patterns, changes.subjects);
}

function endSequence() {
  explanation.close();
  page.removeAttribute('data-can-replay');
}

function onSwap() {
  const before = shown;
  shown = progressIn(column);
  if (shown.place !== before.place && shown.reveals.length) play.catchUp();
  if (newsOf(shown, before).includes(PASS)) explain();
  else if (!shown.reveals.includes(PASS)) endSequence();
  markPhase();
}

/** @param {any} ctx The diagram and the goals show the effect of a fault that a step asks for. */
function silenceFault(ctx) {
  const isFault = ctx.request.action === page.dataset.fault;
  const hasGoals = column.querySelector('article:is([data-kind="act"], [data-kind="make"]) .findings');
  if (isFault && hasGoals && isWatched()) silenceToast();
}

/** What failed in an earlier step would contradict this one. */
function forgetFailures() {
  outdatedCalls.openStep(play.director.heard[1]);
  play.forgetRefusal();
}

document.addEventListener('htmx:before:swap', holdResponse);
document.addEventListener('visibilitychange', releaseIfDue);
on('htmx:after:swap', ({ ctx }) => ctx.target === column && onSwap());
on('htmx:finally:request', ({ ctx }) => silenceFault(ctx));
on('feed:batch', (batch) => changes.add(batch, (resource, key) => play.state?.tables[resource]?.has(key)));
on('feed:batch', (batch) => outdatedCalls.add(batch));
document.addEventListener('told', forgetFailures, { once: true }); // the page has its first snapshot
on('deed', () => performance.now() > passedAt + SAME_COMMAND && explanation.close());

// The past is read-only, but that must not stop the lesson.
on('htmx:config:request', ({ ctx }) => ctx.target === column && ctx.request.method === 'POST' && past.live());

for (const type of ['step:changed', 'step:restarted']) {
  on(type, () => {
    changes = new StepChanges();
    passTime = null;
    forgetFailures();
    endSequence();
  });
}

document.addEventListener('click', ({ target }) => {
  if (!(period && target instanceof Element && target.closest('[data-replay-step]'))) return;
  document.dispatchEvent(new CustomEvent('pane:open', { detail: { name: 'diagram' } }));
  replay(period);
});
