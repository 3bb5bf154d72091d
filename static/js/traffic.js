// The requests that the diagram shows: single dots while there are few, and otherwise a rate for each path. It draws only
// what the journal has counted (kind `traffic`). Pure: the times are passed in.
import { clamp } from './words.js';

const FLIGHT = 900; // milliseconds that a dot takes at normal speed
const [FASTEST, SLOWEST] = [400, 2400];
export const LINGER = 0.7; // of its flight that a failed request stays where it ended
const SPREAD = 1000; // milliseconds over which the dots of one entry leave
export const DOTS_MAX = 16; // in a second of wall time
const WINDOW = 15; // virtual seconds over which a rate is averaged, at least
const KEPT = 40; // entries

export class Traffic {
  constructor() {
    this.begin({ at: [0, 0] });
  }

  /** Start again with a snapshot. */
  begin({ at, traffic = [] }) {
    this.seq = at[1];
    this.entries = traffic;
    this.dots = [];
    this.heard = []; // [wall time, requests]
    this.isDense = false;
  }

  /** Take in the entries of a batch that arrived at `wall`, while the clock runs at `speed`. */
  hear({ traffic = [] }, wall, speed) {
    const news = traffic.filter(({ s }) => s > this.seq);
    if (!news.length) return;
    this.seq = news.at(-1).s;
    this.entries = [...this.entries, ...news].slice(-KEPT);
    const paths = news.flatMap((entry) => entry.paths);
    this.heard = [...this.heard.filter(([at]) => wall - at < SPREAD), [wall, paths.reduce((sum, path) => sum + path[4], 0)]];
    this.isDense = this.heard.reduce((sum, [, requests]) => sum + requests, 0) > (this.isDense ? DOTS_MAX / 2 : DOTS_MAX);
    const flight = clamp(FLIGHT / (speed || 1), FASTEST, SLOWEST);
    this.dots = this.isDense ? [] : [...this.dots.filter((dot) => isVisible(dot, wall)), ...dotsOf(paths, wall, flight)];
  }

  /** What to paint: {dots, rates}. `time` is the cluster's. With `still`, nothing moves. */
  shown(wall, time, speed, still) {
    if (still || this.isDense) {
      this.dots = [];
      return { dots: [], rates: rates(this.entries, time, Math.max(WINDOW, 2 * speed)) };
    }
    this.dots = this.dots.filter((dot) => isVisible(dot, wall));
    return { dots: this.dots.filter((dot) => dot.at <= wall).map((dot) => ({ ...dot, progress: (wall - dot.at) / dot.flight })), rates: [] };
  }

  /** Whether the next frame looks different. */
  get isBusy() {
    return this.dots.length > 0;
  }
}

const isVisible = (dot, wall) => wall < dot.at + dot.flight * (dot.outcome === 'success' ? 1 : 1 + LINGER);

/** One dot for each request. The paths take turns, because an entry does not record the order of its requests. */
function dotsOf(paths, wall, flight) {
  const all = paths.flatMap(([client, service, pod, outcome, requests]) => Array.from({ length: requests }, (_, i) => ({ client, service, pod, outcome, flight, turn: (i + 0.5) / requests })));
  return all.sort((a, b) => a.turn - b.turn).map(({ turn, ...dot }, i) => ({ ...dot, at: wall + (i * SPREAD) / all.length }));
}

/** Requests per virtual second in the `window` before the newest entry: [{client, service, pod, outcome, rate}]. None if that entry is old. */
export function rates(entries, time, window) {
  const recent = entries.filter(({ end }) => end > entries.at(-1).end - window);
  if (!recent.length || time - recent.at(-1).end > window) return [];
  const elapsed = recent.at(-1).end - recent[0].end; // the first entry only marks where the others begin
  const counted = elapsed >= 1 ? recent.slice(1) : recent;
  const seconds = elapsed >= 1 ? elapsed : Math.max(1, Math.ceil(recent.at(-1).end - recent[0].start));
  const sums = new Map();
  for (const [client, service, pod, outcome, requests] of counted.flatMap((entry) => entry.paths)) {
    const key = [client, service, pod, outcome].join(' ');
    sums.set(key, { client, service, pod, outcome, rate: (sums.get(key)?.rate ?? 0) + requests / seconds });
  }
  return [...sums.keys()].sort().map((key) => sums.get(key));
}
