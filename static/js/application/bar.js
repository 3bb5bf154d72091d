// @ts-check
// The line above the Application view: what is shown, and the links that change it.
/** @import {Card, Document} from './types.js' */
import { setText } from '../dom.js';
import { soleGroup } from './layout.js';

/** @typedef {{focus?: string[], namespace?: string, request?: string, workload?: string}} Scope The part of the cluster to show. */

export class Bar {
  root = /** @type {HTMLElement} */ (document.getElementById('application-bar'));
  select = /** @type {HTMLSelectElement} */ (this.root.querySelector('select'));
  back = /** @type {HTMLElement} */ (document.getElementById('application-back'));
  levels = [...this.root.querySelectorAll('button')].filter(({ value }) => value);

  /** @param {(scope: Scope | null) => void} choose Null returns to the focus of the lab step or demo scene. */
  constructor(choose) {
    this.choose = choose;
    this.select.addEventListener('change', () => choose({ namespace: this.select.value }));
  }

  /** @type {(level: string, canGoBack: boolean) => void} */
  setDistance(level, canGoBack) {
    for (const button of this.levels) button.setAttribute('aria-pressed', String(button.value === level));
    this.back.hidden = !canGoBack;
  }

  /** @param {string} text */
  setNotes(text) {
    setText(this.root.querySelector('#application-notes'), text);
  }

  /** @type {(content: Document, scope: Scope, selected: Pick<Card, "subject" | "request"> | undefined, canReturn: boolean) => void} */
  draw(content, { focus = [], namespace = '', request, workload }, selected, canReturn) {
    this.setNotes([soleGroup(content)?.label, ...content.notes].filter(Boolean).join(' · '));
    this.root.dataset.focus = focus.join(' '); // the editor of labs stores it with a step
    const subject = selected?.subject ?? '';
    const isRequest = request || focus.some((each) => each.startsWith('packet/'));
    this.offer('all', isRequest || (focus.length && content.omitted && !workload), {});
    this.offer('focus', subject && String(focus) !== subject, { focus: [subject] });
    this.offer('request', selected?.request && selected.request !== request, { request: selected?.request });
    this.offer('step', canReturn, null);
    const names = [...new Set([...content.namespaces, namespace])].filter(Boolean);
    const [all, ...listed] = this.select.options;
    if (String(names) !== String(listed.map(({ value }) => value))) {
      this.select.replaceChildren(all, ...names.map((name) => new Option(name)));
    }
    if (this.select.value !== namespace) this.select.value = namespace;
    this.select.hidden = Boolean(focus.length || request) || (names.length < 2 && !namespace);
  }

  /** @type {(name: string, isOffered: unknown, scope: Scope | null) => void} */
  offer(name, isOffered, scope) {
    const button = /** @type {HTMLElement} */ (this.root.querySelector(`[data-scope="${name}"]`));
    if (!isOffered && button === document.activeElement) this.root.focus();
    button.hidden = !isOffered;
    button.onclick = () => this.choose(scope);
  }
}
