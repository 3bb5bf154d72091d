// @ts-check
// Keeps the top bar on one row: items that do not fit move into the menu, in the order of their `data-overflow`.
// An item also moves while the page holds back the group that its `data-controls` names.

export class Bar {
  /** @param {HTMLElement} bar */
  constructor(bar) {
    this.bar = bar;
    const items = /** @type {HTMLElement[]} */ ([...bar.querySelectorAll('[data-overflow]')]);
    items.sort((one, other) => Number(one.dataset.overflow) - Number(other.dataset.overflow));
    this.places = new Map(items.map((item) => [item, new Comment()]));
    for (const [item, place] of this.places) item.before(place);
    addEventListener('resize', () => this.fit()); // before the next paint; the diagram may take longer
    document.addEventListener('levelchange', () => this.isTight && this.fit());
    document.addEventListener('pane:opened', () => this.isTight && this.fit()); // the diagram brings its controls
    document.addEventListener('controls:changed', () => this.fit());
    bar.dataset.fitted = 'true';
    this.fit();
  }

  get isTight() {
    return this.bar.scrollWidth > this.bar.clientWidth;
  }

  /** Call this when the bar's width or its text has changed. */
  fit() {
    const focused = /** @type {HTMLElement | null} */ (document.activeElement);
    const menu = this.bar.querySelector('#menu-overflow');
    const hidden = document.body.dataset.hiddenControls?.split(' ');
    for (const [item, place] of this.places) {
      const isHidden = item.dataset.controls && hidden?.includes(item.dataset.controls);
      if (isHidden && item.parentNode !== menu) menu?.append(item);
      if (!isHidden && place.nextSibling !== item) place.after(item);
    }
    this.bar.dataset.fitting = 'true'; // the style sheet then reserves room for a longer health label
    for (const item of this.places.keys()) if (this.isTight) menu?.append(item);
    delete this.bar.dataset.fitting;
    if (focused !== document.activeElement) focused?.focus();
  }
}
