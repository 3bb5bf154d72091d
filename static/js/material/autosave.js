// @ts-check
// Saves each `textarea[data-field]` shortly after you type, one request at a time, and retries until it is stored.
/** @import {UnsavedText} from './unsaved-texts.js' */
import { button, html, setText } from '../dom.js';
import { tr } from '../language.js';
import { post } from './requests.js';
import { UnsavedTexts } from './unsaved-texts.js';

const PAUSE = 600; // milliseconds after the last key
const RETRY = 3000;
const TIMEOUT = 20_000;

export class Autosave {
  /** The version of the draft after the last save. A list from before it has outdated texts. */
  version = 0;
  failure = '';
  timer = 0;
  /** @type {Promise<void>} */
  sending = Promise.resolve();
  shownTrouble = '';

  /**
   * @param {HTMLElement} pane
   * @param {{onSaved: () => void, onConflict: () => void}} listeners
   */
  constructor(pane, listeners) {
    this.pane = pane;
    this.listeners = listeners;
    this.texts = new UnsavedTexts(`cluster-viz.draft.${pane.dataset.draft}.`, () => localStorage);
    pane.addEventListener('input', ({ target }) => isField(target) && this.onInput(target));
    pane.addEventListener('keydown', (event) => {
      const endsLine = event.key === 'Enter' && !event.isComposing;
      if (endsLine && isField(event.target) && 'isLine' in event.target.dataset) event.preventDefault();
    });
    pane.addEventListener('focusout', ({ target }) => isField(target) && this.flush());
    document.addEventListener('visibilitychange', () => this.flush());
    addEventListener('beforeunload', (event) => this.texts.all.length && !this.texts.isKept && event.preventDefault());
    this.showTexts();
    this.flush();
  }

  get fields() {
    return [...this.pane.querySelectorAll('textarea')].filter(isField);
  }

  /** @param {HTMLTextAreaElement} field */
  textOf({ dataset }) {
    return this.texts.find(dataset.part ?? '', dataset.field ?? '');
  }

  /** @param {HTMLTextAreaElement} field */
  onInput(field) {
    this.texts.type(field.dataset.part ?? '', field.dataset.field ?? '', field.value, field.defaultValue);
    this.showState();
    this.flushAfter(PAUSE);
  }

  /** @param {number} delay */
  flushAfter(delay) {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.flush(), delay);
  }

  /** Sends what is unsaved. Resolves to whether the server has answered for all of it. */
  async flush() {
    this.sending = this.sending.then(() => this.sendAll());
    await this.sending;
    return !this.failure;
  }

  async sendAll() {
    this.failure = '';
    const waiting = this.texts.all.filter((text) => !text.refusal);
    for (const text of waiting) if (!this.failure) await this.send(text);
    if (this.texts.next) this.flushAfter(this.failure ? RETRY : PAUSE);
    this.showState();
    if (waiting.length && !this.failure) this.listeners.onSaved();
  }

  /** @param {UnsavedText} text */
  async send(text) {
    const { part, field: name, value, known } = this.texts.send(text);
    const body = new URLSearchParams({ part, field: name, value });
    for (const each of known) body.append('known', each);
    const result = await post(this.pane.dataset.save ?? '', body, AbortSignal.timeout(TIMEOUT));
    this.failure = result.failure ?? '';
    if (result.refusal && text.value === value) text.refusal = result.refusal;
    if (result.failure || result.refusal) return;
    const { kept = '', stored = value, version = 0 } = result;
    const field = this.fields.find((each) => this.textOf(each) === text);
    this.version = version;
    this.texts.confirm(text, value, kept, stored);
    if (field) showSaved(field, kept, stored);
    if (kept) this.listeners.onConflict();
  }

  /** Keeps a new list from replacing a text that is being edited, or that is newer. @param {number} listVersion */
  protectTexts(listVersion) {
    for (const field of this.fields) {
      const isInUse = field === document.activeElement || Boolean(this.textOf(field));
      field.toggleAttribute('hx-morph-skip', isInUse || listVersion < this.version);
    }
  }

  /** Fills the fields of a new list. */
  showTexts() {
    for (const field of this.fields.filter((each) => !each.hasAttribute('hx-morph-skip'))) {
      const value = this.textOf(field)?.value ?? field.defaultValue;
      if (field.value !== value) field.value = value;
    }
  }

  showState() {
    const refused = this.texts.all.filter((text) => text.refusal);
    const hasFailed = Boolean(this.failure || refused.length);
    const state = /** @type {HTMLElement} */ (document.getElementById('save-state'));
    const progress = this.texts.all.length ? tr('Saving…') : tr('Draft, saved');
    setText(state, hasFailed ? tr('Not saved') : progress);
    state.toggleAttribute('data-has-failed', hasFailed);
    const trouble = JSON.stringify([this.failure, refused.map(({ id }) => id)]);
    if (trouble === this.shownTrouble) return;
    this.shownTrouble = trouble;
    const notes = refused.map((text) => this.refusalNote(text));
    document.getElementById('unsaved')?.replaceChildren(...(this.failure ? [this.failureNote()] : []), ...notes);
  }

  failureNote() {
    const advice = this.texts.isKept
      ? tr('This browser keeps your text, and saves it as soon as it can.')
      : tr('Keep this tab open until your text is saved.');
    return html('p', {}, `${this.failure} ${advice}`);
  }

  /** @param {UnsavedText} text */
  refusalNote(text) {
    const copy = html('textarea', { readonly: '', 'aria-label': tr('Not saved') }, text.value);
    const discard = () => {
      this.texts.discard(text);
      this.showState();
      this.listeners.onSaved();
    };
    const reason = html('p', {}, text.refusal ?? '');
    return html('div', {}, reason, copy, button(tr('Discard this text'), discard, { class: 'button small' }));
  }
}

/**
 * @param {unknown} element
 * @returns {element is HTMLTextAreaElement}
 */
function isField(element) {
  return element instanceof HTMLTextAreaElement && 'field' in element.dataset;
}

/** `defaultValue` is the text that the server has. @type {(field: HTMLTextAreaElement, kept: string, stored: string) => void} */
function showSaved(field, kept, stored) {
  if (kept) field.setRangeText(kept, 0, 0, 'preserve');
  field.defaultValue = stored;
}
