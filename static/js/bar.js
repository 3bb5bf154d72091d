// The top bar: what has no room on it goes into its menu "More", from the right. Nothing on it is ever cut.

const STAYS = '.crumb, #quorum, .grow, #counter, #pace, #clock, .menu, [data-big-button], [data-help]';

export class Bar {
  constructor(bar) {
    this.bar = bar;
    this.more = bar.querySelector('#more');
    this.items = [...bar.children]; // as they stand when there is room for all
    addEventListener('resize', () => this.isTight && this.fit()); // before it is painted; the picture may take its time
  }

  get isTight() {
    return this.bar.scrollWidth > this.bar.clientWidth;
  }

  /** The bar has another width, or longer words on it. */
  fit() {
    const sheet = this.more.querySelector('.sheet');
    if (sheet.childElementCount) this.bar.append(...this.items);
    this.more.hidden = true;
    const spare = this.items.filter((item) => !item.matches(STAYS) && item.offsetWidth);
    while (this.isTight && spare.length) {
      this.more.hidden = false;
      sheet.prepend(spare.pop());
    }
  }
}
