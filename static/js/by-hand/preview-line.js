// @ts-check
// The line below the diagram: the request that you would send and its consequence, and then the response. It has a
// fixed height, so nothing moves. The body, and any text that the line cuts off, opens above it.
/** @import {Preview} from './requests.js' */
import { button, html, setText } from '../dom.js';
import { tr } from '../language.js';

export class PreviewLine {
  label = html('span', { class: 'mute' });
  request = html('code', { lang: 'en' });
  change = html('code', { lang: 'en', class: 'preview-change' });
  consequence = html('span', { id: 'by-hand-consequence' });
  details = html('div', { id: 'by-hand-body-text', role: 'group', tabindex: '0', hidden: '' });
  /** For a screen reader. The response goes to the page's own status line. */
  spoken = html('p', { class: 'visually-hidden', role: 'status' });

  /** @type {(line: HTMLElement, send: (event?: MouseEvent) => void) => void} */
  mount(line, send) {
    this.toggle = button(tr('Whole request'), () => this.open(this.details.hidden === true), {
      class: 'button small',
      'aria-expanded': 'false',
      'aria-controls': this.details.id,
    });
    this.send = button(tr('Send'), send, { class: 'button small first', 'data-by-hand-send': '' });
    this.details.ariaLabel = tr('Whole request');
    const first = html('p', { class: 'preview-request' }, this.label, this.request, this.change);
    const text = html('div', {}, first, html('p', { class: 'preview-consequence' }, this.consequence));
    this.root = html(
      'div',
      { class: 'by-hand-preview', tabindex: '-1' },
      text,
      this.toggle,
      this.details,
      this.send,
      this.spoken,
    );
    line.append(this.root);
  }

  /** @param {boolean} isOpen */
  open(isOpen) {
    this.details.hidden = !isOpen;
    this.toggle?.setAttribute('aria-expanded', String(isOpen));
  }

  /** @param {string} text */
  hint(text) {
    this.fill('idle', '', { lines: [], change: '', body: '', outlook: '', consequence: text });
    setText(this.spoken, '');
  }

  /** @type {(action: string, preview: Preview) => void} */
  offer(action, preview) {
    this.fill(preview.isMissing ? 'idle' : 'offered', preview.isMissing ? '' : tr('You would send'), preview, action);
    const { label, request, change, consequence } = this;
    setText(this.spoken, [label, request, change, consequence].map((part) => part.textContent).join(' '));
  }

  /** Without a quorum, the response takes several seconds. */
  showSending() {
    setText(this.label, tr('You are sending'));
  }

  /**
   * A harmful action keeps its warning beside the server's message.
   * @type {(preview: Preview, result: import('./requests.js').Result) => void}
   */
  report(preview, { isOk, text }) {
    const outlook = preview.outlook === 'harmful' ? 'harmful' : 'fine';
    const consequence = outlook === 'harmful' ? preview.consequence : text;
    const shown = isOk ? { outlook, consequence } : { outlook: 'refused', consequence: text };
    this.fill(isOk ? 'sent' : 'refused', isOk ? tr('You sent') : tr('Refused:'), { ...preview, ...shown });
    setText(this.spoken, '');
  }

  /** @type {(phase: string, label: string, preview: Preview, action?: string) => void} */
  fill(phase, label, { lines, change, body, outlook, consequence }, action = '') {
    if (!this.root) return;
    const hides = phase === 'idle' ? this.root : phase !== 'offered' && this.send;
    if (hides && hides.contains(document.activeElement)) this.root.focus(); // a hidden button would lose the focus
    Object.assign(this.root.dataset, { phase, outlook, previewed: action });
    setText(this.label, label);
    setText(this.request, lines.length > 1 ? `${lines.at(-1)} (+${lines.length - 1})` : (lines[0] ?? ''));
    setText(this.change, change);
    setText(this.consequence, consequence);
    const whole = [lines.join('\n'), body].filter(Boolean).join('\n\n');
    const isSame = this.details.textContent === consequence + whole;
    if (!isSame) this.details.replaceChildren(html('p', {}, consequence), html('pre', { lang: 'en' }, whole));
  }
}
