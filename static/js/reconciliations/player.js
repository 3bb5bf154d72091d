// @ts-check
// Shows one reconciliation at a time: the one that a step has just run, or one in the trace of a past write.
//
// A step is drawn on the live cluster. A trace brings a snapshot for each reconciliation, and the cluster is not affected.
// Any element with `data-follow` starts a trace.
/** @import {State} from '../layout/types.js' */
/** @import {Query, Reconciliation} from './types.js' */
import { asked, keepAsked } from '../address.js';
import { say } from '../commands.js';
import { on } from '../dom.js';
import { CLOCK, WRITE } from '../events.gen.js';
import { press } from '../guide.js';
import { timeText } from '../history/markup.js';
import { tr } from '../language.js';
import { level, ownView } from '../level.js';
import { subjectsOfStep } from '../lines.js';
import { fromSnapshot } from '../model/state.js';
import { openControlParts, openDetail } from '../parts/open.js';
import { dim, light } from '../spotlight.js';
import { Caption } from './caption.js';
import { Offer } from './offer.js';
import { loadReconciliation } from './source.js';

const SPOTLIGHT = 'guide'; // the style of a playback, which dims the rest
const KEYS = /** @type {Record<string, string>} */ ({ ArrowLeft: 'back', ArrowRight: 'next' });
const MARKER = 18; // pixels of the triangle before a row of the Follow panel
const USES_ARROWS = 'input, textarea, select, [contenteditable], dialog[open], [role=slider], [role=separator], .hit';

const isScripted = () => document.body.matches('.desk, .showing');

/** Whether the user looks at something that a step should not replace. A lab or demo without a level is at Internals. */
function hasChosenView() {
  const hasOpenParts = Boolean(openDetail()) || openControlParts().length > 0;
  return hasOpenParts || Boolean(ownView()) || (level() === 'internals' && !isScripted());
}

/** @param {any} entry A workload in a Pod is a client too, but not a user. */
const isUsersWrite = (entry) => entry.k === WRITE && !entry.actor.startsWith('system:');

/** A low pane scrolls, and a node can be out of sight. */
function revealActor() {
  const drawing = document.getElementById('drawing');
  if (!drawing?.hasAttribute('data-overflows')) return;
  drawing.scrollTop = 0;
  document.querySelector('.actor-ring')?.scrollIntoView({ block: 'nearest' });
}

export class Player {
  /** @type {'step' | 'follow' | null} */ mode = null;
  /** @type {Reconciliation | null} */ shown = null;
  /** @type {State | null} */ past = null; // the cluster at the reconciliation that a trace shows
  /** @type {string[]} */ subjects = []; // what the spotlight shows if the reconciliation is not drawn
  isDrawn = false;
  /** @type {string | null} */ shownTime = null;
  requests = 0;
  index = 0; // the place in the trace that was requested last

  /**
   * @param {{ state: State | null, picture: any, guide: any, redraw: () => void }} play
   * @param {() => string | null} time The past time that the page shows, or null.
   */
  constructor(play, time) {
    this.play = play;
    this.time = time;
    this.caption = new Caption(/** @type {HTMLElement} */ (document.getElementById('reconciliation')));
    this.offer = new Offer(document.getElementById('follow-offer'));
    on('feed:batch', (batch) => this.hear(batch));
    on('feed:snapshot', () => this.restart());
    on('reconciliation:follow', (follow) => this.follow({ follow }));
    on('step:changed', () => this.close());
    on('pane:layout', () => this.close()); // a demo's next scene
    on('time:moved', () => this.leaveTime());
    for (const type of ['levelchange', 'partschange']) on(type, () => this.mode && this.draw(false));
    new ResizeObserver(() => this.followWidth()).observe(play.picture.room);
    document.addEventListener('click', (event) => this.click(event));
    document.addEventListener('keydown', (event) => this.pressKey(event));
  }

