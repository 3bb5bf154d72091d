// The guide: leads through what can be played, one thing at a time: the diagram shows it, the words stand large below it, and the
// panel marks its row. Arrow keys go on and back. It has the pace of the cluster's clock (see director.js).
import { dim, light } from './spotlight.js';
import { parse, seen, still } from './tour.js';

const WHO = 'guide';

export class Guide {
  /** `redraw` asks for frames. */
  constructor(root, redraw) {
    this.panel = root.getElementById('inspector');
    this.box = root.getElementById('guide');
    this.redraw = redraw;
    this.still = matchMedia('(prefers-reduced-motion: reduce)');
    this.stop = null; // what is played
    this.row = null; // and where it stands
    this.plays = false; // whether it goes on by itself
    this.isPaused = false; // whether the cluster's clock is
    root.addEventListener('click', (event) => this.click(event));
    root.addEventListener('keydown', (event) => this.press(event));
  }

  get isOpen() {
    return !this.box.hidden;
  }

  /** Whether the next frame looks different. */
  get isBusy() {
    return this.stop !== null && !this.isOver && !(this.isPaused && this.plays);
  }

  /** The rows that are seen, in their order: what is folded is not played. */
  get rows() {
    return [...this.panel.querySelectorAll('[data-play]')].filter((row) => row.checkVisibility());
  }

  show(row, plays = false) {
    this.row?.removeAttribute('aria-current');
    row.setAttribute('aria-current', 'step');
    row.scrollIntoView({ block: 'nearest' });
    Object.assign(this, { row, plays, stop: parse(row.dataset.play), ms: 0, wall: null, act: undefined, isOver: false });
    this.say(this.stop.say, '');
    this.redraw();
  }

  /** `say` is large; `more` says how it went. */
  say(say, more) {
    const [large, small] = this.box.querySelectorAll('p');
    large.textContent = say;
    small.textContent = more;
    this.box.hidden = false;
    this.box.dataset.plays = String(this.plays);
  }

  /** To the next or the one before; answers whether there is one. */
  go(by, plays = false) {
    const { rows } = this;
    const next = rows[rows.indexOf(this.row) + by];
    if (next) this.show(next, plays);
    return Boolean(next);
  }

  leave() {
    this.row?.removeAttribute('aria-current');
    Object.assign(this, { row: null, stop: null, plays: false });
  }

  end() {
    this.leave();
    this.box.hidden = true;
    dim(WHO);
    this.redraw();
  }

  /** The dots to be seen at the `wall` clock; null when it leads nowhere, and the cluster's own fly. `paceOf(byHand)`: see director. */
  frame(wall, paceOf) {
    if (!this.stop) return null;
    if (!this.row.isConnected) {
      this.end(); // another panel was opened
      return null;
    }
    if (this.still.matches) return this.stand();
    this.ms += (wall - (this.wall ?? wall)) * paceOf(!this.plays);
    this.wall = wall;
    const { act, dots, isOver } = seen(this.stop, this.ms);
    if (act && act !== this.act) this.turn(act, act.light, act.say);
    this.isOver = isOver;
    if (isOver && this.plays && !this.go(1, true)) this.pause();
    return dots;
  }

  /** Without movement: the whole of it at once. */
  stand() {
    const { light: all, dots, say } = still(this.stop);
    if (this.act === undefined) this.turn(null, all, say);
    this.isOver = true;
    return dots;
  }

  turn(act, subjects, say) {
    this.act = act;
    light(subjects, WHO);
    this.say(this.stop.say, say);
  }

  pause() {
    this.plays = false;
    this.box.dataset.plays = 'false';
  }

  // -- what a hand does -------------------------------------------------------------------------------------------------------

  click(event) {
    const button = event.target.closest('[data-guide]');
    if (button) return ACTIONS[button.dataset.guide](this);
    if (event.target.closest('[data-play-all]')) return this.rows.length && this.show(this.rows[0], true);
    const row = event.target.closest('[data-play]');
    if (!row || event.target.closest('button, a')) return null;
    // The first click on a row shows it; one on its sign, or on the row that is shown, folds what is below it.
    if (row !== this.row && event.offsetX > SIGN) {
      event.preventDefault();
      this.show(row);
    }
    return null;
  }

  press(event) {
    const action = KEYS[event.key];
    if (!action || !this.stop || event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey || event.target.closest('input, textarea, select, dialog[open], [role=slider]')) return;
    event.preventDefault();
    ACTIONS[action](this);
  }
}

/** Clicks a button of the clock, even a disabled one: the response says why. A team's page has no such buttons. */
export function press(action) {
  const button = document.querySelector(`.top [data-clock="${action}"]`);
  if (button) window.htmx.trigger(button, 'click');
}

const SIGN = 18; // pixels of the sign before a row
const KEYS = { ArrowRight: 'next', ArrowLeft: 'back' };
const ACTIONS = {
  next: (guide) => guide.go(1),
  back: (guide) => guide.go(-1),
  end: (guide) => guide.end(),
  pause: (guide) => guide.pause(),
  play: (guide) => (guide.isOver ? guide.go(1, true) : guide.show(guide.row, true)),
};
