// @ts-check
// Puts new HTML into the card without moving anything under the pointer, and keeps the keyboard's focus in it.
/** @import {Card} from './card.js' */
import { drawFigures } from '../incidents/figures.js';
import { follow } from '../spotlight.js';
import { all } from './card.js';
import { heldOrder } from './held-order.js';

/** @typedef {{ width: string, height: string }} Size */

const PEEK = 24; // pixels of an item that may be cut off while it counts as in sight

/** @param {Element} item Returns a copy that only keeps its place. */
function emptyPlace(item) {
  const copy = /** @type {HTMLElement} */ (item.cloneNode(true));
  for (const name of ['data-work-item', 'data-contains', 'data-selected', 'style']) copy.removeAttribute(name);
  for (const part of all(copy, '.work-choices, .work-detail, .timer')) part.remove();
  copy.toggleAttribute('data-done', true);
  copy.ariaHidden = 'true';
  return copy;
}

/** @type {(item: Element) => Size} */
function sizeOf(item) {
  const { width, height } = getComputedStyle(item);
  return { width, height };
}

/**
 * Arranges the items in `content` so that `pointed` stays where it is.
 * Returns the sizes that the first ones must keep.
 * @type {(content: DocumentFragment, pointed: Element) => Size[]}
 */
function holdItems(content, pointed) {
  const list = /** @type {HTMLElement} */ (pointed.parentElement);
  const shown = all(list, ':scope > *');
  const next = content.getElementById(list.id);
  if (!next) return []; // without work, the card has nothing to press by mistake
  const items = new Map([...next.children].map((item) => [item.id, item]));
  const ids = shown.map(({ id }) => id);
  const index = ids.indexOf(pointed.id);
  const { right, bottom } = list.getBoundingClientRect();
  const boxes = shown.map((item) => item.getBoundingClientRect());
  const inSight = boxes.filter((each) => each.right <= right + PEEK && each.bottom <= bottom + PEEK).length;
  const order = heldOrder(ids, [...items.keys()], index, inSight);
  if (!order.includes(pointed.id)) return [];
  next.replaceChildren(...order.map((id) => items.get(id) ?? emptyPlace(shown[ids.indexOf(id)])));
  return shown.slice(0, index + 1).map(sizeOf);
}

export class Updates {
  text = '';
  /** @type {Element | null} The item under the mouse. */
  pointed = null;
  isHeld = false;
  isFrozen = false;

  /**
   * @param {Card} card
   * @param {() => import('../layout/types.js').State} state
   * @param {() => void} onUpdate
   */
  constructor(card, state, onUpdate) {
    this.card = card;
    this.state = state;
    this.onUpdate = onUpdate;
    document.addEventListener('pointerover', (event) => this.point(event));
    document.documentElement.addEventListener('pointerleave', (event) => this.point(event));
  }

  /** A finger does not rest, and its first tap sends nothing. @param {PointerEvent} event */
  point({ target, pointerType }) {
    const element = /** @type {Element} */ (target);
    const isInList = pointerType !== 'touch' && element.closest('#by-hand .work-items');
    const before = this.pointed;
    this.pointed = isInList ? (element.closest('.work-item') ?? before) : null;
    const canCloseUp = !this.pointed || this.card.box.querySelector('.work-item[data-done]');
    if (this.isHeld && before !== this.pointed && canCloseUp) this.apply();
  }

  /** @param {boolean} isFrozen The card does not change while you drag an item. */
  freeze(isFrozen) {
    this.isFrozen = isFrozen;
    this.apply();
  }

  /** @param {string} text */
  show(text) {
    this.text = text;
    this.apply();
  }

  apply() {
    if (this.isFrozen) return;
    const { card, pointed } = this;
    const refocus = this.rememberFocus();
    const role = card.section?.dataset.role;
    /** @type {Size[]} */
    let sizes = [];
    card.show(this.text, this.state(), (content) => {
      const isSameRole = content.querySelector(`.by-hand[data-role="${role}"]`);
      if (pointed?.isConnected && isSameRole) sizes = holdItems(content, pointed);
    });
    this.isHeld = sizes.length > 0;
    const held = pointed?.parentElement ? all(pointed.parentElement, ':scope > *').slice(0, sizes.length) : [];
    for (const [index, item] of held.entries()) {
      item.style.flex = `0 0 ${sizes[index].width}`;
      if (item.hasAttribute('data-done')) item.style.height = sizes[index].height;
    }
    /** @type {any} */ (globalThis).htmx?.process(card.box);
    drawFigures();
    this.onUpdate();
    refocus();
    follow();
  }

  /** Returns a function that moves the focus to the next item, if the focused one is gone. */
  rememberFocus() {
    const { box } = this.card;
    const focused = document.activeElement;
    if (!focused || !box.contains(focused)) return () => {};
    const item = focused.closest('.work-item');
    const list = item?.parentElement?.id;
    const items = () => all(box, `[id="${list}"] > [data-work-item]`);
    const index = items().findIndex((each) => each === item);
    const focusVisible = focused.matches(':focus-visible');
    return () => {
      if (box.contains(document.activeElement)) return;
      const next = items().find(({ id }) => id === item?.id) ?? items()[index] ?? items().at(-1);
      const button = focusVisible ? next?.querySelector('button') : null;
      (button ?? box).focus({ preventScroll: !button });
    };
  }
}
