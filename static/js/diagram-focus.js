// @ts-check
// What the diagram keeps unfolded: the selection, the matches of a filter, a step's subjects, and the groups that the
// user opened. It also marks the matches, so that the style sheet can dim everything else.
import { on } from './dom.js';
import { level, omittedAt } from './level.js';
import { matches } from './model/subjects.js';
import { aimsAtDiagram, onLeavingDiagram } from './pointer.js';
import { elementsFor } from './spotlight.js';

const SETTLING = 5000; // milliseconds for which there must be room before the diagram unfolds again

export class DiagramFocus {
  /** @type {Set<string>} */
  expanded = new Set();
  /** @type {Set<string> | null} */
  found = null;
  /** @type {string[]} */
  highlights = [];
  selected = '';
  /** The selection that is unfolded. It lags while the user aims at the diagram, or a clicked Pod would leave its group. */
  pinned = '';
  step = { index: 0, neededAt: 0 };

  /**
   * @param {HTMLElement} stage
   * @param {() => void} redraw
   */
  constructor(stage, redraw) {
    this.stage = stage;
    on('cv:filter', ({ subjects }) => (this.found = subjects && new Set(subjects)));
    on('diagram:highlight', (patterns) => (this.highlights = patterns));
    on('diagram:select', (subject) => this.select(subject));
    onLeavingDiagram(() => (this.pinned = this.selected));
    on('diagram:fold', (group) => this.toggle(group));
    for (const type of ['cv:filter', 'diagram:highlight', 'diagram:select', 'diagram:fold']) on(type, () => redraw());
    new MutationObserver(() => redraw()).observe(document.body, { attributeFilter: ['data-omit'] });
    on('diagram:drawn', () => {
      this.markSelection();
      this.markMatches();
    });
  }

  /** @param {string} subject */
  select(subject) {
    const isDrawn = this.stage.querySelector(`#picture [data-inspect="${CSS.escape(subject)}"]`);
    const needsUnfolding = subject && !isDrawn;
    this.selected = subject;
    if (needsUnfolding || !aimsAtDiagram()) this.pinned = subject;
  }

  /** The part of a view (layout/types.js) that this class decides. */
  get view() {
    const { expanded, selected, pinned, found, highlights } = this;
    const isPinned = (/** @type {string} */ subject) =>
      subject === pinned ||
      Boolean(found?.has(subject)) ||
      highlights.some((pattern) => (pattern.includes('*') ? matches(pattern, subject) : pattern === subject));
    const hasFocus = document.body.hasAttribute('data-has-focus');
    const hasSubjects = highlights.length > 0 || document.body.classList.contains('showing');
    const omit = omittedAt(level(), document.body.dataset);
    return { expanded, selected, isPinned, hasFocus, hasSubjects, highlights, omit, firstStep: this.step.index };
  }

  /**
   * Keeps a folding step for a while after it was last needed, so that a rollout does not fold and unfold in turn.
   *
   * @param {number} index
   */
  keepStep(index = 0) {
    const now = performance.now();
    if (index >= this.step.index || now - this.step.neededAt > SETTLING)
      this.step = { index: Math.max(0, index), neededAt: now };
  }

  forgetStep() {
    this.step.index = 0;
  }

  /**
   * The group's button is replaced by another, which gets the keyboard focus.
   *
   * @param {string} group
   */
  toggle(group) {
    if (!this.expanded.delete(group)) this.expanded.add(group);
    const refocus = () => {
      const button = this.stage.querySelector(`[data-folds="${CSS.escape(group)}"]`);
      if (button instanceof SVGElement) button.focus({ preventScroll: true });
    };
    document.addEventListener('diagram:drawn', refocus, { once: true });
  }

  /** The selected Pod's card can be new, because it was folded when its panel opened. */
  markSelection() {
    const cards = this.stage.querySelectorAll(
      `#picture .hit.open, #picture .hit[data-inspect="${CSS.escape(this.selected)}"]`,
    );
    for (const card of cards) card.classList.toggle('open', card.getAttribute('data-inspect') === this.selected);
  }

  markMatches() {
    if (!this.found && !this.stage.hasAttribute('data-filtered')) return;
    this.stage.toggleAttribute('data-filtered', Boolean(this.found));
    const matching = new Set(elementsFor([...(this.found ?? [])]));
    for (const element of [...this.stage.querySelectorAll('[data-match]'), ...matching]) {
      element.toggleAttribute('data-match', matching.has(element));
    }
  }
}
