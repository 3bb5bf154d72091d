// The time bar: a slider over all that is kept of the cluster's life. It draws a timeline (timeline.js), and tells where somebody
// wants to go; it changes nothing itself.
import { setText } from './dom.js';
import { tr } from './language.js';
import { keep, kept } from './memory.js';
import { drawOutcomes } from './plots.js';
import { stripOf } from './request-strip.js';
import { Scene } from './scene.js';
import { steps } from './series.js';
import { nextMark } from './timeline.js';
import { clamp, clock, clockOffset, shortClock } from './words.js';

const LEFT = 96; // pixels before the oldest moment, for the names of the plots
const STATE = 96; // and behind the present, for the words: LIVE, PAUSED, AS IT WAS
const STRIP = { left: 184, right: 140, top: 12, high: 21 }; // the bar of the closed timeline
const MEMORY = 'cluster-viz.timeline-open';
const SIGN = 24; // what a mark takes: as wide as a finger needs
const LIVES = [60, 120, 300, 600, 1200, 1800, 3600, 5400, 7200]; // virtual seconds shown, the shortest that holds the cluster's life
const SPARE = 0.04; // of what is shown lies ahead

/** The times at both ends of the bar. `span`: so many seconds, 0 for all; the moment `at`, if there is one, is within. Pure. */
export function ends({ first, isFinal }, now, span, at = null) {
  const life = now - first;
  if (!span || life <= span) {
    if (isFinal) return [first, now]; // a recording does not grow
    const whole = LIVES.find((one) => life <= one * (1 - SPARE)) ?? life / (1 - SPARE);
    return [first, first + whole];
  }
  const from = now - span * (1 - SPARE);
  if (at === null || at >= from) return [from, from + span];
  const start = Math.max(first, at - span / 2);
  return [start, start + span];
}

const TICKS = [1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1200, 1800, 3600, 7200, 14_400, 43_200, 86_400];
const TICK_WIDE = 62; // pixels that a tick's time takes with the room around it

/** The finest ticks whose times do not touch. Pure. */
export const tickEvery = (span, width) => TICKS.find((every) => (every * width) / span >= TICK_WIDE) ?? span;

/** Where the times stand: [{x, say}] for a bar of `width` pixels. `started`: when the cluster started. */
export function ticks([from, to], started, width) {
  const every = tickEvery(to - from, width);
  const list = [];
  const zero = started + clockOffset();
  for (let tick = Math.ceil((from - zero) / every - 1e-6) * every; tick <= to - zero; tick += every) {
    const age = clockOffset() + tick + (tick < 0 ? -1e-6 : 1e-6); // so that a rounding error cuts off no second
    list.push({ x: ((tick + zero - from) / (to - from)) * width, say: shortClock(age, 0) });
  }
  return list;
}

const GRAVEST = ['bad', 'etcd', 'ok', ''];

/** Marks that would touch share one spot. The spot stands at the time of the mark that names it: the gravest, then the newest. Pure. */
function groupMarks(marks, xOf) {
  const spots = [];
  for (const mark of marks.toSorted((a, b) => GRAVEST.indexOf(a.tone) - GRAVEST.indexOf(b.tone) || b.at - a.at)) {
    const distance = (spot) => Math.abs(spot.x - xOf(mark));
    const [near] = spots.filter((spot) => distance(spot) < SIGN).sort((a, b) => distance(a) - distance(b));
    if (near) near.marks.push(mark);
    else spots.push({ ...mark, x: xOf(mark), marks: [mark] });
  }
  for (const spot of spots) spot.marks.sort((a, b) => a.at - b.at || a.s - b.s);
  return spots.sort((a, b) => a.x - b.x);
}

/** The spots of the marks, with their words where these cover nothing else, the newest first. Pure. */
export function placeMarks(marks, [from, to], width) {
  const spots = groupMarks(marks.filter(({ at }) => from <= at && at <= to), ({ at }) => ((at - from) / (to - from)) * width);
  const taken = spots.map(({ x }) => [x - SIGN / 2, x + SIGN / 2]);
  for (const spot of spots.toReversed()) {
    const room = spot.say.length * 6.4 + 16;
    const ways = [[spot.x + SIGN / 2, spot.x + room, false], [spot.x - room, spot.x - SIGN / 2, true]];
    const way = ways.find(([left, right]) => left >= -20 && right <= width && taken.every(([a, b]) => right <= a || b <= left));
    spot.worded = way !== undefined;
    spot.end = way?.[2] ?? false;
    if (way) taken.push([way[0], way[1] + 4]);
  }
  return spots;
}

const LANE = 4; // pixels high, and 2 between them

