// Edits a file of the workstation for `nano` and `vi`. Unsaved text stays in this browser as a draft.
import {
  autocompletion, bracketMatching, completionKeymap, defaultKeymap, drawSelection, EditorState, EditorView, highlightActiveLine,
  highlightActiveLineGutter, history, historyKeymap, indentUnit, indentWithTab, keymap, lineNumbers, linter, lintGutter, search, searchKeymap, yaml,
} from '../../vendor/codemirror.js';
import { token } from '../commands.js';
import { tr } from '../language.js';
import { Draft } from './drafts.js';
import { helpFrom } from './help.js';
import { look } from './look.js';
import { pasteBlocks } from './paste.js';
import { phrases } from './phrases.js';

const root = document.getElementById('file-editor');
const template = document.getElementById('file-editor-template');
const openPane = (name) => document.dispatchEvent(new CustomEvent('pane:open', { detail: { name, passive: true } }));
let current = null; // the page has one editor

/** Whether the server can check a text. It cannot check Helm's and Kustomize's own files. */
const isManifest = (path, text) => /^apiVersion:/m.test(text) && !/\{\{|\$\{|^kind: *(Kustomization|Component|Config)\b/m.test(text) && !path.endsWith('/Chart.yaml');

export class FileEditor {
  /** `save(text)` resolves to the reason of a failure. `home` identifies the learner, whose drafts no other learner gets. */
  constructor({ path, text, home, save, closed, focusTerminal }) {
    current?.close();
    current = this;
    Object.assign(this, { path, saved: text, store: save, closed, focusTerminal, draft: new Draft(`home/${home}`, path) });
    root.replaceChildren(template.content.cloneNode(true));
    this.part('name').textContent = path.replace(/^\/home\/learner\//, '~/');
    this.left = this.draft.read();
    const isRestored = this.left?.original === text;
    this.part('restore').hidden = !this.left || isRestored || this.left.text === text;
    this.view = new EditorView({ state: EditorState.create({ doc: isRestored ? this.left.text : text, extensions: this.extensions() }), parent: this.part('code') });
    const actions = { save: () => this.save(), finish: () => this.finish(), discard: () => this.discard(), restore: () => this.restore() };
    for (const [name, action] of Object.entries(actions)) this.part(name).addEventListener('click', action);
    this.render(isRestored ? tr('Unsaved draft restored') : undefined);
    root.hidden = false;
    openPane('editor');
    this.view.focus();
  }

  get text() {
    return this.view.state.doc.toString();
  }

  part(name) {
    return root.querySelector(`[data-part="${name}"]`);
  }

  extensions() {
    const help = helpFrom(template.dataset.schema);
    const isYaml = /\.ya?ml$/.test(this.path) || isManifest(this.path, this.saved);
    const command = (key, action) => ({ key, preventDefault: true, run: () => Boolean(action()) });
    return [
      lineNumbers(), highlightActiveLineGutter(), highlightActiveLine(), history(), drawSelection(), bracketMatching(), indentUnit.of('  '), search({ top: true }),
      isYaml ? [yaml(), lintGutter(), autocompletion({ override: [help.complete] }), help.explain, linter(() => this.check(), { delay: 500 })] : [],
      keymap.of([command('Mod-s', () => this.save()), command('Mod-Enter', () => this.finish()), ...completionKeymap, ...searchKeymap, ...historyKeymap, ...defaultKeymap, indentWithTab]),
      EditorView.contentAttributes.of({ 'aria-label': this.path, tabindex: '0' }), look, phrases, pasteBlocks,
      EditorView.updateListener.of((update) => update.docChanged && this.changed()),
    ];
  }

  /** The mistakes in a manifest, each on its line. */
  async check() {
    const { doc } = this.view.state;
    if (!isManifest(this.path, this.text)) return [];
    const request = { method: 'POST', body: new URLSearchParams({ text: this.text }), headers: { 'X-CSRFToken': token() } };
    const { faults = [] } = await fetch(template.dataset.check, request).then((response) => response.json()).catch(() => ({}));
    return faults.filter(([number]) => number >= 1 && number <= doc.lines).map(([number, message]) => {
      const line = doc.line(number);
      return { from: line.from + line.text.search(/\S|$/), to: line.to, severity: 'error', message };
    });
  }

  changed(message) {
    if (this.text === this.saved) this.draft.forget();
    else this.draft.write(this.text, this.saved);
    this.render(message);
  }

  render(message, isProblem = false) {
    const isChanged = this.text !== this.saved;
    this.part('state').textContent = message ?? (isChanged ? tr('Not saved') : '');
    this.part('state').classList.toggle('problem', isProblem);
    this.part('discard').textContent = isChanged ? tr('Discard and close') : tr('Close');
  }

  /** Resolves to whether the file was stored. As nano and vi do, it ends the last line. */
  async save() {
    const { text } = this;
    const error = await this.store(text && !text.endsWith('\n') ? `${text}\n` : text);
    if (current !== this) return false;
    if (error) {
      this.render(tr('Not saved: {error}', { error }), true);
      return false;
    }
    this.saved = text;
    this.changed(this.text === text ? tr('Saved') : undefined);
    return true;
  }

  async finish() {
    if (await this.save()) this.close();
  }

  discard() {
    if (this.text !== this.saved) this.draft.forget();
    this.close();
  }

  /** Bring back a draft although the file has changed since. */
  restore() {
    this.part('restore').hidden = true;
    this.view.dispatch({ changes: { from: 0, to: this.view.state.doc.length, insert: this.left.text } });
    this.view.focus();
  }

  /** Close without saving. A draft stays. */
  close() {
    if (current !== this) return;
    const hadFocus = root.contains(document.activeElement) || document.activeElement === document.body;
    current = null;
    this.view.destroy();
    root.replaceChildren();
    root.hidden = true;
    this.closed();
    if (!hadFocus) return;
    openPane('terminal');
    queueMicrotask(this.focusTerminal); // after the editor pane has closed
  }
}
