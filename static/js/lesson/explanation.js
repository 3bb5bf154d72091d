// @ts-check
// Shows the explanation of a passed step in the diagram, with a line to its subject. While it is open, the body has
// `data-sequence="reading"`, and the lesson pane hides its own copy of the sentence (step-result.css).
import { on } from '../dom.js';
import { presented } from '../presentation.js';
import { elementsFor, spots, visibleBox } from '../spotlight.js';
import { costOf, fits, lineBetween, place } from './placement.js';
import { isReplaying } from './replay.js';
import { measureScene } from './scene.js';
import { chooseTarget, elementsOf } from './target.js';

/** @import {Box} from './placement.js' */
/** @import {Target} from './target.js' */

const WIDTHS = [780, 640, 540, 440, 340, 280, 220]; // pixels
const NARROW = 400; // pixels, below which the buttons get a row of their own
const POINTER_SIZE = 24; // pixels

/** @param {string} id */
const byId = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

export class Explanation {
  stage = byId('stage');
  root = byId('explanation');
  box = /** @type {HTMLElement} */ (this.root.querySelector('aside'));
  /** @type {Target | undefined} It is chosen once, so that the line never jumps to another Pod. */
  target;
  /** @type {(Box & {widthMax: number}) | null} */
  placed = null;
  /** The pane's size, the subject's box and the number of drawn elements when the place was last checked. */
  placedFor = '';
  /** @type {Box[]} */
  pointer = [];

  /** @param {() => void} onChange Called when it has opened or closed. */
  constructor(onChange) {
    this.onChange = onChange;
    this.stage.after(this.root);
    on('diagram:drawn', () => this.follow());
    on('levelchange', () => this.close());
    on('terminal:line', () => this.coversTerminal && this.close());
    new ResizeObserver(() => this.follow()).observe(this.stage);
    byId('explanation-close').addEventListener('click', () => this.close());
    this.box.addEventListener('keydown', ({ key }) => key === 'Escape' && this.close());
    this.stage.addEventListener('pointermove', (event) => this.trackPointer(event));
    this.stage.addEventListener('pointerleave', () => (this.pointer = []));
  }

  get isOpen() {
    return !this.root.hidden;
  }

  get coversTerminal() {
    return Boolean(this.placed && this.placed.y + this.placed.height > this.stage.offsetHeight);
  }

  /**
   * Opens it, unless the diagram lacks the subject or the room.
   * @type {(sentence: Element, patterns: string[], changed: string[]) => void}
   */
  open(sentence, patterns, changed) {
    Object.assign(this, { target: chooseTarget(patterns, changed), placed: null, placedFor: '' });
    byId('explanation-text').replaceChildren(...sentence.cloneNode(true).childNodes);
    const keepsHighlights = !this.target?.subject && elementsFor(presented.highlight).length > 1;
    this.root.toggleAttribute('data-has-ring', !keepsHighlights);
    this.root.hidden = false;
    this.follow();
    this.onChange();
  }

  close() {
    if (!this.isOpen) return;
    const hadFocus = this.box.contains(document.activeElement);
    this.root.hidden = true;
    this.onChange();
    if (hadFocus) (document.getElementById('lab-on') ?? byId('diagram')).focus();
  }

  /** Keeps the line on the subject. The text moves only if it would cover something, and never from under the pointer. */
  follow() {
    if (!this.isOpen) return;
    const pane = this.stage.getBoundingClientRect();
    const subject = this.target && spots(elementsOf(this.target).map(visibleBox), pane)[0];
    if (!subject && !(isReplaying() && pane.width)) return this.close();
    if (subject) this.move(pane, subject);
    if (!this.placed) return this.close();
    this.drawPointer(this.placed, subject);
  }

  /** @type {(pane: DOMRect, subject: Box) => void} */
  move(pane, subject) {
    const drawn = this.stage.getElementsByTagName('*').length;
    const situation = String([pane.width, pane.height, drawn, ...Object.values(subject)].map(Math.round));
    if (situation === this.placedFor || (this.placed && isReplaying())) return;
    const scene = measureScene(this.stage, subject);
    const canStay = scene && this.placed && fits(this.placed, scene);
    if (canStay && this.box.matches(':hover')) return;
    this.placedFor = situation;
    if (canStay && this.placed && costOf(this.placed, scene) < Infinity) return;
    const sizes = WIDTHS.map((width) => this.measure(width));
    this.placed = scene && place(sizes, { ...scene, reserved: [...scene.reserved, ...this.pointer] });
    if (!this.placed) return;
    const { x, y, widthMax } = this.placed;
    this.limitWidth(widthMax);
    this.box.style.translate = `${x}px ${y}px`;
  }

  /** @param {number} widthMax Before the page's zoom for large windows. */
  limitWidth(widthMax) {
    this.box.style.maxWidth = `calc(${widthMax}px * var(--grow))`;
    this.box.classList.toggle('narrow', widthMax < NARROW);
  }

  /** @param {number} widthMax */
  measure(widthMax) {
    this.limitWidth(widthMax);
    const { width, height } = this.box.getBoundingClientRect();
    return { width: Math.ceil(width), height: Math.ceil(height), widthMax };
  }

  /** @type {(box: Box, subject: Box | undefined) => void} A replay can start before the subject exists. */
  drawPointer(box, subject) {
    const [drawing, ring, line] = this.root.querySelectorAll(':scope > svg, :scope > svg > *');
    drawing.toggleAttribute('hidden', !subject);
    if (!subject) return;
    setAttributes(ring, { ...subject, rx: 10 });
    setAttributes(line, lineBetween(box, subject));
  }

  /** @param {PointerEvent} event */
  trackPointer({ clientX, clientY }) {
    const { left, top } = this.stage.getBoundingClientRect();
    const [x, y] = [clientX - left, clientY - top].map((center) => center - POINTER_SIZE / 2);
    this.pointer = [{ x, y, width: POINTER_SIZE, height: POINTER_SIZE }];
  }
}

/** @type {(element: Element, values: Record<string, number>) => void} Skips equal values, which would cause a frame. */
function setAttributes(element, values) {
  for (const [name, value] of Object.entries(values)) {
    if (element.getAttribute(name) !== String(value)) element.setAttribute(name, String(value));
  }
}
