// @ts-check
// Keeps the drawing in place while the pointer rests on it, where the inspector has no room of its own (decision 110).
// The diagram's pane then crops the drawing, until the pointer leaves or the cropped part has a failure.
import { isPointerOnDiagram } from '../pointer.js';
import { freeSide } from './layout.js';

const FAILING = '[data-tone="bad"], .failing, .member.down';
const MARGIN = 24; // pixels around the pointer that stay in sight

export class DrawingHold {
  /** @type {DOMRect | null} The drawing's box when the hold began. */
  box = null;
  pointerX = 0;

  /** @param {HTMLElement} pane */
  constructor(pane) {
    this.pane = pane;
    this.stage = /** @type {HTMLElement} */ (pane.querySelector('#stage'));
    for (const type of /** @type {const} */ (['pointermove', 'pointerdown']))
      this.stage.addEventListener(type, ({ clientX }) => (this.pointerX = clientX));
    this.stage.addEventListener('mouseleave', () => this.end());
    addEventListener('resize', () => this.end());
    document.addEventListener('diagram:drawn', () => this.endIfCropsFailure());
  }

  /** The horizontal extents of what fails. */
  failures() {
    const boxes = [...this.stage.querySelectorAll(FAILING)].map((element) => element.getBoundingClientRect());
    return boxes.filter(({ width }) => width > 0);
  }

  /**
   * Returns the side at which a column of `width` pixels hides neither the pointer's target nor a failure, or null.
   * @param {number} width
   */
  sideFor(width) {
    const pointer = { left: this.pointerX - MARGIN, right: this.pointerX + MARGIN };
    return freeSide(this.pane.getBoundingClientRect(), width, [pointer, ...this.failures()]);
  }

  /** Call this before the panes change. */
  begin() {
    if (isPointerOnDiagram()) this.box ??= this.stage.getBoundingClientRect();
  }

  /** Call this after the panes have changed. */
  apply() {
    if (!this.box) return;
    const pane = this.pane.getBoundingClientRect();
    const isCropped = this.pointerX < pane.left || this.pointerX > pane.right;
    const isUnneeded = pane.left === this.box.left && pane.width === this.box.width;
    if (isCropped || isUnneeded) return this.end();
    Object.assign(this.stage.style, { width: `${this.box.width}px`, marginLeft: `${this.box.left - pane.left}px` });
    this.pane.toggleAttribute('data-holds-drawing', true);
    this.endIfCropsFailure();
  }

  endIfCropsFailure() {
    if (!this.box) return;
    const pane = this.pane.getBoundingClientRect();
    if (this.failures().some(({ left, right }) => left < pane.left - 1 || right > pane.right + 1)) this.end();
  }

  end() {
    if (!this.box) return;
    this.box = null;
    Object.assign(this.stage.style, { width: '', marginLeft: '' });
    this.pane.removeAttribute('data-holds-drawing');
  }
}
