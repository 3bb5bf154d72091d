// Looking back: which moment the picture shows, how it gets there, and how the address says so. A moment is named in seconds on the
// page's clock, as in every link to one (core/web/dashboard/time_links.py).
import { checkOf } from './link-check.js';
import { Replay } from './replay.js';
import { SERVER_ERROR } from './server-error.js';

const NOISE = 1e-3; // hundredths

/** Seconds as they are named: rounded up, so that the moment holds what happened then. Pure. */
export const named = (seconds) => (Math.max(0, Math.ceil(seconds * 100 - NOISE)) / 100).toFixed(2);

/** The moment that a query names; null for the present. Pure. */
export function momentIn(search) {
  const text = new URLSearchParams(search).get('at');
  return text && Number.isFinite(Number(text)) ? Math.max(0, Number(text)) : null;
}

/** Returns the link that you copy. Its check covers the path and the time, and comes first, so that a cut leaves it. */
export function linkTo(at) {
  const url = addressOf(at);
  url.search = `check=${checkOf(url.pathname + named(at))}&${url.searchParams}`;
  return url.href;
}

function addressOf(at) {
  const url = new URL(location.href);
  url.searchParams.delete('check');
  if (at === null) url.searchParams.delete('at');
  else url.searchParams.set('at', named(at));
  return url;
}

export class Past {
  /**
   * `urls`: {snapshot, replay}. `on`: {show(snapshot), hear(batch), live(), moved()}: the picture of a moment has come, a batch of a
   * replay is due, the present is wanted again, another moment is wanted.
   */
  constructor(urls, on) {
    this.urls = urls;
    this.on = on;
    this.at = null; // seconds; null: the present
    this.started = 0; // when the page's clock was at zero
    this.steps = [null, null];
    this.coming = null;
    this.replay = new Replay((time, step) => this.ask(`${urls.replay}?at=${time - this.started}&step=${step}`), on.hear);
    addEventListener('popstate', () => this.follow());
  }

  get isOn() {
    return this.at !== null;
  }

  /** Go where the address says. */
  follow() {
    const at = momentIn(location.search);
    if (at === this.at) return null;
    if (at === null) return this.leave();
    return this.see(at);
  }

  /** To a moment. The way back leads to where one was before looking back, not through all that one passed. */
  go(seconds) {
    const at = Number(named(seconds));
    if (at === this.at && !this.replay.isOn) return this.coming;
    history[this.isOn ? 'replaceState' : 'pushState'](null, '', addressOf(at));
    return this.see(at);
  }

  /** To the present. */
  live() {
    if (!this.isOn) return;
    history.pushState(null, '', addressOf(null));
    this.leave();
  }

  leave() {
    this.replay.stop();
    this.at = null;
    this.on.moved();
    this.on.live();
  }

  /** To the next change (1) or the one before (-1); after the last one is the present. */
  async step(way, now) {
    if (!this.isOn) {
      if (way > 0) return;
      this.go(now);
    }
    await this.coming;
    const next = this.steps[way < 0 ? 0 : 1];
    if (next !== null) this.go(next);
    else if (way > 0) this.live();
  }

  see(at) {
    this.replay.stop();
    this.at = at;
    this.on.moved();
    this.coming ??= this.fetch().finally(() => { this.coming = null; });
    return this.coming;
  }

  /** One question at a time: who drags gets the pictures that there is time for, and the last one. */
  async fetch() {
    let shown = null;
    while (this.isOn && shown !== this.at) {
      const at = this.at;
      const answer = await this.ask(`${this.urls.snapshot}?at=${at}`);
      if (!this.isOn || !answer) return;
      if (answer.earliest !== undefined) {
        if (this.at === at) this.at = answer.earliest; // what was before is not kept
        continue;
      }
      shown = at;
      this.steps = answer.steps;
      this.on.show(answer);
    }
  }

  async ask(url) {
    try {
      const answer = await fetch(url, { headers: { Accept: 'application/json' } });
      if (answer.status === SERVER_ERROR) this.on.fail?.();
      return answer.ok || answer.status === 410 ? await answer.json() : null;
    } catch {
      return null;
    }
  }

  // -- replay -----------------------------------------------------------------------------------------------------------------

  play(speed, wall) {
    this.replay.speed = speed;
    if (!this.replay.isOn) this.replay.start(this.started + this.at, wall);
  }

  /** Hold, and name the moment in the address. */
  hold() {
    if (!this.replay.isOn) return;
    this.replay.stop();
    history.replaceState(null, '', addressOf(this.at));
  }

  tick(wall) {
    if (!this.replay.isOn) return;
    this.at = this.replay.tick(wall) - this.started;
    this.on.moved();
  }
}
