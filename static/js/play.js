// The play: batches go to the director, what is due comes into the state, and the picture is drawn, in one loop of frames.
import { Director, isNumberedByRevision } from './director.js';
import { isCrowd } from './draw/crowd.js';
import { virtualNow } from './model/clock.js';
import { isTicking } from './model/etcd.js';
import { fromSnapshot, reduceAll } from './model/state.js';
import { report } from './incidents/report.js';
import { summarizeTraffic } from './model/traffic-summary.js';
import { Pace } from './pace.js';
import { Traffic } from './traffic.js';

const SECOND = 10; // ticks

export class Play {
  /** `link`: {isLive(), known(wall)}, whether the server speaks and up to when it was heard; `told()` is called after changes. */
  constructor(picture, link, told) {
    this.picture = picture;
    picture.requestRedraw = (...regions) => this.redraw('nodes', ...regions);
    this.link = link;
    this.told = told;
    this.director = new Director(performance.now());
    this.traffic = new Traffic();
    this.still = matchMedia('(prefers-reduced-motion: reduce)');
    this.state = null;
    /** @type {[revision: number, seq: number]} The position in the history up to which the diagram is drawn. */
    this.drawn = [0, 0];
    this.guide = null; // who leads through what can be played
    this.player = null; // shows a reconciliation
    this.frame = null;
    this.pace = new Pace();
    this.flows = [];
    this.ticks = 0;
  }

  /** The journal entry up to which the picture has shown everything. Entries are not shown in the order of their numbers. */
  get seen() {
    const { line, heard } = this.director;
    const waiting = line.flatMap(({ journal = [] }) => journal).filter((entry) => !isNumberedByRevision(entry));
    return waiting.reduce((least, { s }) => Math.min(least, s - 1), heard[1]);
  }

  begin(snapshot) {
    this.state = fromSnapshot(snapshot, performance.now());
    this.director.begin(snapshot);
    this.traffic.begin(snapshot);
    this.redraw();
    this.told();
  }

  hear(batch) {
    this.director.hear(batch, performance.now(), this.still.matches || document.hidden);
    this.traffic.hear(batch);
    if (document.hidden) this.follow(performance.now()); // there are no frames
    else this.go();
  }

  catchUp() {
    this.director.catchUp(performance.now());
    this.go();
  }

  /** Stop marking the stage of the API server that last refused a request. */
  forgetRefusal() {
    if (!this.state?.refusal) return;
    this.state = { ...this.state, refusal: null };
    this.redraw('apiserver');
  }

  /** Draw the history up to `position` within `ms`. Returns the milliseconds that it will take. */
  finish(position, ms) {
    this.go();
    return this.director.finish(position, ms, performance.now());
  }

  /** Draw these regions anew, or everything. */
  redraw(...regions) {
    if (!regions.length) this.pace.hurry();
    this.traffic.forget(report()?.ended_outages);
    if (this.state && (!regions.length || regions.includes('nodes'))) this.picture.traffic = summarizeTraffic(this.traffic.entries, this.now(performance.now()).time, report()?.failures);
    this.picture.forget(...regions);
    this.go();
  }

  /** What only time changes, ten times a second: the clock; heartbeats and lamps that go out, a little less often. */
  tick() {
    if (!this.state || document.hidden || !this.link.isLive()) return;
    this.ticks += 1;
    if (!this.isFlood) this.picture.topbar.tick(this.state, this.now(performance.now()));
    if (this.ticks % SECOND === 0) this.redraw('nodes', 'top', 'scheduler', 'etcd');
    if (isTicking(this.state, this.now(performance.now()).time)) this.redraw('etcd');
    if (this.ticks % 3 === 0 && !this.state.paused) this.redraw('apiserver', 'controllers');
    if (this.director.flows.passed.length) this.go(); // their numbers are those of the last second
    if (this.ticks % (2 * SECOND) === 0) this.told(); // panels say how long ago things were
  }

  /** Whether many Pods change faster than anyone can follow. The page is then drawn only a few times a second. */
  get isFlood() {
    return this.director.isFlowing && isCrowd(this.state);
  }

  now(wall) {
    return { time: virtualNow(this.state, this.link.known(wall)), hops: this.director.at };
  }

  /** Take what is due into the state. */
  follow(wall) {
    const due = this.director.take(wall);
    this.state = reduceAll(this.state, due);
    if (due.length) this.told();
  }

  go() {
    this.frame ??= requestAnimationFrame(() => this.show());
  }

  show() {
    this.frame = null;
    if (!this.state) return;
    const wall = performance.now();
    this.director.isDrawn = this.picture.isDrawn;
    const isDue = this.pace.isDue(wall) && !this.picture.postponed.length;
    if (isDue || !this.isFlood) this.follow(wall);
    if (isDue && this.isFlood) this.picture.topbar.tick(this.state, this.now(wall));
    if (!isDue) this.picture.drawSurroundings();
    if (isDue && this.picture.draw(this.state, this.now(wall))) requestAnimationFrame(() => this.pace.took(wall, performance.now(), this.isFlood));
    if (isDue) this.drawn = this.director.played;
    if (this.guide) this.guide.isPaused = this.state.paused;
    const [flying, led] = [this.director.flying(wall), this.guide?.frame(wall, (byHand) => this.director.paceOf(byHand))];
    if (isDue) this.flows = this.director.flows.shown(wall); // their numbers stand still as long as the picture
    this.picture.move(led ?? flying, led ? [] : this.flows, Boolean(led));
    this.picture.room?.toggleAttribute('data-running', !this.director.clock.paused && this.director.clock.speed > 0 && this.link.isLive());
    this.picture.showDelay(this.director);
    if (!isDue || this.picture.postponed.length || this.director.isBusy || this.guide?.isBusy) this.go();
  }
}
