// @ts-check
// Keeps the top bar on one row: items that do not fit move into the menu, in the order of their `data-overflow`.
// An item also moves while the page holds back the group that its `data-controls` names.

const UNFOLDED_MAX = 1; // buttons; with more, the menu would show over 15 entries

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
    const helpCount = bar.querySelector('#help-count');
    if (helpCount) new ResizeObserver(() => this.fit()).observe(helpCount);
    bar.querySelector('#menu > summary')?.addEventListener('click', () => this.foldMenu());
    bar.dataset.fitted = 'true';
    this.fit();
  }

  get isTight() {
    return this.bar.scrollWidth > this.bar.clientWidth;
  }

  /** Closes the submenus, and folds the moved controls. Once you have opened those, they stay open. */
  foldMenu() {
    for (const submenu of this.bar.querySelectorAll('.submenu')) submenu.removeAttribute('open');
    const controls = this.bar.querySelector('#menu-controls');
    if (!controls) return;
    const buttons = [...controls.querySelectorAll('button')];
    const isUnfolded = buttons.filter((button) => isDisplayed(button, controls)).length <= UNFOLDED_MAX;
    if (isUnfolded === controls.hasAttribute('data-unfolded')) return;
    controls.toggleAttribute('data-unfolded', isUnfolded);
    controls.toggleAttribute('open', isUnfolded);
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

/**
 * Returns whether the element would be visible if `folded` were open.
 * @param {Element | null} element
 * @param {Element} folded
 * @returns {boolean}
 */
function isDisplayed(element, folded) {
  if (!element || element === folded) return true;
  return getComputedStyle(element).display !== 'none' && isDisplayed(element.parentElement, folded);
}
