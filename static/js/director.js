// The director of everything that moves: it holds what the server told until its moment has come. Pure: the time is handed in.
//
// Its own time counts hops (see score.js) and follows the cluster's clock: slow motion makes a hop longer, a faster clock makes it
// shorter, within what the eye bears, and a pause lets the dots stand in the air. A long line is told faster. What a person does
// goes first: what somebody broke is seen at once, and what somebody writes or steps while the clock stands is told all the
// same. And what is more than anybody could follow flows: it is told as it comes, and numbers on its ways stand for the dots.
import { BY_REVISION, CLOCK, DROPPED, FAULT, WRITE } from './events.gen.js';
import { Flows } from './flows.js';
import { Score } from './score.js';
import { clamp } from './words.js';

export const HOP = 420; // milliseconds of a hop while the clock runs at its own speed
export const [SHORTEST, LONGEST] = [120, 1600]; // what the eye bears
const AT_EASE = 16; // hops in line that are told without hurry
const LATE = 12; // hops in line from which the picture is behind: one write takes seven
const HASTE = 300; // milliseconds within which all is told that came before what somebody broke
export const FLOOD = 80; // dots a second, or hops in line, above which it flows
export const CHANGES_MAX = 150; // changed objects a second, above which it flows too
const CALM = 30; // dots heard within a second, below which single dots fly again
const FADE = 0.35; // hops a dot is still seen after it arrived
const UNSEEN = 50; // milliseconds of a hop in which no dot is drawn

export class Director {
  constructor(now = 0) {
    this.wall = now;
    this.isDrawn = null; // at a level that leaves out some dots: whether it draws this one
    this.playsToEnd = false; // a demo's scene has paused the clock, and its caption describes the end of what was heard
    this.begin({ at: [0, 0], status: { clock: { speed: 1, paused: false }, etcd: { leader: null } } });
  }

  /** Begin anew with a snapshot: what waits was meant for another picture. */
  begin({ at, status }) {
    this.clock = status.clock;
    this.heard = at;
    this.at = 0; // in hops
    this.hasty = { until: 0, hop: SHORTEST };
    this.allowed = 0; // how far it goes while the clock stands
    this.score = new Score(status.etcd.leader, at[0]);
    this.flows = new Flows();
    this.isFlowing = false;
    this.line = []; // tellings, in order
    this.dots = [];
    /** @type {[revision: number, seq: number]} The position up to which `take` has returned everything. */
    this.played = at;
    this.batchEnds = []; // {moment, at} of each batch after that
    this.recent = []; // [when, dots, changed objects] of each batch in the last second
    this.setPace();
  }

  /** Take in a batch that came `now` (milliseconds). With `still` nothing shall fly, and so nothing waits. */
  hear(batch, now, still = false) {
    this.advance(now);
    const isAtRest = this.clock.paused && !this.isHolding;
    const { clock, ...status } = batch.status ?? {};
    const journal = this.news(batch);
    const { hops, tellings } = this.score.write({ ...batch, journal, status: batch.status && status }, this.at);
    const atOnce = { moment: this.at, wall: now, now: batch.now, status: clock && { clock }, status_at: batch.status_at };
    this.line = [...this.line, atOnce, ...tellings].sort((a, b) => a.moment - b.moment);
    this.batchEnds.push({ moment: this.score.end, at: this.heard });
    this.clock = clock ?? this.clock;
    this.setPace();
    if (journal.some(({ k }) => k === FAULT)) this.hurry(tellings.findLast((telling) => telling.journal?.some(({ k }) => k === FAULT)).moment);
    this.recent = [...this.recent.filter(([at]) => now - at < 1000), [now, hops.length, batch.objects?.length ?? 0]];
    const dots = [...this.dots, ...hops];
    this.isFlowing = this.isFlood(dots.length);
    if (this.isFlowing || still) {
      this.flows.add(dots.filter((dot) => dot.at >= this.at), now);
      this.catchUp(now);
    } else this.dots = dots;
    const hasNothingToHold = this.clock.paused && (isAtRest || !this.dots.some(this.isDrawn ?? Boolean));
    if (this.playsToEnd || hasNothingToHold || journal.some(isDeed)) this.allowAll(now);
  }

  /** Play all that was heard, even if the clock is paused. */
  allowAll(now) {
    this.advance(now);
    this.allowed = Math.max(this.score.end, ...this.dots.map(goneAt));
  }

  /** What is due `now`, in order: parts of batches for the picture's state. */
  take(now) {
    this.advance(now);
    while (this.batchEnds[0]?.moment <= this.at) this.played = this.batchEnds.shift().at;
    const next = this.line.findIndex((telling) => telling.moment > this.at);
    return this.line.splice(0, next < 0 ? this.line.length : next);
  }

  /** The dots in the air: hops with their `progress`, 1 when they arrive and a little more while they fade. */
  flying(now) {
    this.advance(now);
    this.dots = this.dots.filter((dot) => this.at < goneAt(dot));
    return this.dots.filter((dot) => dot.at <= this.at).map((dot) => ({ ...dot, progress: this.at - dot.at }));
  }

