// @ts-check
// Drags an item onto its target, with a mouse, a pen or a finger.
import { choiceAt, closest } from './input.js';

const STILL = { item: 6, button: 14 }; // pixels that a pointer may move in a click
const SCROLL = { edge: 36, step: 12, interval: 30 }; // a diagram that does not fit scrolls near its edges

export class Drag {
  /** @type {{ event: PointerEvent, item: HTMLElement, still: number } | null} */
  press = null;
  /** @type {PointerEvent | null} The last move of a drag. */
  last = null;
  /** The release after a drag, also after a canceled one, is no click. */
  wasDragged = false;
  scrolling = 0;

  /**
   * @param {import('./acting.js').Acting} acting
   * @param {HTMLElement} drawing
   * @param {(isDragging: boolean) => void} onChange
   */
  constructor(acting, drawing, onChange) {
    this.acting = acting;
    this.drawing = drawing;
    this.onChange = onChange;
    document.addEventListener('pointerdown', (event) => this.begin(event), true);
    document.addEventListener('pointermove', (event) => this.isOwn(event) && this.move(event));
    document.addEventListener('pointerup', (event) => this.isOwn(event) && this.drop(event));
    document.addEventListener('pointercancel', (event) => this.isOwn(event) && this.cancel());
    drawing.addEventListener(
      'click',
      (event) => this.wasDragged && event.detail && event.stopImmediatePropagation(),
      true,
    );
  }

  /** @param {PointerEvent} event */
  isOwn = (event) => event.pointerId === this.press?.event.pointerId;

  /** @param {PointerEvent} event */
  begin(event) {
    if (!event.isPrimary) return;
    this.cancel();
    this.wasDragged = false;
    const item = closest(event, '#by-hand [data-work-item]');
    if (event.button || !item?.querySelector('[data-target]') || !this.acting.urls) return;
    this.press = { event, item, still: closest(event, 'button, summary') ? STILL.button : STILL.item };
  }

  /** @param {PointerEvent} event */
  move(event) {
    if (!this.press) return;
    const { event: start, item, still } = this.press;
    const distance = Math.hypot(event.clientX - start.clientX, event.clientY - start.clientY);
    if (!this.last && (distance < still || !item.isConnected)) return;
    if (!this.last) {
      this.wasDragged = true;
      this.acting.card.box.setPointerCapture(event.pointerId); // nothing in the diagram reacts to the pointer
      this.acting.select(item.id);
      this.scrolling = setInterval(() => this.scroll(), SCROLL.interval);
      this.onChange(true);
    }
    this.last = event;
    this.follow(item, event);
  }

  /** @type {(item: HTMLElement, event: PointerEvent) => void} */
  follow(item, event) {
    const { acting } = this;
    const { left, width, bottom } = (item.querySelector('.work-shape') ?? item).getBoundingClientRect();
    const from = acting.marks.pointAt({ clientX: left + width / 2, clientY: bottom });
    const { x, y } = acting.marks.pointAt(event);
    const choice = choiceAt(acting, event);
    acting.drag = { subject: item.dataset.workItem ?? '', from, to: { x, y } };
    if (choice) acting.aim(choice);
    else if (acting.offered) acting.withdraw();
    acting.draw();
  }

  scroll() {
    if (!this.press || !this.last) return;
    const { top, bottom } = this.drawing.getBoundingClientRect();
    const { clientY } = this.last;
    const direction = Number(clientY > bottom - SCROLL.edge) - Number(clientY < top + SCROLL.edge);
    const before = this.drawing.scrollTop;
    this.drawing.scrollTop += direction * SCROLL.step;
    if (this.drawing.scrollTop !== before) this.follow(this.press.item, this.last);
  }

  /** @param {PointerEvent} event */
  drop(event) {
    const choice = this.last && choiceAt(this.acting, event);
    if (!choice) return this.cancel();
    this.acting.confirm(choice);
    this.end();
  }

  /** Returns whether there was a drag. */
  cancel() {
    const wasDragging = Boolean(this.last);
    if (wasDragging) this.acting.select('');
    this.end();
    return wasDragging;
  }

  end() {
    const wasDragging = Boolean(this.last);
    Object.assign(this, { press: null, last: null });
    if (!wasDragging) return;
    clearInterval(this.scrolling);
    this.acting.drag = null;
    this.onChange(false);
  }
}
