// Keeps the top bar on one row: items that do not fit move into the menu, in the order of their `data-overflow`.
// An item with `data-in-menu` always moves.

export class Bar {
  constructor(bar) {
    this.bar = bar;
    this.overflow = bar.querySelector('#menu-overflow');
    const items = [...bar.querySelectorAll('[data-overflow]')].sort((one, other) => one.dataset.overflow - other.dataset.overflow);
    this.places = new Map(items.map((item) => [item, item.parentNode.insertBefore(new Comment(), item)]));
    addEventListener('resize', () => this.fit()); // before the next paint; the diagram may take longer
    bar.dataset.fitted = 'true';
    this.fit();
  }

  get isTight() {
    return this.bar.scrollWidth > this.bar.clientWidth;
  }

  /** Call this when the bar's width or its text has changed. */
  fit() {
    const focused = document.activeElement;
    for (const [item, place] of this.places) if (place.nextSibling !== item) place.after(item);
    for (const item of this.places.keys()) if ((this.isTight || 'inMenu' in item.dataset) && item.offsetWidth) this.overflow.prepend(item);
    if (focused !== document.activeElement) focused?.focus();
  }
}
