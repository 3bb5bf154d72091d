// The canvas below the picture, on which very many nodes are painted at once.
import { TONES, farTiles, paintTiles } from './draw/far.js';

const COLOURS = ['panel', 'line', 'ink', 'mute', ...TONES];
const TOKENS = { make: 'wait' }; // as in cards.css

const EVERY = 150; // milliseconds from one painting to the next, at least: what waits is painted with the next second

export class Far {
  constructor(canvas) {
    this.canvas = canvas;
    this.context = canvas.getContext('2d');
  }

  /** Whether it was painted long enough ago to be painted again because something changed. */
  get isDue() {
    return performance.now() - (this.painted ?? -EVERY) >= EVERY;
  }

  /** Paint the nodes of a far plan, `scale` pixels of the screen for each of the picture's; of any other plan nothing. */
  paint(state, plan, now, scale) {
    this.canvas.style.visibility = plan.isFar ? '' : 'hidden';
    if (!plan.isFar) return;
    this.painted = performance.now();
    const ratio = scale * (devicePixelRatio || 1);
    const [wide, high] = [Math.round(plan.width * ratio), Math.round(plan.height * ratio)];
    if (this.canvas.width !== wide || this.canvas.height !== high) Object.assign(this.canvas, { width: wide, height: high });
    const { context } = this;
    context.setTransform(1, 0, 0, 1, 0, 0);
    context.clearRect(0, 0, wide, high);
    const close = (ratio * plan.width) / plan.seen.w;
    context.setTransform(close / plan.detail, 0, 0, close / plan.detail, -plan.seen.x * close, -plan.seen.y * close);
    this.colours ??= this.readColours();
    paintTiles(context, farTiles(state, plan, now), plan.squares, this.colours);
  }

  /** As the page has them now; a canvas knows no custom properties. */
  readColours() {
    return Object.fromEntries(COLOURS.map((name) => {
      this.canvas.className = name.startsWith('workload') ? name : '';
      this.canvas.style.color = `var(--${TOKENS[name] ?? name}, var(--hue))`;
      return [name, getComputedStyle(this.canvas).color];
    }));
  }
}
