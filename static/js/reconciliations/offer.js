// @ts-check
// After a user's write, offers for a while to follow it.
import { setText } from '../dom.js';
import { tr } from '../language.js';

const OFFERED = 30_000; // milliseconds

export class Offer {
  timer = 0;

  /** @param {HTMLElement | null} button Absent for a read-only visitor. */
  constructor(button) {
    this.button = button;
  }

  /** @param {{ s: number, kind: string, name: string }} write An entry of the journal. Its number is its revision. */
  show({ s, kind, name }) {
    const { button } = this;
    if (!button) return;
    setText(
      button.querySelector('span'),
      tr('Follow the change to {kind} {name}', { kind, name: name.split('/').at(-1) }),
    );
    button.dataset.follow = String(s);
    button.hidden = false;
    this.hideLater(button);
  }

  /** @param {HTMLElement} button */
  hideLater(button) {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => (button.matches(':hover, :focus') ? this.hideLater(button) : this.hide()), OFFERED);
  }

  hide() {
    clearTimeout(this.timer);
    if (this.button) this.button.hidden = true;
  }
}
