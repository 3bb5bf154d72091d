// The inspector pane: the event log, or the panel that the address names. Panels come from the server. The open one is requested again
// when the cluster changes, at most once a second, and less often while the server is slow. An address that names a manifest opens the
// editor pane instead.

import { asked, keepAsked } from './address.js';
import { isManifest, ManifestEditor } from './editor/pane.js';
import { tr } from './language.js';
import { showSection } from './panel-sections.js';
import { reveal } from './proof.js';
import { showFailuresIn } from './server-error.js';

const EVERY = 1000;
const RARELY = 4000;
const BACKOFF = 8; // a busy server gets a pause this many times as long as its last response took
const RENEWAL = 'innerMorph';

const addressed = () => decodeURIComponent(location.hash.slice(1));
const asHash = (subject) => subject.replaceAll('%', '%25');
const send = (type) => document.dispatchEvent(new CustomEvent(type, { detail: { name: 'inspector', temporary: true } }));

export class Inspector {
  constructor(side, base) {
    this.side = side;
    this.panel = side.querySelector('#inspector');
    showFailuresIn(this.panel, tr('The server is not responding. Retrying…'));
    this.base = base;
    this.subject = '';
    this.opener = null;
    this.due = null;
    this.pause = EVERY;
    this.proof = ''; // what is to be shown of the next panel
    this.section = asked('section') ?? ''; // the section to show in the next panel
    if (this.section) keepAsked('section', null);
    this.at = null; // the moment of the past that is looked at, as addresses name it
    this.editor = new ManifestEditor((subject) => this.addressOf(subject), () => this.editorClosed());
    addEventListener('hashchange', ({ oldURL }) => {
      if (!location.hash && oldURL && isManifest(new URL(oldURL).hash.slice(1))) this.editor.close(); // by the back button
      this.follow();
    });
  }

  /** Whether a panel is open, or the address names a manifest. */
  get isOpen() {
    return Boolean(this.subject) || isManifest(addressed());
  }

  addressOf(subject) {
    return `${this.base}${subject.split('/').map(encodeURIComponent).join('/')}${this.at === null ? '' : `?at=${this.at}`}`;
  }

  /** A proof that is a field of an object is shown in its YAML, here or in the panel that it opens. */
  prove() {
    reveal(this.panel, this.proof);
    this.proof = '';
    showSection(this.panel, this.section);
    this.section = '';
  }

  /** Take the answers to commands: each is the panel it was given from, unless somebody opened another meanwhile. */
  listen() {
    document.addEventListener('click', (event) => {
      const link = event.target.closest?.('a[href^="#"]');
      const shown = this.subject; // `follow` changes it before the next panel has loaded
      if (link?.hash && link.hash === location.hash) this.follow(); // no hashchange comes, but the pane may be collapsed
      if (!link?.matches('.proof, [data-opens-section]')) return;
      this.proof = link.dataset.shows ?? '';
      this.section = link.dataset.opensSection ?? '';
      if (decodeURIComponent(link.hash.slice(1)) === shown) this.prove();
    });
    document.addEventListener('htmx:before:swap', (event) => {
      const { ctx } = event.detail;
      if (!this.panel.contains(ctx.target)) return; // a lab's text beside it
      if (!this.subject) event.preventDefault(); // the panel was closed while this response was on its way
      if (ctx.request.method === 'POST' && ctx.request.body.get('here') !== this.subject) event.preventDefault();
    });
    document.addEventListener('htmx:finally:request', (event) => {
      const { ctx } = event.detail;
      if (ctx.request.method === 'POST' && !ctx.request.body.get('here')) this.refresh(0); // from elsewhere on the page
    });
  }

  /** Open what the address names: every inspected thing has a link, and the back button works. */
  follow() {
    const subject = addressed();
    if (isManifest(subject)) this.editor.show(subject);
    else if (!subject) this.hide();
    else if (subject === this.subject) send('pane:open');
    else this.show(subject);
  }

  open(subject, opener = null) {
    this.opener = opener;
    if (subject === addressed()) this.follow();
    else location.hash = asHash(subject);
  }

  /** Close the panel or manifest that has `button`. Without one, close the one that was opened last. */
  close(button = null) {
    const isEditor = button ? this.editor.panel?.contains(button) : isManifest(addressed());
    if (isEditor) return this.editor.close();
    this.hide();
    this.keepInAddress(isManifest(addressed()) ? this.editor.subject : '');
    return this.opener?.focus?.();
  }

  editorClosed() {
    if (!isManifest(addressed())) return;
    this.keepInAddress(this.subject);
    this.opener?.focus?.();
  }

  keepInAddress(subject) {
    history.pushState(null, '', `${location.pathname}${location.search}${subject && `#${asHash(subject)}`}`);
  }

  show(subject) {
    this.subject = subject;
    this.side.dataset.open = 'true';
    this.panel.dataset.here = subject; // what a command from here is answered with
    send('pane:open');
    this.mark();
    this.load('innerHTML', 'replace').then(() => {
      this.panel.querySelector('h2')?.focus();
      this.prove();
      this.panel.querySelector('[data-starts]')?.click(); // a packet that was sent walks
    });
  }

  hide() {
    if (!this.subject) return;
    this.subject = '';
    delete this.side.dataset.open;
    this.panel.replaceChildren();
    send('pane:close');
    this.mark();
  }

  /** The clicked thing stays outlined while it is open. */
  mark() {
    document.dispatchEvent(new CustomEvent('diagram:select', { detail: this.subject }));
    for (const element of document.querySelectorAll('.hit.open')) element.classList.remove('open');
    if (!this.subject) return;
    for (const element of document.querySelectorAll(`[data-inspect="${CSS.escape(this.subject)}"]`)) element.classList.add('open');
  }

  /** What is opened replaces what is still being asked for; a refresh waits for it. An older answer never comes last. */
  async load(swap = RENEWAL, sync = 'queue last') {
    const subject = this.subject;
    this.panel.setAttribute('hx-sync', sync);
    const began = performance.now();
    await window.htmx.ajax('GET', this.addressOf(subject), { source: this.panel, target: this.panel, swap });
    if (swap === RENEWAL) this.pause = Math.min(RARELY, Math.max(EVERY, BACKOFF * (performance.now() - began)));
  }

  /** Something changed: ask again soon; at once (0) for the answer to one's own command. */
  refresh(delay = this.pause) {
    if (!this.subject || (this.due && delay)) return;
    if (delay && this.panel.querySelector('[data-settled]')) return; // it tells of what is over
    clearTimeout(this.due);
    this.due = setTimeout(() => {
      this.due = null;
      if (this.subject && !document.hidden) this.load();
    }, delay);
  }
}
