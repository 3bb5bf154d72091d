// @ts-check
// The box of the card in the diagram, and the line below the diagram.
// core/web/dashboard/parts/by_hand renders the card.
/** @import {Plan, State} from '../layout/types.js' */
import { html, setText } from '../dom.js';
import { tr } from '../language.js';
import { ownView } from '../level.js';
import { openDetail } from '../parts/open.js';
import { updateChildren } from '../update-dom.js';
import * as layout from './layout.js';

/** @type {(root: ParentNode, selector: string) => HTMLElement[]} */
export const all = (root, selector) => /** @type {HTMLElement[]} */ ([...root.querySelectorAll(selector)]);

/** @param {string} [role] The card stands for the loop that it replaces, too. */
const subjectsOf = (role) => `by-hand/${role} ${role === 'scheduler' ? 'scheduler/' : `controller/${role}`}`;

/**
 * Names what each element stands for, so that a highlight finds it (spotlight.js).
 * A Pod on a node has its own shape there.
 * @type {(content: ParentNode, state: State) => void}
 */
function markSubjects(content, { tables }) {
  for (const card of all(content, '.by-hand')) {
    card.dataset.contains = `by-hand/ ${subjectsOf(card.dataset.role)}`;
  }
  for (const tab of all(content, '[data-by-hand-tab][aria-pressed="false"]')) {
    tab.dataset.contains = subjectsOf(tab.dataset.byHandTab);
  }
  for (const item of all(content, '[data-work-item^="pod/"]')) {
    const subject = item.dataset.workItem ?? '';
    if (!tables.pods.get(subject.slice('pod/'.length))?.node) item.dataset.contains = subject;
    else if (item.closest('[data-role="scheduler"][data-read-only]')) item.remove(); // a recording's card can be older
  }
}

export class Card {
  stage = /** @type {HTMLElement} */ (document.getElementById('stage'));
  box = html('div', { id: 'by-hand', hidden: '' });
  /** It has the way back to the card in another view, and otherwise the preview. */
  line = html('div', { id: 'by-hand-line', hidden: '' });
  summary = html('span');
  hasPreview = false;
  placed = '';

  /** @param {import('../picture.js').Picture} picture */
  constructor(picture) {
    this.picture = picture;
    const back = html('button', { type: 'button', class: 'button small' }, tr('Show your work'));
    back.dataset.showLevel = 'components';
    this.line.append(html('p', { class: 'by-hand-back' }, this.summary, back));
    document.getElementById('part')?.before(this.box);
    picture.viewport?.after(this.line);
  }

  /** @returns {HTMLElement | null} */
  get section() {
    return this.box.querySelector('.by-hand');
  }

  /**
   * Shows or hides the line, before the picture measures its pane. Returns the layout, if the diagram has the card.
   * @param {State} state
   */
  prepare({ manualRoles }) {
    const hasRole = manualRoles.length > 0;
    const isElsewhere = Boolean(ownView()) && !openDetail();
    const isReplaced = Boolean(this.picture.reconciliation);
    const isShown = hasRole && !isElsewhere && !isReplaced;
    this.box.toggleAttribute('hidden', !isShown);
    this.stage.toggleAttribute('data-has-card', isShown);
    this.line.toggleAttribute('hidden', !hasRole || isReplaced || (isShown && !this.hasPreview));
    return isShown ? layout : undefined;
  }

  /** @param {Plan} plan */
  place({ card }) {
    const placed = JSON.stringify([card, this.picture.scale]);
    if (card && placed !== this.placed) this.picture.placeOver(this.box, card);
    this.placed = placed;
  }

  /** @type {(text: string, state: State, adjust?: (content: DocumentFragment) => void) => void} */
  show(text, state, adjust) {
    const template = html('template');
    template.innerHTML = text;
    markSubjects(template.content, state);
    const waiting = all(template.content, '[data-count]').reduce((sum, { dataset }) => sum + Number(dataset.count), 0);
    const count = waiting || all(template.content, '.by-hand-body [data-work-item]').length;
    const title = template.content.querySelector('h2')?.textContent ?? '';
    setText(this.summary, count ? `${title} · ${tr('{count} to do', { count })}` : title);
    adjust?.(template.content);
    updateChildren(this.box, template.content);
  }
}