export class TimeBar {
  /** `on`: {go(time), live(), step(way)}: to a moment in seconds of the cluster, to the present, to the next change. */
  constructor(root, on) {
    this.root = root;
    this.on = on;
    this.svg = root.querySelector('svg');
    this.hand = root.querySelector('[role="slider"]');
    this.list = root.querySelector('.marks');
    this.spans = document.getElementById('spans');
    this.toggle = document.getElementById('timeline-toggle');
    this.applyDefault();
    this.scene = new Scene(this.svg);
    this.span = 0;
    this.held = null; // the ends while a finger is down: the bar does not move away under it
    this.kept = new Map();
    this.size = [0, 0]; // in its own pixels; reading it while drawing would force a layout of the whole diagram
    new ResizeObserver(() => {
      this.size = [root.clientWidth, root.clientHeight];
      on.redraw();
    }).observe(root);
    this.listen();
  }

  /** A recording opens the timeline, and so does a lab step that needs it. */
  applyDefault() {
    const isNeeded = Boolean(document.querySelector('body.recording, #lab [data-opens-timeline]'));
    if (isNeeded !== this.isNeeded) this.setOpen(isNeeded || kept(MEMORY) === 'true');
    this.isNeeded = isNeeded;
  }

  /** The height changes, which redraws the bar. */
  setOpen(isOpen) {
    this.isOpen = isOpen;
    this.toggle.ariaExpanded = String(isOpen);
    this.root.parentElement.toggleAttribute('data-closed', !isOpen);
  }

  /** `at` is the moment that the picture shows, null for the present; `word` says what that is, with its tone. `shown` is for stripOf(). */
  draw(timeline, now, at, [word, tone], shown) {
    const [width, height] = this.size;
    if (!width || !timeline) return;
    Object.assign(this, { timeline, now, at });
    const [left, right] = this.isOpen ? [LEFT, STATE] : [Math.min(STRIP.left, width / 3), STRIP.right];
    const wide = width - left - right;
    const range = this.held ?? ends(timeline, now, this.span, at);
    const strip = this.isOpen ? null : stripOf(timeline.traffic, range, { ...shown, time: at ?? now });
    Object.assign(this, { range, left, wide });
    const xOf = (time) => left + clamp((Math.min(time, now) - range[0]) / (range[1] - range[0]), 0, 1) * wide;
    const base = height - 22;
    this.svg.setAttribute('viewBox', `0 0 ${width} ${height}`);
    const x = xOf(at ?? now);
    this.scene.region('time', (pen) => {
      if (!this.isOpen) return this.drawStrip(pen, strip, xOf, [word, tone]);
      const top = this.drawLanes(pen, timeline, now, xOf);
      pen.path('base', `M${LEFT} ${base + 0.5}H${LEFT + wide}`, 'rule');
      for (const { x, say } of ticks(range, timeline.started, wide)) pen.text(`tick-${say}`, LEFT + x, height - 6, say, 'small mute middle');
      if (at !== null) pen.path('present', `M${xOf(now)} ${top}V${base}`, 'present');
      pen.path('hand', `M${x} 22V${base + 5}`, 'hand');
      const isLeft = x + STATE > width;
      pen.text('live', isLeft ? x - 9 : x + 9, base - 6, word, `small strong tone-${tone}${isLeft ? ' end' : ''}`);
    });
    this.hand.style.left = `${x}px`;
    setText(this.toggle.firstElementChild, strip?.label ?? tr('Timeline'));
    this.toggle.ariaLabel = [tr('Timeline'), strip?.label, strip?.figure].filter(Boolean).join(', ');
    this.say(word);
    this.drawMarks(placeMarks(strip ? [] : timeline.marks, range, wide));
  }

  /** Without requests, `strip` is null, and the markers lie on the empty bar. */
  drawStrip(pen, strip, xOf, [word, tone]) {
    const { range: [from, to], left, wide } = this;
    drawOutcomes(pen, steps(strip?.rows ?? [], wide / (to - from)), this.axis, xOf, STRIP);
    pen.text('figure', left + wide + 12, 21, strip?.figure ?? '', `strong ${strip?.isBad ? 'tone-bad' : 'mute'}`);
    pen.text('live', left + wide + 12, strip?.figure ? 36 : 27, word, `small tone-${tone}`);
  }

  /** Where time runs on the bar, as it was last drawn. */
  get axis() {
    return { range: this.range, left: this.left, wide: this.wide };
  }

