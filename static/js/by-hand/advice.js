// @ts-check
// Opens *What would Kubernetes do?* in the card. It stays as it is while you read it, and closes after an action.
import { html } from '../dom.js';
import { closest } from './input.js';
import { query } from './requests.js';

export class Advice {
  /**
   * @param {import('./card.js').Card} card
   * @param {() => void} onChange
   */
  constructor(card, onChange) {
    this.card = card;
    this.onChange = onChange;
    card.box.addEventListener('click', (event) => {
      const asks = closest(event, '[data-by-hand-advice]');
      if (asks && event.detail < 2) this.open(asks);
      if (closest(event, '[data-by-hand-close], .work-others > summary')) this.close();
    });
  }

  get output() {
    return this.card.box.querySelector('output');
  }

  get isOpen() {
    return Boolean(this.output?.hasChildNodes());
  }

  /** A second press asks again, because the cluster may have changed. @param {HTMLElement} button */
  async open(button) {
    const { output, card } = this;
    const { adviceUrl = '', role = '' } = card.section?.dataset ?? {};
    button.ariaBusy = 'true';
    const { isOk, text } = await query(adviceUrl, { role });
    button.ariaBusy = null;
    if (!output?.isConnected) return; // another role is shown now
    if (isOk) output.innerHTML = text;
    else output.replaceChildren(html('p', { class: 'work-advice tone-bad' }, text));
    card.box.querySelector('.work-others')?.removeAttribute('open');
    this.onChange();
    const first = output.querySelector('[data-action]') ?? output.querySelector('button');
    if (button.matches(':focus-visible') && first instanceof HTMLElement) first.focus();
  }

  close() {
    const { output, card } = this;
    if (!output || !this.isOpen) return;
    const hadFocus = output.contains(document.activeElement);
    output.replaceChildren();
    if (hadFocus) /** @type {HTMLElement | null} */ (card.box.querySelector('[data-by-hand-advice]'))?.focus();
    this.onChange();
  }
}
