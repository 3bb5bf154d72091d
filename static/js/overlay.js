// What moves: one canvas over the picture. It paints the dots and flows it is given, along the ways of the plan; nothing else.
import { onOneWire } from './flows.js';
import { beside, boxOf, touch } from './labels.js';
import { along, pathData, route, tailOf } from './ways.js';

const TONES = { ask: 'etcd', store: 'etcd', raft: 'etcd', watch: 'watch', packet: 'net' }; // kind of hop → colour
const SIZES = { watch: 3.6, packet: 6 };
const SIZE = 4.8; // pixels of a dot's radius
const TAIL = 0.13; // of the way
const LOST = 0.55; // of the way: what never arrives ends there
const FONT = '500 12px "JetBrains Mono", monospace';
const LETTER = 7.2; // the width of each letter of that font
const HEAD = 2.1; // how much longer than wide a dot's head is

export class Overlay {
  constructor(canvas) {
    this.canvas = canvas;
    this.context = canvas.getContext('2d');
    this.colours = {};
    this.ways = new Map(); // what `way` found, of one plan
  }

  /** The canvas shows what is `seen` of a picture of width × height, `zoom` pixels for each of its own. */
  resize(width, height, zoom, seen = { x: 0, y: 0, w: width, h: height }) {
    const ratio = devicePixelRatio || 1;
    this.canvas.width = Math.round(width * zoom * ratio);
    this.canvas.height = Math.round(height * zoom * ratio);
    const close = (ratio * zoom * width) / seen.w;
    this.context.setTransform(close, 0, 0, close, -seen.x * close, -seen.y * close);
    this.seen = [seen.x, seen.y, seen.w, seen.h];
    this.readColours();
  }

  readColours() {
    this.painted = null;
    for (const tone of ['etcd', 'bad', 'watch', 'net', 'panel']) {
      this.canvas.style.color = `var(--dot-${tone})`;
      this.colours[tone] = plainColour(getComputedStyle(this.canvas).color); // a canvas knows no custom properties
    }
  }

  /**
   * `dots` are hops with their progress, `flows` ways with what passed in a second (see director.js); `plan` is the picture's.
   */
  paint(dots, flows, plan) {
    // A canvas that was touched is laid over the picture anew, which without a GPU takes half of a frame.
    const painted = JSON.stringify([dots.map(({ from, to, kind, progress }) => [from, to, kind, progress]), flows]);
    if (painted === this.painted && (plan === this.plan || !(dots.length + flows.length))) return;
    this.painted = painted;
    if (plan !== this.plan) this.ways.clear();
    this.plan = plan;
    this.context.clearRect(...this.seen);
    this.labels = []; // what those of this frame take
    for (const flow of plan.isWired ? flows : onOneWire(flows)) this.paintFlow(flow);
    for (const dot of dots.toSorted((a, b) => Boolean(a.lost) - Boolean(b.lost))) this.paintDot(dot);
  }

  /** The way of a dot or flow, and the longest of its `words` for which there is a place: {curve, word, spot}. */
  way({ from, to }, words) {
    const name = [from, to, ...words].join();
    if (!this.ways.has(name)) this.ways.set(name, this.worded(route(this.plan, from, to), words, to));
    return this.ways.get(name);
  }

  worded(curve, words, to) {
    if (!curve) return { curve };
    if (this.plan.members?.some(({ name }) => name === to)) return { curve }; // only an open etcd has room for the words of Raft
    const { spots = [], clear, taken } = this.plan.ring ?? {};
    const room = spots.some((spot) => spot.name === to) ? clear : null;
    for (const word of words) {
      const spot = beside(curve, widthOf(word), spots, room, room ? taken : cardsOf(this.plan));
      if (spot) return { curve, word, spot };
    }
    return { curve };
  }

