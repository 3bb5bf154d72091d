// @ts-check
// What you are about to do: the selected item, the choice that you aim at, and its preview. Nothing is sent before its
// preview is on the line. by-hand/input.js and by-hand/drag.js call this class.
/** @import {Choice, Shown} from './marks.js' */
/** @import {Preview} from './requests.js' */
import { say } from '../commands.js';
import { tr } from '../language.js';
import { all } from './card.js';
import { isRepeatable, loadPreview, sendAction } from './requests.js';

const PREFETCHED = 6; // previews for the targets of a selected item
const GHOST_TIME = 4000; // milliseconds for which a sent Pod waits for the diagram, at most

export class Acting {
  role = '';
  selected = ''; // the id of an item
  /** @type {Choice | null} The choice whose preview or response is on the line. */
  offered = null;
  /** Whether the diagram shows that choice too. */
  isAimed = false;
  isReported = false;
  /** Whether that choice is confirmed and waits for its preview, which nothing else may replace meanwhile. */
  isWaiting = false;
  /** @type {Map<string, Promise<Preview>>} */
  previews = new Map();
  /** @type {Map<string, number>} For each action, the number of presses that have no response yet. */
  sending = new Map();
  /** @type {Choice[]} */
  sent = [];
  /** @type {Shown['drag']} */
  drag = null;

  /**
   * @param {import('./card.js').Card} card
   * @param {import('./preview-line.js').PreviewLine} line
   * @param {import('./marks.js').Marks} marks
   * @param {(isOk: boolean) => void} onResponse
   */
  constructor(card, line, marks, onResponse) {
    this.card = card;
    this.line = line;
    this.marks = marks;
    this.onResponse = onResponse;
  }

  /** The card has no URLs in the past, or for a viewer. */
  get urls() {
    const isPresent = document.body.dataset.was !== 'true' && !this.card.box.hidden;
    const { previewUrl, actionUrl } = this.card.section?.dataset ?? {};
    return isPresent && previewUrl && actionUrl ? { previewUrl, actionUrl } : null;
  }

  /** @type {(button: HTMLElement) => Choice} A suggestion has the item and the target of the same choice. */
  choiceOf(button) {
    const action = button.dataset.action ?? '';
    const own = this.buttonsOf(action).find((each) => each.closest('[data-work-item]')) ?? button;
    const subject = own.closest('[data-work-item]')?.getAttribute('data-work-item') ?? '';
    return { action, subject, target: own.dataset.target ?? '' };
  }

  /** @param {string} action */
  buttonsOf = (action) => all(this.card.box, '[data-action]').filter((each) => each.dataset.action === action);

  /** @returns {HTMLElement | undefined} */
  get item() {
    return all(this.card.box, '[data-work-item]').find(({ id }) => id === this.selected);
  }

  /** The choices of the selected item that have a target. */
  get choices() {
    const { item } = this;
    const subject = item?.dataset.workItem ?? '';
    const buttons = item ? all(item, '[data-action][data-target]') : [];
    return buttons.map(({ dataset: { action = '', target = '' } }) => ({ action, subject, target }));
  }

  /** @param {string} id An empty one ends the selection. */
  select(id) {
    this.selected = this.urls ? id : '';
    for (const { action } of this.choices.slice(0, PREFETCHED)) this.previewOf(action);
    this.withdraw();
  }

  /** @param {string} action */
  previewOf(action) {
    const known = this.previews.get(action) ?? loadPreview(this.urls?.previewUrl ?? '', action);
    this.previews.set(action, known);
    return known;
  }

  /** Shows a choice on the line and in the diagram. @param {Choice} choice */
  aim(choice) {
    if (!this.urls || this.isWaiting || (this.isAimed && choice.action === this.offered?.action)) return;
    Object.assign(this, { offered: choice, isAimed: true, isReported: false });
    this.line.hint('');
    this.showPreview(choice);
    this.draw();
  }

  /** Resolves when the line has the preview, unless you aim elsewhere by then. @param {Choice} choice */
  async showPreview({ action }) {
    const preview = await this.previewOf(action);
    if (preview.isMissing) this.previews.delete(action);
    if (action !== this.offered?.action || this.isReported) return preview;
    this.offered.preview = preview;
    this.line.offer(action, preview);
    this.draw();
    return preview;
  }

  /** The line keeps the preview, so that you can reach its buttons. */
  leave() {
    this.isAimed = false;
    this.draw();
  }

