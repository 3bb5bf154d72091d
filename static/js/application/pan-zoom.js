// @ts-check
// Pans and zooms the Application view. Panning scrolls its pane, so the wheel, one finger and the keyboard need no code.
/** @import {Size} from './types.js' */
import { listenEverywhere } from '../keys.js';
import { clamp } from '../words.js';

const [STEP, SCALE_MIN, SCALE_MAX] = [1.25, 0.1, 4];
const WHEEL = 30; // pixels of the wheel for one step
const STILL = 5; // pixels that a pointer may move in a click

/** @param {TouchEvent} event */
const spanOf = ({ touches: [one, other] }) => other && Math.hypot(one.pageX - other.pageX, one.pageY - other.pageY);

export class PanZoom {
  /** @type {number | null} The user's scale. */
  scale = null;

  /** @param {{root: Element, scroller: HTMLElement, svg: Element, layout: Size | null, scale: number, draw(): void}} view */
  constructor(view) {
    this.view = view;
    /** @type {Record<string, () => void>} */
    const keys = { '+': () => this.zoom(STEP), '-': () => this.zoom(1 / STEP), 0: () => this.fit() };
    listenEverywhere({ ...keys, '=': keys['+'] });
    for (const button of view.root.querySelectorAll('[data-zoom]'))
      button.addEventListener('click', keys[button.getAttribute('data-zoom') ?? '']);
    this.listenForDrag(view.scroller);
    this.listenForPinch(view.scroller);
  }

  /** @param {HTMLElement} pane */
  listenForDrag(pane) {
    let distance = 0;
    pane.addEventListener('pointerdown', () => (distance = 0));
    pane.addEventListener('pointermove', ({ buttons, pointerType, pointerId, movementX, movementY }) => {
      if (buttons !== 1 || pointerType !== 'mouse') return;
      distance += Math.hypot(movementX, movementY);
      if (distance > STILL) pane.setPointerCapture(pointerId); // the pane gets the click, instead of a card
      pane.scrollBy(-movementX, -movementY);
    });
  }

  /** @param {HTMLElement} pane */
  listenForPinch(pane) {
    let span = 0;
    pane.addEventListener('touchstart', (event) => (span = spanOf(event)));
    pane.addEventListener('touchmove', (event) => {
      if (span && spanOf(event)) this.zoom(spanOf(event) / span, event.touches[0]);
      span = spanOf(event);
    });
    pane.addEventListener('wheel', (event) => {
      if (!event.ctrlKey) return;
      event.preventDefault();
      this.zoom(STEP ** clamp(-event.deltaY / WHEEL, -1, 1), event);
    });
  }

  /** @type {(factor: number, pointer?: {clientX: number, clientY: number}) => void} What is at the pointer stays there. */
  zoom(factor, pointer) {
    const { scroller, svg, scale } = this.view;
    const [pane, before] = [scroller, svg].map((each) => each.getBoundingClientRect());
    if (!before.width) return;
    const { clientX: x = pane.x + pane.width / 2, clientY: y = pane.y + pane.height / 2 } = pointer ?? {};
    this.scale = clamp((this.scale ?? scale) * factor, SCALE_MIN, SCALE_MAX);
    this.view.draw();
    const after = svg.getBoundingClientRect();
    const growth = after.width / before.width;
    scroller.scrollBy(after.x + (x - before.x) * growth - x, after.y + (y - before.y) * growth - y);
  }

  /** Shows everything, even if the text gets small. */
  fit() {
    const { scroller, layout, scale } = this.view;
    if (!layout || !scroller.offsetWidth) return;
    const whole = Math.min((scroller.offsetWidth - 1) / layout.width, (scroller.offsetHeight - 1) / layout.height);
    this.scale = whole < scale ? whole : null;
    this.view.draw();
  }
}