  /** Whether the next frame looks different. */
  get isBusy() {
    return (this.line.length > 0 || this.dots.length > 0) && !this.isStanding;
  }

  /** Milliseconds that the picture is behind what was heard; 0 when it is not late, for it is about to tell it. */
  get behind() {
    const end = this.line.at(-1)?.moment ?? this.at;
    const left = this.isDrawn ? this.drawnHops(end) : end - this.at;
    return left > LATE && !this.clock.paused ? left * this.hop : 0;
  }

  /** Whether a pause has stopped messages on their way, whose effects the diagram does not show yet. */
  get isHolding() {
    return this.isStanding && this.line.at(-1)?.moment > this.at;
  }

  /**
   * How fast somebody is led through what happened (guide.js): as the cluster's clock goes, though never faster than one reads. While
   * it stands, only what a hand or a demo's scene asks for moves.
   */
  paceOf(byHand) {
    return this.clock.paused && !byHand && !this.playsToEnd ? 0 : Math.min(1, this.clock.speed);
  }

  get isStanding() {
    return this.clock.paused && this.at >= this.allowed;
  }

  /** Tell all at once; what is in the air is gone. */
  catchUp(now) {
    this.advance(now);
    this.at = Math.max(this.at, this.score.end);
    this.dots = [];
  }

  /** Play up to a position in the history within `ms`, even if the clock is paused. Returns the milliseconds that it will take. */
  finish([revision, seq], ms, now) {
    this.advance(now);
    const until = this.batchEnds.find(({ at }) => at[0] >= revision && at[1] >= seq)?.moment ?? this.batchEnds.at(-1)?.moment ?? this.at;
    const hops = until - this.at;
    if (hops <= 0) return 0;
    this.allowed = Math.max(this.allowed, until);
    const isHasty = this.at < this.hasty.until;
    const hop = Math.min(isHasty ? this.hasty.hop : this.hop, this.unseenHops() ? UNSEEN : Infinity);
    if (!ms) this.at = until;
    else if (hops * hop > ms) this.hasty = { until: Math.max(until, this.hasty.until), hop: ms / hops };
    return Math.min(ms, hops * hop);
  }

  // -- its time -------------------------------------------------------------------------------------------------------------

  advance(now) {
    let ms = Math.max(0, now - this.wall);
    this.wall = Math.max(now, this.wall);
    if (this.at < this.hasty.until) {
      const hasty = Math.min(ms, (this.hasty.until - this.at) * this.hasty.hop);
      this.at += hasty / this.hasty.hop;
      ms -= hasty;
    }
    const unseen = Math.min(ms, this.unseenHops() * UNSEEN);
    const next = this.at + unseen / UNSEEN + (ms - unseen) / this.hop;
    this.at = this.clock.paused ? Math.max(this.at, Math.min(next, this.allowed)) : next;
  }

  /** The hops from now until a dot is drawn or everything is told. */
  unseenHops() {
    if (!this.isDrawn) return 0;
    const starts = this.dots.filter((dot) => this.at < goneAt(dot) && this.isDrawn(dot)).map((dot) => dot.at);
    return Math.max(0, Math.min(this.score.end, ...starts) - this.at);
  }

  /** The hops from now until `end` in which a dot is drawn. */
  drawnHops(end) {
    let [hops, counted] = [0, this.at];
    for (const dot of this.dots.filter(this.isDrawn).sort((a, b) => a.at - b.at)) {
      const until = Math.min(end, goneAt(dot));
      hops += Math.max(0, until - Math.max(counted, dot.at));
      counted = Math.max(counted, until);
    }
    return hops;
  }

  setPace() {
    const pressed = Math.max(1, (this.score.end - this.at) / AT_EASE);
    this.hop = Math.max(SHORTEST, clamp(HOP / this.clock.speed, SHORTEST, LONGEST) / pressed);
  }

  hurry(until) {
    this.hasty = { until, hop: Math.min(this.hop, HASTE / Math.max(1, until - this.at)) };
  }

  /** Whether so many dots in line are too much to follow. */
  isFlood(dots) {
    if (this.recent.reduce((sum, [, , changed]) => sum + changed, 0) > CHANGES_MAX) return true;
    if (this.isFlowing) return this.recent.reduce((sum, [, heard]) => sum + heard, 0) > CALM;
    const left = this.score.end - this.at;
    return left > FLOOD || dots / Math.max(1, (left * this.hop) / 1000) > FLOOD;
  }

  /** The entries that were not heard before: a socket that resumes repeats a few. */
  news({ journal = [], at }) {
    const [revision, seq] = this.heard;
    if (at) this.heard = [Math.max(revision, at[0]), Math.max(seq, at[1])];
    return journal.filter((entry) => entry.s > (isNumberedByRevision(entry) ? revision : seq));
  }
}

const goneAt = (dot) => dot.at + 1 + FADE;

export const isNumberedByRevision = ({ k, of }) => BY_REVISION.includes(k === DROPPED ? of : k);

/** What a person does, also while the clock stands. */
export const isDeed = ({ k, stepped = false }) => k === WRITE || k === FAULT || (k === CLOCK && stepped);