  paintDot(dot) {
    const { curve, word, spot } = this.way(dot, dot.words);
    if (!curve) return;
    const { context } = this;
    const colour = this.colours[dot.lost || dot.refused ? 'bad' : TONES[dot.kind]];
    const t = ease(Math.min(1, dot.progress)) * (dot.lost ? LOST : 1);
    context.globalAlpha = Math.min(1, dot.progress * 8, (1.3 - dot.progress) * 4);
    const head = along(curve, t);
    const tail = along(curve, Math.max(0, t - tailOf(curve, TAIL)));
    this.paintTrail(tail, head, colour);
    if (dot.refused) this.paintCross(head, colour);
    else this.paintHead(head, Math.atan2(head[1] - tail[1], head[0] - tail[0]), SIZES[dot.kind] ?? SIZE, colour);
    if (spot && dot.progress <= 1) this.paintLabel(word, spot, colour, `${dot.from} ${dot.words[0]}`);
    context.globalAlpha = 1;
  }

  paintTrail([x0, y0], [x1, y1], colour) {
    const { context } = this;
    const trail = context.createLinearGradient(x0, y0, x1, y1);
    trail.addColorStop(0, `${colour}00`);
    trail.addColorStop(1, colour);
    Object.assign(context, { strokeStyle: trail, lineWidth: 3, lineCap: 'round' });
    this.line(x0, y0, x1, y1);
  }

  /** A drop with its point ahead: also what stands still in the air shows where it goes. */
  paintHead([x, y], angle, size, colour) {
    const { context } = this;
    context.fillStyle = colour;
    context.beginPath();
    context.arc(x, y, size, angle + Math.PI / 3, angle - Math.PI / 3);
    context.lineTo(x + Math.cos(angle) * size * HEAD, y + Math.sin(angle) * size * HEAD);
    context.fill();
  }

  paintCross([x, y], colour) {
    Object.assign(this.context, { strokeStyle: colour, lineWidth: 2.6, lineCap: 'round' });
    this.line(x - SIZE, y - SIZE, x + SIZE, y + SIZE);
    this.line(x - SIZE, y + SIZE, x + SIZE, y - SIZE);
  }

  line(x0, y0, x1, y1) {
    this.context.beginPath();
    this.context.moveTo(x0, y0);
    this.context.lineTo(x1, y1);
    this.context.stroke();
  }

  /** As wide as its number is large, with its rate beside it. */
  paintFlow(flow) {
    const { curve, word, spot } = this.way(flow, [`${flow.count}/s`]);
    if (!curve) return;
    const { context } = this;
    const colour = this.colours[TONES[flow.kind]];
    Object.assign(context, { globalAlpha: 0.35, strokeStyle: colour, lineWidth: 2 + 1.2 * Math.log2(flow.count), lineCap: 'round' });
    context.stroke(new Path2D(pathData(curve)));
    context.globalAlpha = 1;
    if (spot) this.paintLabel(word, spot, colour);
  }

  /**
   * A label stands still while its dot passes, so that it can be read. Where another stands it is left out; and what one member
   * says to many at once is written once, however briefly on each way.
   */
  paintLabel(label, { x, y, align }, colour, said = '') {
    const { context } = this;
    const box = { ...boxOf({ x, y, align }, widthOf(label)), said };
    if (this.labels.some((other) => touch(box, other) || (said && other.said === said))) return;
    this.labels.push(box);
    Object.assign(context, { textAlign: align, font: FONT, lineWidth: 3.5, strokeStyle: this.colours.panel, fillStyle: colour });
    context.strokeText(label, x, y);
    context.fillText(label, x, y);
  }
}

/** What a label must not cover at Overview and Components. */
function cardsOf({ title, fold, machines, client, etcd, apiserver, scheduler, controllers, area, strips }) {
  const boxes = [title, machines?.names.length && fold, client, etcd, apiserver, scheduler, controllers, area, ...strips];
  return boxes.filter(Boolean).map(({ x, y, w, h }) => ({ left: x, right: x + w, top: y, bottom: y + h }));
}

const widthOf = (word) => word.length * LETTER; // measuring would make the browser recalculate the page's styles

const ease = (t) => (t < 0.5 ? 2 * t * t : 1 - (2 - 2 * t) ** 2 / 2);

/** Any colour the browser can paint as #rrggbb, also those a gradient's parser would refuse. */
function plainColour(colour) {
  const dot = new OffscreenCanvas(1, 1).getContext('2d');
  dot.fillStyle = colour;
  dot.fillRect(0, 0, 1, 1);
  const [red, green, blue] = dot.getImageData(0, 0, 1, 1).data;
  return `#${[red, green, blue].map((part) => part.toString(16).padStart(2, '0')).join('')}`;
}