  withdraw() {
    if (this.isWaiting) return this.draw();
    Object.assign(this, { offered: null, isAimed: false, isReported: false });
    this.line.hint(this.hintText);
    this.draw();
  }

  get hintText() {
    if (document.body.dataset.was === 'true') return tr('Return to the present to act.');
    if (!this.urls) return '';
    if (this.choices.length) return tr('Choose a marked target. To cancel, press Esc.');
    const canDrag = this.card.box.querySelector('.by-hand-body [data-work-item] [data-target]');
    if (canDrag) return tr('Drag an item to its target, or use its buttons. You see the request here first.');
    return tr('You see each request here before you send it.');
  }

  /** Sends a choice that is on the line. Any other one is only shown. @param {Choice} choice */
  async confirm(choice) {
    const { action } = choice;
    const url = this.urls?.actionUrl;
    if (action !== this.offered?.action) return this.aim(choice);
    const waiting = this.sending.get(action) ?? 0;
    if (!url || (waiting && !isRepeatable(action))) return;
    this.sending.set(action, waiting + 1);
    if (waiting) return;
    Object.assign(this, { selected: '', isReported: false, isWaiting: true });
    const preview = await this.showPreview(choice);
    this.isWaiting = false;
    if (!preview.isMissing) this.line.showSending();
    const result = preview.isMissing ? null : await this.sendEach(url, { ...choice, preview });
    this.sending.delete(action);
    if (result) this.report(choice, preview, result);
    this.draw();
  }

  /**
   * Sends one request for each press, in turn, and returns the last result. A refusal drops the remaining presses.
   * @type {(url: string, choice: Choice) => ReturnType<typeof sendAction>}
   */
  async sendEach(url, choice) {
    const result = await this.send(url, choice);
    const remaining = (this.sending.get(choice.action) ?? 0) - 1;
    this.sending.set(choice.action, remaining);
    return result.isOk && remaining > 0 ? this.sendEach(url, choice) : result;
  }

  /** @type {(url: string, choice: Choice) => ReturnType<typeof sendAction>} */
  async send(url, choice) {
    const forget = () => {
      this.sent = this.sent.filter((each) => each !== choice);
      this.draw();
    };
    this.sent.push(choice);
    const result = await sendAction(url, choice.action);
    setTimeout(forget, result.isOk ? GHOST_TIME : 0);
    return result;
  }

  /** @type {(choice: Choice, preview: Preview, result: import('./requests.js').Result) => void} */
  report(choice, preview, result) {
    const hasLine = !this.offered || this.offered.action === choice.action;
    this.previews.clear();
    if (hasLine) {
      Object.assign(this, { offered: choice, isAimed: false, isReported: true });
      this.line.report(preview, result);
    }
    say(result.text, result.isOk ? 'ok' : 'bad', result.isOk); // the next preview replaces the line
    this.onResponse(result.isOk);
  }

  /** Call this after the cluster or the card has changed, because a preview can then be wrong. */
  update() {
    const { role = '' } = this.card.section?.dataset ?? {};
    const { offered } = this;
    const isReported = this.isReported && role === this.role;
    this.role = role;
    this.previews.clear();
    if (!this.item || !this.urls) this.selected = '';
    const isOffered = offered && (this.drag || this.buttonsOf(offered.action).length > 0);
    if (!this.urls || !(isOffered || isReported || this.sending.size)) return this.withdraw();
    if (offered && !isReported && !this.sending.size) this.showPreview(offered);
    this.draw();
  }

  draw() {
    const { box } = this.card;
    const aimed = this.isAimed ? this.offered : null;
    const { selected, sent, drag } = this;
    for (const item of all(box, '[data-work-item]')) {
      item.toggleAttribute('data-selected', item.id === selected);
      item.toggleAttribute('data-dragging', item.id === selected && Boolean(drag));
    }
    for (const button of all(box, '[data-action]')) {
      const { action = '' } = button.dataset;
      button.toggleAttribute('data-selected', action === aimed?.action);
      button.ariaBusy = this.sending.has(action) ? 'true' : null;
    }
    const suggested = all(box, 'output [data-action]').map((button) => this.choiceOf(button));
    const targets = (selected ? this.choices : suggested).map(({ target }) => target);
    this.marks.draw({ targets, aimed, sent, drag });
  }
}
