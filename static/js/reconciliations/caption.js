// @ts-check
// The caption below the diagram: who acted, what woke it, what it compared and what it wrote.
/** @import {Part, Reconciliation} from './types.js' */
import { setText } from '../dom.js';

/**
 * @typedef {object} Content
 * @property {'step' | 'follow'} mode
 * @property {string} title
 * @property {string} note What comes next, or the place in a trace.
 * @property {Reconciliation | null} shown
 */

const PARTS = /** @type {const} */ (['woken_by', 'compared', 'wrote']);

/** @param {HTMLElement} part */
function spokenPart(part) {
  const [label, text, detail] = [...part.children].map((line) => line.textContent);
  return detail ? `${label}: ${text} (${detail})` : `${label}: ${text}`;
}

export class Caption {
  /** @type {Element | null} */ opener = null;

  /** @param {HTMLElement} root */
  constructor(root) {
    this.root = root;
  }

  /** @param {string} selector */
  find(selector) {
    return /** @type {HTMLElement} */ (this.root.querySelector(selector));
  }

  /** @param {Content} content */
  show({ mode, title, note, shown }) {
    const { root } = this;
    if (root.hidden) this.opener = document.activeElement;
    root.hidden = false;
    root.dataset.mode = mode;
    setText(this.find('h2'), title);
    this.showNote(note);
    for (const name of PARTS) this.showPart(this.find(`[data-part-of="${name}"]`), shown?.[name] ?? null);
    this.find('[data-action="back"]').ariaDisabled = String(!shown?.index);
    const parts = PARTS.map((name) => this.find(`[data-part-of="${name}"]`)).filter((part) => !part.hidden);
    const spoken = [title, ...parts.map(spokenPart), note];
    setText(document.getElementById('reconciliation-status'), spoken.filter(Boolean).join('. '));
  }

  /**
   * A sentence about the next step ends with its reason, which that step repeats. It is left out if it does not fit.
   * @param {string} note
   */
  showNote(note) {
    const element = this.find('.position');
    element.title = note;
    setText(element, note);
    const lastClause = note.lastIndexOf(', ');
    const hasReason = this.root.dataset.mode === 'step' && lastClause > note.length / 3;
    if (hasReason && element.scrollWidth > element.clientWidth) setText(element, `${note.slice(0, lastClause)}.`);
  }

  /** @type {(element: HTMLElement, part: Part | null) => void} */
  showPart(element, part) {
    element.hidden = !part;
    setText(element.querySelector('.text'), part?.text ?? '');
    setText(element.querySelector('.detail'), part?.detail ?? '');
    element.title = [part?.text, part?.detail].filter(Boolean).join('\n'); // the caption has a fixed height
  }

  /** The keyboard focus returns to where it was before the caption opened. */
  hide() {
    const hadFocus = this.root.contains(document.activeElement);
    this.root.hidden = true;
    setText(document.getElementById('reconciliation-status'), '');
    if (!hadFocus) return;
    const opener = this.opener instanceof HTMLElement && this.opener.checkVisibility() ? this.opener : null;
    (opener ?? document.getElementById('diagram'))?.focus();
  }
}
