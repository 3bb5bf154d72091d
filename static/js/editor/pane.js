// The editor pane. It shows a file of the terminal, a manifest or a lab's program: the first of these that it has (editor.css).
import { tr } from '../language.js';
import { showFailuresIn } from '../server-error.js';

const pane = document.getElementById('editor'); // absent for a read-only visitor
const send = (type) => document.dispatchEvent(new CustomEvent(type, { detail: { name: 'editor' } }));
const isEmpty = () => !pane.querySelector(':scope > :not([hidden])');
const stepLink = () => document.querySelector('#lab article :is(a[data-manifest], a[href^="#edit/"])');
const subjectOf = (link) => decodeURIComponent(link.hash.slice(1));
const manifestLink = (subject) => [...document.querySelectorAll('a[data-manifest]')].find((each) => subjectOf(each) === subject);

/** Whether the subject of a link, such as `edit/pods/default/web`, opens in the editor. */
export const isManifest = (subject) => Boolean(pane) && /^(apply|edit)\//.test(subject);

export class ManifestEditor {
  /** `addressOf(subject)` is the URL of its form. `onClose` is called when the manifest or the whole pane closes. */
  constructor(addressOf, onClose) {
    this.panel = document.getElementById('manifest-editor');
    this.addressOf = addressOf;
    this.onClose = onClose;
    this.subject = '';
    if (pane) this.listen();
  }

  listen() {
    showFailuresIn(this.panel, tr('The server is not responding.'));
    document.addEventListener('pane:opened', ({ detail }) => detail.name === 'editor' && isEmpty() && this.showDefault(detail.passive));
    document.addEventListener('pane:closed', ({ detail }) => detail.name === 'editor' && this.onClose());
    new MutationObserver(() => isEmpty() && send('pane:close')).observe(document.getElementById('file-editor'), { attributeFilter: ['hidden'] });
    const observer = new MutationObserver(() => this.markStepManifest());
    for (const each of [pane, this.panel]) observer.observe(each, { attributeFilter: ['hidden', 'data-here'] });
    document.addEventListener('step:changed', () => this.followStep());
    document.addEventListener('step:restarted', () => this.subject && this.load(true));
    document.addEventListener('htmx:after:swap', () => this.mount());
    document.addEventListener('htmx:before:swap', (event) => this.panel.contains(event.detail.ctx.target) && !this.subject && event.preventDefault());
    this.panel.addEventListener('click', (event) => {
      if (event.target.closest('[data-close-editor]')) this.close();
      const example = event.target.closest('[data-example]')?.dataset.example;
      const area = this.panel.querySelector('textarea[name=text]');
      if (example && !area.hidden) area.value = example; // CodeMirror is still loading, and starts with this text
    });
  }

  /** While the pane shows the step's manifest, the lesson needs no button that opens it (editor.css). */
  markStepManifest() {
    const isShown = !pane.hidden && Boolean(manifestLink(this.subject));
    document.body.classList.toggle('edits-step-manifest', isShown);
  }

  /** With nothing else to show, the pane shows the manifest that the lab step links to, or a new one. */
  showDefault(isPassive) {
    const link = stepLink();
    this.show(link ? subjectOf(link) : 'apply/', isPassive);
  }

  /** A manifest stays open from step to step, as a lab about conflicts needs, unless the new step has something else to edit. */
  followStep() {
    const link = stepLink();
    if (document.querySelector('#lab [data-code]') || (link && subjectOf(link) !== this.subject)) this.close();
  }

  /** A manifest that is out of sight is read again, because the object may have changed. Its draft keeps what was typed. */
  show(subject, isPassive = false) {
    const isShown = subject === this.subject && !pane.hidden;
    this.subject = subject;
    this.panel.hidden = false;
    if (!isPassive) send('pane:open');
    if (!isShown) this.load(isPassive);
  }

  async load(isPassive) {
    const { subject } = this;
    this.panel.replaceChildren();
    this.panel.dataset.here = subject;
    this.isPassive = isPassive;
    await window.htmx.ajax('GET', this.addressOf(subject), { source: this.panel, target: this.panel, swap: 'innerHTML' });
  }

  close() {
    if (!this.subject) return;
    this.subject = '';
    this.panel.hidden = true;
    this.panel.replaceChildren();
    if (isEmpty()) send('pane:close');
    this.onClose();
  }

  /** CodeMirror is large, so it loads with the first form that needs it. */
  async mount() {
    const form = this.panel.querySelector('form[data-editor]:not([data-alive])');
    if (!form) return;
    form.dataset.alive = 'true';
    const link = manifestLink(this.subject);
    if (link) form.elements.text.defaultValue = link.dataset.manifest;
    const { mount } = await import('./mount.js');
    if (form.isConnected) mount(form, { focus: !this.isPassive });
  }
}