  /** When something was broken, elected or stopped: a strip each, right under the marks; answers where they end. */
  drawLanes(pen, { lanes }, now, xOf) {
    let y = 26;
    for (const [lane, list] of Object.entries(lanes)) {
      const seen = list.filter(({ to = now }) => to > this.range[0]);
      if (!seen.length) continue;
      const d = seen.map(({ from, to = now }) => `M${xOf(from)} ${y}h${Math.max(2, xOf(to) - xOf(from))}v${LANE}H${xOf(from)}z`).join('');
      pen.path(lane, d, `lane ${lane.replace(' ', '-')}`);
      y += LANE + 2;
    }
    return y + 2;
  }

  /** What a screen reader is told of the slider. */
  say(word) {
    const { started, first } = this.timeline;
    const at = this.at ?? this.now;
    const values = { min: first - started, max: this.now - started, now: at - started, text: `${word.toLowerCase()}, ${clock(at - started, this.at === null ? 0 : 2)}` };
    for (const [name, value] of Object.entries(values)) this.hand.setAttribute(`aria-value${name}`, typeof value === 'number' ? value.toFixed(1) : value);
  }

  drawMarks(spots) {
    const keep = new Map();
    for (const spot of spots) {
      const label = this.kept.get(spot.s) ?? this.list.appendChild(document.createElement('span'));
      const says = spot.marks.map((mark) => `${clock(mark.at - this.timeline.started, 1)} ${mark.full || mark.say}`).join('\n');
      const signature = [spot.sign, spot.tone, spot.worded, spot.end, says].join();
      if (label.dataset.drawn !== signature) {
        Object.assign(label, { role: 'img', className: `${spot.tone}${spot.end ? ' end' : ''}`, title: says });
        label.setAttribute('aria-label', says.replaceAll('\n', '; '));
        label.replaceChildren(...[spot.sign, ...(spot.worded ? [spot.say] : [])].map((text) => Object.assign(document.createElement('span'), { textContent: text })));
        label.dataset.drawn = signature;
      }
      label.dataset.at = spot.at;
      label.style.left = `${this.left + spot.x}px`;
      keep.set(spot.s, label);
    }
    for (const [s, label] of this.kept) if (!keep.has(s)) label.remove();
    this.kept = keep;
  }

  // -- what a hand does -----------------------------------------------------------------------------------------------------

  listen() {
    document.addEventListener('htmx:after:swap', () => this.applyDefault());
    this.toggle.addEventListener('click', () => {
      this.setOpen(!this.isOpen);
      keep(MEMORY, String(this.isOpen));
    });
    this.hand.addEventListener('keydown', (event) => this.press(event));
    this.list.addEventListener('click', (event) => {
      const mark = event.target.closest('.marks > *');
      if (mark) this.on.go(Number(mark.dataset.at));
    });
    this.root.addEventListener('pointerdown', (event) => {
      if (!this.range || event.button || event.target.closest('.marks > *')) return;
      this.held = this.range;
      this.root.setPointerCapture(event.pointerId);
      this.hand.focus({ preventScroll: true });
      this.drag(event);
      event.preventDefault();
    });
    this.root.addEventListener('pointermove', (event) => this.held && this.drag(event));
    for (const over of ['pointerup', 'pointercancel']) this.root.addEventListener(over, () => { this.held = null; });
    this.spans.addEventListener('click', (event) => {
      const { span } = event.target.dataset;
      if (!span) return;
      this.span = Number(span);
      for (const one of this.spans.children) one.setAttribute('aria-pressed', String(one === event.target));
      this.on.redraw();
    });
  }

  drag({ clientX }) {
    const [from, to] = this.held;
    const box = this.root.getBoundingClientRect();
    const x = (clientX - box.left) * (this.root.clientWidth / box.width);
    const time = from + ((x - this.left) / this.wide) * (to - from);
    if (time >= this.now) this.on.live();
    else this.on.go(Math.max(time, this.timeline.first));
  }

  press(event) {
    if (!this.range) return; // nothing is drawn yet
    const here = this.at ?? this.now;
    const way = { ArrowLeft: -1, ArrowDown: -1, ArrowRight: 1, ArrowUp: 1 }[event.key];
    const page = (this.range[1] - this.range[0]) / 10;
    const answers = {
      Home: () => this.on.go(this.timeline.first),
      End: () => this.on.live(),
      PageDown: () => this.on.go(Math.max(this.timeline.first, here - page)),
      PageUp: () => (here + page >= this.now ? this.on.live() : this.on.go(here + page)),
    };
    const answer = answers[event.key] ?? (way && (event.shiftKey ? () => this.toMark(here, way) : () => this.on.step(way)));
    if (!answer) return;
    event.preventDefault();
    event.stopPropagation();
    answer();
  }

  toMark(here, way) {
    const mark = nextMark(this.timeline, here, way);
    if (mark) this.on.go(mark.at);
    else if (way > 0) this.on.live();
  }
}
