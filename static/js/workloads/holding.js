// @ts-check
// Keeps the rows of the controller manager's card in their places while the pointer or the keyboard's focus is on
// them, and pages through the folded ones.

/** @type {(target: EventTarget | null) => boolean} */
const isInRows = (target) => target instanceof Element && Boolean(target.closest('[data-rows]'));

export class HeldRows {
  /** @type {{ order: string[], page: number } | undefined} The part of a view that layout.js reads. */
  view = undefined;
  isPointed = false;
  isFocused = false;

  /**
   * @param {SVGElement} svg
   * @param {() => string[]} drawnOrder
   * @param {() => void} redraw
   */
  constructor(svg, drawnOrder, redraw) {
    this.drawnOrder = drawnOrder;
    this.redraw = redraw;
    // A finger leaves after each tap, so the rows wait for its next tap elsewhere.
    document.addEventListener('pointerover', ({ target }) => this.update({ isPointed: isInRows(target) }));
    svg.addEventListener('pointerleave', ({ pointerType }) => {
      if (pointerType !== 'touch') this.update({ isPointed: false });
    });
    svg.addEventListener('focusin', ({ target }) => {
      this.update({ isFocused: isInRows(target) && /** @type {Element} */ (target).matches(':focus-visible') });
    });
    svg.addEventListener('focusout', ({ relatedTarget }) => {
      if (!isInRows(relatedTarget)) this.update({ isFocused: false });
    });
    svg.addEventListener('click', ({ target }) => {
      if (/** @type {Element} */ (target).closest('[data-next-rows]')) this.showNext();
    });
  }

  /** @param {{ isPointed?: boolean, isFocused?: boolean }} changes */
  update(changes) {
    Object.assign(this, changes);
    if (this.isPointed || this.isFocused) this.view ??= { order: this.drawnOrder(), page: 0 };
    else if (this.view) {
      this.view = undefined;
      this.redraw();
    }
  }

  /** Rows that came during the hold also keep their places. */
  keepOrder() {
    if (this.view) this.view.order = this.drawnOrder();
  }

  showNext() {
    this.view = { order: this.drawnOrder(), page: (this.view?.page ?? 0) + 1 };
    this.redraw();
  }
}