  get isOpen() {
    return this.mode !== null;
  }

  /** A link can name a write to follow. A later snapshot can be that of another state, after a reset. */
  restart() {
    const linked = asked('follow');
    keepAsked('follow', null);
    this.close();
    if (linked) this.follow({ follow: linked });
  }

  followWidth() {
    const { played, fitsReconciliation } = this.play.picture;
    if (this.isDrawn && this.shown && Boolean(played) !== fitsReconciliation) this.draw(true);
  }

  /** What is shown belongs to the time that the page showed then. */
  leaveTime() {
    if (this.time() !== this.shownTime) this.close();
  }

  /** @param {{ journal?: any[], status?: any }} batch */
  hear({ journal = [], status }) {
    if (this.time() !== null || document.body.hasAttribute('data-beside')) return;
    const clock = journal.findLast(({ k }) => k === CLOCK);
    const write = journal.findLast(isUsersWrite);
    const isPaused = clock?.paused ?? status?.clock?.paused ?? this.play.state?.paused;
    if (this.mode === 'step' && !isPaused) this.close();
    if (clock?.stepped) return void this.showStep(clock);
    if (!write || this.play.state?.isDrill) return;
    if (isPaused && this.showsWrites) this.showWrite(write);
    else this.offer.show(write);
  }

  /** Opening moves the cards, so a write from a button on one of them gets only an offer. */
  get showsWrites() {
    if (this.isOpen) return this.mode === 'step';
    if (this.play.state?.manualRoles?.length) return false; // it would replace the card of the role
    return !isScripted() && !hasChosenView() && !document.querySelector('#picture .hit:hover');
  }

  /** @param {any} step The journal's entry. Its sentence stands in for a description that a drill hides. */
  async showStep(step) {
    const isHidden = this.play.state?.isDrill || !step.target;
    const shown = await this.load(isHidden ? null : { step: step.s });
    if (shown === undefined) return;
    this.subjects = subjectsOfStep(step);
    this.show('step', 'error' in shown ? null : shown, step.then, step.say);
  }

  /** @param {{ s: number }} write While the clock is paused, a user's write is the first step. */
  async showWrite(write) {
    const shown = await this.load({ follow: write.s });
    if (shown === undefined || 'error' in shown) return;
    this.subjects = shown.written;
    this.show('step', shown, tr('The clock is paused. Select Step to see which component reacts.'));
  }

  /** @type {(query: Query, takesFocus?: boolean) => Promise<void>} */
  async follow(query, takesFocus = true) {
    const at = this.time();
    const shown = await this.load({ ...query, snapshot: 'yes', ...(at === null ? {} : { at }) });
    if (shown === undefined) return;
    if ('error' in shown) return say(shown.error, 'bad');
    const { index = 0, count = 1 } = shown;
    const place = tr('Replay {number} of {count}, at {time}', {
      number: index + 1,
      count,
      time: timeText(shown.at ?? 0, 1),
    });
    const isAtEnd = (query.index ?? 0) > index;
    this.index = index;
    this.subjects = [...shown.actors, ...shown.written];
    if (takesFocus) {
      this.isDrawn = true;
      document.dispatchEvent(new CustomEvent('pane:open', { detail: { name: 'diagram' } }));
    }
    this.show('follow', shown, isAtEnd ? `${place} · ${tr('Nothing more has followed from this write.')}` : place);
    if (takesFocus) this.caption.find('[data-action="next"]').focus();
  }

  /**
   * Returns undefined if a later request, or closing, has replaced this one.
   * @param {Query | null} query
   */
  async load(query) {
    const number = (this.requests += 1);
    const shown = query ? await loadReconciliation(query) : { error: '' };
    return number === this.requests ? shown : undefined;
  }

