// @ts-check
// A recording always shows the past, and reads it from its own content. Its end takes the place of the present.
import { momentIn, named, Past as ServerPast } from '../../past.js';
import { clamp } from '../../words.js';
import { recording } from '../content.js';
import { snapshotAt } from '../seek.js';

export * from '../../past.js';

const ROUNDING = 1e-5; // seconds
const { snapshot, batches, timeline } = recording;
const { start, end, lanes } = recording.history;
const changeTimes = lanes.flatMap(({ changes }) => changes.map(({ at }) => at)).sort((a, b) => a - b);

export class Past extends ServerPast {
  follow() {
    return this.see(momentIn(location.search) ?? start);
  }

  /** @param {number} at */
  see(at) {
    return super.see(clamp(at, start, end));
  }

  /** @param {number} seconds */
  go(seconds) {
    return this.see(Number(named(seconds)));
  }

  hold() {
    this.replay.stop();
  }

  live() {
    this.go(end);
  }

  /** @type {(speed: number, wall: number) => Promise<void>} */
  async play(speed, wall) {
    if (this.at >= end) await this.go(start);
    super.play(speed, wall);
  }

  /** @param {number} wall */
  tick(wall) {
    super.tick(wall);
    if (this.replay.isOn && this.at >= end - ROUNDING) this.go(end);
  }

  /** @param {string} url of a snapshot, a replay or the timeline */
  async ask(url) {
    const [path, query] = url.split('?');
    const at = momentIn(query) ?? start;
    const now = snapshot.started + at + ROUNDING;
    if (path === this.urls.replay)
      return { until: snapshot.started + end, batches: batches.filter((batch) => batch.now > now) };
    if (path !== this.urls.snapshot) return { ...timeline, clock: { paused: true, speed: 1, isFinal: true } };
    const steps = [changeTimes.findLast((time) => time < at) ?? null, changeTimes.find((time) => time > at) ?? null];
    return { ...snapshotAt(snapshot, batches, now), steps };
  }
}
