// All that tells which moment is shown: the time bar, the frame round a picture of the past with its words, and the replay's buttons.
import { tr } from './language.js';
import { linkTo, named } from './past.js';
import { report } from './incidents/report.js';
import { hidesOutlook } from './outlook.js';
import { Plots } from './plots.js';
import { TimeBar } from './timebar.js';
import { drawSlowClock } from './slowclock.js';
import { begin, extend, presentOf, withCauses, withoutHistory } from './timeline.js';
import { clock } from './words.js';

const [SOON, SECOND, RETRY] = [2, 10, 20]; // ticks

/** Resolves when the next frame is drawn. A hidden page draws none, so it waits for a second at most. */
const afterNextFrame = () => new Promise((resolve) => {
  requestAnimationFrame(() => setTimeout(resolve));
  setTimeout(resolve, 1000);
});

export class TimeRoom {
  /** `stage`: {past, play, inspector, isLive, say}; `url` is that of the timeline. */
  constructor(page, stage, url) {
    Object.assign(this, { page, url }, stage);
    this.timeline = null;
    this.waiting = null; // while the history is requested: the batches that arrived since
    this.hasFailed = false;
    this.frame = null;
    this.ticks = 0;
    this.isStale = false; // a batch has arrived since the last drawing
    this.words = document.getElementById('was-words');
    this.link = document.querySelector('#was [data-copy]');
    this.part = document.querySelector('#was [data-part]');
    this.alone = document.getElementById('was-alone');
    this.slow = document.getElementById('slow-clock');
    this.pace = document.getElementById('replay');
    const at = (time) => this.past.go(time - this.timeline.started);
    this.bar = new TimeBar(document.getElementById('timeline'), {
      go: at,
      live: () => this.past.live(),
      step: (way) => this.past.step(way, this.now() - this.timeline.started),
      redraw: () => this.draw(),
    });
    this.plots = new Plots(document.getElementById('plots'), page);
    this.pace.addEventListener('click', (event) => this.press(event.target.closest('button')));
    document.getElementById('was').addEventListener('click', ({ target }) => target.closest('[data-live]') && this.past.live());
    document.addEventListener('htmx:before:request', (event) => this.refuse(event));
  }

  /** Show the present at once, and request the history after the diagram's frame: a long one keeps the server busy. */
  async start(snapshot) {
    this.timeline ??= withoutHistory(snapshot, performance.now());
    this.draw();
    await afterNextFrame();
    await this.load();
  }

  async load() {
    const waiting = [];
    Object.assign(this, { waiting, hasFailed: false });
    const json = await this.past.ask(this.url);
    if (this.waiting !== waiting) return; // a newer request replaces this one
    Object.assign(this, { waiting: null, hasFailed: !json });
    if (!json) return;
    this.timeline = waiting.reduce((timeline, [batch, wall]) => extend(timeline, batch, wall), begin(json, performance.now()));
    this.draw();
  }

  hear(batch) {
    this.timeline = extend(this.timeline, batch, performance.now());
    this.waiting?.push([batch, performance.now()]);
    if (batch.status?.clock) this.draw();
    else if (!this.play.director.isFlowing) this.isStale = true; // a flood is drawn with the next second
  }

  now() {
    return presentOf(this.timeline, this.isLive() ? performance.now() : this.timeline.wall);
  }

  tick() {
    this.ticks += 1;
    if (this.ticks % (this.isStale ? SOON : SECOND) === 0) this.draw();
    if (this.hasFailed && this.isLive() && this.ticks % RETRY === 0) this.load();
  }

  draw() {
    this.frame ??= requestAnimationFrame(() => {
      this.frame = null;
      this.isStale = false;
      if (!this.timeline) return;
      const { at, isOn } = this.past;
      const word = isOn || !this.isLive() ? [this.timeline.isFinal ? '' : tr('PAST STATE'), isOn ? 'was' : 'bad'] : this.timeline.paused ? [this.timeline.asleep ? tr('SUSPENDED') : tr('PAUSED'), 'wait'] : [tr('LIVE'), 'ok'];
      drawSlowClock(this.slow, isOn || !this.isLive() ? {} : this.timeline);
      const shown = { entries: this.play.traffic.entries, services: this.play.state?.tables.services };
      const marked = withCauses(this.timeline, this.play.state && !hidesOutlook(this.play.state) ? report()?.marks : []);
      this.bar.draw(marked, this.now(), isOn ? this.timeline.started + at : null, word, shown);
      if (this.bar.range && this.bar.isOpen) this.plots.draw(marked, this.bar.axis, this.now(), isOn ? this.timeline.started + at : this.now(), this.inspector.subject, this.play.state?.tables);
    });
  }

  /** Another moment is wanted: say so before its picture has come. */
  moved() {
    const { at, isOn, replay } = this.past;
    this.page.dataset.was = String(isOn);
    this.inspector.at = isOn ? named(at) : null;
    if (isOn) {
      this.words.textContent = clock(at, 0);
      this.link.dataset.copy = linkTo(at);
      this.part.dataset.at = named(at);
    }
    const [toggle] = this.pace.children;
    toggle.setAttribute('aria-pressed', String(replay.isOn));
    toggle.setAttribute('aria-label', replay.isOn ? tr('Pause the replay') : tr('Replay from here'));
    const icon = toggle.querySelector('use');
    icon.setAttribute('href', icon.getAttribute('href').replace(/(play|pause)$/, replay.isOn ? 'pause' : 'play'));
    document.dispatchEvent(new CustomEvent('time:moved', { detail: at }));
    if (replay.isOn && replay.isWaiting !== this.isWaiting) this.turn();
    this.draw();
  }

  /** Whether somebody watched then, so that more than revisions was noted. */
  tellDetail(noted) {
    this.alone.hidden = noted;
  }

  // -- replay -----------------------------------------------------------------------------------------------------------------

  press(button) {
    if (!button) return;
    if (button.dataset.speed) {
      for (const one of this.pace.querySelectorAll('[data-speed]')) one.setAttribute('aria-pressed', String(one === button));
      if (this.past.replay.isOn) this.run(Number(button.dataset.speed));
    } else this.toggle();
  }

  toggle() {
    if (this.past.replay.isOn) this.past.hold();
    else this.run(Number(this.pace.querySelector('[data-speed][aria-pressed="true"]').dataset.speed));
    this.turn();
    this.moved();
  }

  /** Start the replay at one of the speeds that it has a button for. */
  replayAt(speed) {
    if (!this.past.isOn) return;
    this.press(this.pace.querySelector(`[data-speed="${speed}"]`));
    if (!this.past.replay.isOn) this.toggle();
  }

  run(speed) {
    this.past.play(speed, performance.now());
    this.turn();
  }

  /** Let the picture's clock go with the replay, from the moment that is shown; it stands while the replay waits for more. */
  turn() {
    const { isOn, isWaiting, speed } = this.past.replay;
    const { revision, statusAt } = this.play.state;
    this.isWaiting = isWaiting;
    const clock = { speed, paused: !isOn || isWaiting };
    this.play.hear({ at: [revision, 0], now: this.timeline.started + this.past.at, status: { clock }, status_at: statusAt.clock });
  }

  /** What was cannot be changed, but for going on from there in another cluster. */
  refuse(event) {
    if (!this.past.isOn || event.detail.ctx?.sourceElement === this.part || event.detail.ctx?.request?.method !== 'POST') return;
    event.preventDefault();
    this.say(tr('You are viewing a past state, which is read-only. Select Live to make changes.'), 'bad');
  }
}
