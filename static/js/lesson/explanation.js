// @ts-check
// Shows the explanation of a passed step in the diagram, with a line to its subject. While it is open, the body has
// `data-sequence="reading"`, and the lesson pane hides its own copy of the sentence (step-result.css).
import { on } from '../dom.js';
import { elementsFor, spots, visibleBox } from '../spotlight.js';
import { fits, lineBetween, place } from './placement.js';
import { isReplaying } from './replay.js';

/** @import {Box} from './placement.js' */

const WIDTHS = [780, 600, 460, 360, 280]; // pixels
const CONTENT = 'text, use, polygon, circle, button, th, td, #part :is(p, li, h3, h4), #matrix-details *';
const CONTENT_MAX = 500; // elements; a fuller diagram has no room
const POINTER_SIZE = 24; // pixels

/** @param {string} id */
const byId = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

export class Explanation {
  stage = byId('stage');
  root = byId('explanation');
  box = /** @type {HTMLElement} */ (this.root.querySelector('aside'));
  /** @type {string[]} The step's highlights. */
  patterns = [];
  /** @type {string[]} What has changed in the step, by preference. */
  changed = [];
  /** @type {Box | null} */
  placed = null;
  /** The pane's size and the subject's box when the place was chosen. */
  placedFor = '';
  /** @type {Box[]} */
  pointer = [];

  /** @param {() => void} onChange Called when it has opened or closed. */
  constructor(onChange) {
    this.onChange = onChange;
    this.stage.append(this.root);
    on('diagram:drawn', () => this.follow());
    on('levelchange', () => this.close());
    new ResizeObserver(() => this.follow()).observe(this.stage);
    byId('explanation-close').addEventListener('click', () => this.close());
    this.box.addEventListener('keydown', ({ key }) => key === 'Escape' && this.close());
    this.stage.addEventListener('pointermove', (event) => this.trackPointer(event));
    this.stage.addEventListener('pointerleave', () => (this.pointer = []));
  }

  get isOpen() {
    return !this.root.hidden;
  }

  /**
   * Opens it, unless the diagram lacks the subject or the room.
   * @type {(sentence: Element, patterns: string[], changed: string[]) => void}
   */
  open(sentence, patterns, changed) {
    Object.assign(this, { patterns, changed, placed: null, placedFor: '' });
    byId('explanation-text').replaceChildren(...sentence.cloneNode(true).childNodes);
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

  /** Keeps the line on the subject. The text moves only if the subject has, and never from under the pointer. */
  follow() {
    if (!this.isOpen) return;
    const pane = this.stage.getBoundingClientRect();
    const subject = this.findSubject(pane);
    if (!subject && !(isReplaying() && pane.width)) return this.close();
    if (subject) this.move(pane, subject);
    if (!this.placed) return this.close();
    this.drawPointer(this.placed, subject);
  }

  /** @type {(pane: DOMRect) => Box | undefined} The first drawn highlight. Of several matches, the one that has changed. */
  findSubject(pane) {
    /** @param {Element} element */
    const spotOf = (element) => spots([visibleBox(element)], pane)[0];
    for (const pattern of this.patterns) {
      const matches = elementsFor([pattern]).filter(spotOf);
      if (matches.length) return spotOf(matches.length > 1 ? this.changedAmong(matches) : matches[0]);
    }
    return undefined;
  }

  /** @type {(matches: Element[]) => Element} */
  changedAmong(matches) {
    for (const subject of this.changed) {
      const own = elementsFor([subject]);
      if (own.length === 1 && matches.includes(own[0])) {
        this.changed = [subject]; // so that the line stays with it
        return own[0];
      }
    }
    this.changed = isReplaying() ? this.changed : [];
    return matches[0];
  }

  /** @type {(pane: DOMRect, subject: Box) => void} */
  move(pane, subject) {
    const situation = String([pane.width, pane.height, ...Object.values(subject)].map(Math.round));
    const isInUse = this.box.matches(':hover') || isReplaying();
    const canStay = this.placed && fits(this.placed, pane, subject);
    if (situation === this.placedFor || (canStay && isInUse)) return;
    const elements = [...this.stage.querySelectorAll(CONTENT)].filter((each) => !this.root.contains(each));
    const content = spots(elements.map(visibleBox), pane);
    const scene = { pane, subject, content, reserved: this.placed ? [] : this.pointer };
    const sizes = WIDTHS.map((width) => this.measure(width));
    const best = content.length > CONTENT_MAX ? null : place(sizes, scene);
    this.placed = best ?? (isReplaying() ? this.placed : null);
    this.placedFor = situation;
    if (!this.placed) return;
    const { x, y, width } = this.placed;
    Object.assign(this.box.style, { translate: `${x}px ${y}px`, maxWidth: `${width}px` });
  }

  /** @param {number} widthMax Before the page's zoom for large windows. */
  measure(widthMax) {
    this.box.style.maxWidth = `calc(${widthMax}px * var(--grow))`;
    const { width, height } = this.box.getBoundingClientRect();
    return { width: Math.ceil(width), height: Math.ceil(height) };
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