  /** @type {(mode: 'step' | 'follow', shown: Reconciliation | null, note: string, sentence?: string) => void} */
  show(mode, shown, note, sentence = '') {
    const isDrawn = this.isDrawn || (!this.isOpen && !hasChosenView());
    this.mode = mode;
    this.shown = shown;
    this.shownTime = this.time();
    this.past = shown?.snapshot ? fromSnapshot(shown.snapshot, performance.now()) : null;
    this.offer.hide();
    if (this.play.guide.isOpen) this.play.guide.end();
    this.caption.show({ mode, title: shown?.title ?? sentence, note, shown });
    this.markRows();
    this.draw(isDrawn);
  }

  /** @param {boolean} isDrawn Whether the reconciliation replaces the current view. */
  draw(isDrawn) {
    this.isDrawn = isDrawn;
    const { picture } = this.play;
    const isReplaced = isDrawn && this.shown !== null && picture.fitsReconciliation;
    picture.showReconciliation(isReplaced ? this.shown : null, isReplaced ? this.past : null);
    this.caption.find('[data-action="draw"]').hidden = isReplaced || !this.shown || !picture.fitsReconciliation;
    if (this.isOpen && !isReplaced) light(this.subjects, SPOTLIGHT);
    else dim(SPOTLIGHT);
    this.play.redraw();
    if (isReplaced) document.addEventListener('diagram:drawn', revealActor, { once: true });
  }

  /** Marks the rows of the Follow panel that belong to the reconciliation. */
  markRows() {
    const rows = [...document.querySelectorAll('#inspector [data-span]')];
    const current = rows.filter((row) => this.shown?.spans?.includes(row.getAttribute('data-span') ?? ''));
    for (const row of rows) row.ariaCurrent = current.includes(row) ? 'step' : null;
    current[0]?.scrollIntoView({ block: 'nearest' });
  }

  close() {
    this.requests += 1;
    if (!this.isOpen) return;
    Object.assign(this, { mode: null, shown: null, past: null });
    this.caption.hide();
    this.markRows();
    this.draw(false);
  }

  /** @param {string} action */
  act(action) {
    const index = this.index + (action === 'next' ? 1 : -1);
    if (action === 'close') this.close();
    else if (action === 'step' || action === 'resume') press(action);
    else if (action === 'draw') this.drawOnRequest();
    else if (index >= 0) {
      this.index = index;
      this.follow({ follow: this.shown?.write, index }, false);
    }
  }

  /** The button that asks for it disappears, so the main one gets the focus. */
  drawOnRequest() {
    this.draw(true);
    this.caption.find(`[data-action="${this.mode === 'step' ? 'step' : 'next'}"]`).focus();
  }

  /** @param {MouseEvent} event */
  click(event) {
    if (!(event.target instanceof Element)) return;
    const action = event.target.closest('#reconciliation [data-action]')?.getAttribute('data-action');
    if (action) return this.act(action);
    if (event.target.closest('[data-play], [data-play-all]')) return this.close(); // the guide plays something else
    const source = event.target.closest('[data-follow]');
    if (!(source instanceof HTMLElement)) return;
    const { follow, span } = source.dataset;
    const isRow = source.matches('summary');
    if (isRow && (source.ariaCurrent || isOnMarker(event, source))) return; // this click folds the row
    event.preventDefault();
    this.isDrawn = true;
    this.follow({ follow, ...(span ? { span } : {}) }, !isRow);
  }

  /** @param {KeyboardEvent} event */
  pressKey(event) {
    const isTaken = event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey;
    const turnsScenes = document.body.matches('.showing');
    if (this.mode !== 'follow' || !KEYS[event.key] || isTaken || turnsScenes) return;
    if (event.target instanceof Element && event.target.closest(USES_ARROWS)) return;
    event.preventDefault();
    this.act(KEYS[event.key]);
  }
}

/** @type {(event: MouseEvent, row: HTMLElement) => boolean} */
const isOnMarker = (event, row) => event.detail > 0 && event.clientX - row.getBoundingClientRect().left < MARKER;
