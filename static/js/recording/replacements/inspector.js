// @ts-check
// The inspector of a recording shows a subject's stored explanation and its states. Only a server can render the full panels.
import { button, html } from '../../dom.js';
import { timeText } from '../../history/markup.js';
import { barsOf } from '../../history/model.js';
import { tr } from '../../language.js';
import { explanationAt, recording } from '../content.js';

const FOLLOW = 'follow/'; // a recording has no such panel, and plays the write at once

/** @param {string} type */
const send = (type) =>
  document.dispatchEvent(new CustomEvent(type, { detail: { name: 'inspector', temporary: true } }));

/** @param {string} subject */
const select = (subject) => document.dispatchEvent(new CustomEvent('diagram:select', { detail: subject }));

/** @param {import('../../history/types.js').Lane} lane */
function statesOf(lane) {
  const items = barsOf(lane, [0, Infinity]).map(({ change: { at, state } }) => {
    const seek = () => document.dispatchEvent(new CustomEvent('history:seek', { detail: at }));
    return html('p', {}, button(timeText(at, 1), seek, { class: 'button small mono' }), ` ${state}`);
  });
  return [html('h3', {}, `${lane.kind} ${lane.name}`), ...items];
}

export class Inspector {
  subject = '';
  /** @type {string | null} */ at = null;
  /** @type {HTMLElement | null} */ opener = null;
  /** @type {object | null} */ shown = null;
  why = html('div');

  /** @param {HTMLElement} side */
  constructor(side) {
    this.side = side;
    this.panel = /** @type {HTMLElement} */ (side.querySelector('#inspector'));
  }

  get isOpen() {
    return Boolean(this.subject);
  }

  listen() {
    document.addEventListener('time:moved', () => this.refresh());
    document.addEventListener('click', (event) => {
      const link = event.composedPath().find((node) => node instanceof HTMLAnchorElement);
      if (!link?.hash) return;
      event.preventDefault();
      this.open(decodeURIComponent(link.hash.slice(1)), link);
    });
  }

  follow() {
    if (location.hash) this.open(location.hash.slice(1), null);
  }

  /** @type {(subject: string, opener: HTMLElement | null) => void} */
  open(subject, opener) {
    if (subject.startsWith(FOLLOW)) {
      document.dispatchEvent(new CustomEvent('reconciliation:follow', { detail: subject.slice(FOLLOW.length) }));
      return;
    }
    Object.assign(this, { subject, opener, shown: null });
    const title = html('h2', { tabindex: '-1' }, subject.replace(/^object\/|\/$/g, ''));
    const close = html(
      'button',
      { class: 'button close', type: 'button', 'data-close': '', 'aria-label': tr('Close') },
      '✕',
    );
    const lanes = recording.history.lanes.filter(
      (lane) => lane.subject === subject || (lane.kind === 'EndpointSlice' && `service/${lane.owner}` === subject),
    );
    this.panel.replaceChildren(close, title, this.why, ...lanes.flatMap(statesOf));
    this.side.dataset.open = 'true';
    send('pane:open');
    select(subject);
    this.refresh();
    title.focus();
  }

  close() {
    this.subject = '';
    delete this.side.dataset.open;
    this.panel.replaceChildren();
    send('pane:close');
    select('');
    this.opener?.focus();
  }

  refresh() {
    const explanation = explanationAt(Number(this.at));
    if (!this.subject || explanation === this.shown) return;
    this.shown = explanation;
    const answer = explanation.answers[this.subject];
    if (!answer?.reasons)
      return this.why.replaceChildren(
        html('p', { class: 'mute' }, tr('The recording has no explanation for this item at this time.')),
      );
    this.why.replaceChildren(
      html('p', { class: 'why' }, answer.question),
      html(
        'ul',
        { class: 'reasons' },
        ...answer.reasons.map(({ verdict, text }) => html('li', { class: verdict }, text)),
      ),
      html('p', { class: 'mute' }, tr('This explanation is from {time}.', { time: timeText(explanation.at) })),
    );
  }
}
