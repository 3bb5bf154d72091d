// Makes an editor of a form with a textarea: the form stays what is sent, the editor writes into it.
import {
  autocompletion, bracketMatching, closeBrackets, closeBracketsKeymap, completionKeymap, defaultKeymap, drawSelection, EditorState, EditorView,
  highlightActiveLine, highlightActiveLineGutter, highlightSelectionMatches, history, historyKeymap, indentUnit, indentWithTab, keymap, lineNumbers,
  linter, lintGutter, lintKeymap, search, searchKeymap, setDiagnostics, yaml,
} from '../../vendor/codemirror.js';
import { token } from '../commands.js';
import { tr } from '../language.js';
import { diagramLink } from './diagram-link.js';
import { Draft } from './drafts.js';
import { helpFrom } from './help.js';
import { look } from './look.js';
import { ManifestKeys } from './nano.js';
import { pasteBlocks } from './paste.js';
import { phrases } from './phrases.js';
import { goToStepLine, showFaults, yamlTyping } from './shared.js';
import { usesNano } from './step.js';

export function mount(form, { focus }) {
  const area = form.elements.text;
  const original = form.elements.original ?? null;
  const draft = new Draft(location.pathname, form.closest('[data-here]').dataset.here);
  const server = { text: area.defaultValue, original: original?.value };
  const left = draft.read();
  if (left && area.value === server.text) restore(left); // nothing was written before the editor came
  const afresh = form.querySelector('[data-afresh]');
  let refused = { text: null, faults: [] }; // what the API server said, and of which text
  const part = (name) => form.querySelector(`[data-part="${name}"]`);
  const nano = usesNano() && new ManifestKeys({
    part,
    get view() { return view; },
    get text() { return area.value; },
    save: () => form.querySelector('[data-main]').click(),
    quit: () => form.querySelector('[data-close-editor]:not([data-inspect])').click(),
    render: (message) => part('fault').replaceChildren(message),
  });
  if (nano) form.querySelector('.editor-help').outerHTML = '<p class="editor-help" data-part="keys"></p>'; // as below a file
  if (nano) part('keys').textContent = tr('nano · Ctrl+O: apply · Ctrl+X: close · Ctrl+K, Ctrl+U: cut and paste a line · Ctrl+F: search · Esc, then Tab: leave the editor');

  const view = new EditorView({ state: EditorState.create({ doc: area.value, extensions: extensions() }) });
  area.hidden = true;
  area.after(view.dom);
  window.htmx.process(form);
  note();
  goToStepLine(view);

  function restore({ text, original: base }) {
    area.value = text;
    if (original && base !== undefined) original.value = base;
  }

  function extensions() {
    const help = helpFrom(form.dataset.schema);
    return [
      nano ? [nano.extensions(), yamlTyping] : [closeBrackets(), highlightSelectionMatches()],
      lineNumbers(), highlightActiveLineGutter(), lintGutter(), history(), drawSelection(), indentUnit.of('  '), yaml(), bracketMatching(),
      autocompletion({ override: [help.complete], activateOnTyping: !nano }), help.explain, highlightActiveLine(), search({ top: true }),
      linter(async () => showFaults(view, await check()), { delay: 500 }), look, phrases, pasteBlocks, diagramLink,
      keymap.of([
        { key: 'Mod-Enter', run: () => { form.querySelector('[data-main]').click(); return true; } },
        ...closeBracketsKeymap, ...completionKeymap, ...lintKeymap, ...searchKeymap, ...historyKeymap, ...defaultKeymap, indentWithTab,
      ]),
      EditorView.contentAttributes.of({ 'aria-label': area.getAttribute('aria-label'), tabindex: '0' }),
      EditorView.updateListener.of((update) => update.docChanged && note()),
    ];
  }

  /** The form has what is written, and so has this browser. */
  function note() {
    area.value = view.state.doc.toString();
    if (area.value === server.text) draft.forget();
    else draft.write(area.value, original?.value);
    if (afresh) afresh.hidden = !server.text || area.value === server.text;
    form.toggleAttribute('data-is-sent', refused.text === area.value);
  }

  function write(text, from = 0) {
    view.dispatch({ changes: { from, to: view.state.doc.length, insert: text } });
  }

  async function check() {
    const text = view.state.doc.toString();
    if (!text.trim()) return [];
    try {
      const answer = await fetch(form.dataset.check, { method: 'POST', body: new URLSearchParams({ text }), headers: { 'X-CSRFToken': token() } });
      if (answer.status === 413) return [[1, (await answer.json()).error]];
      const faults = answer.ok ? (await answer.json()).faults : [];
      return refused.text === text && refused.faults.length ? refused.faults : faults; // that may have come first, and knows more
    } catch {
      return []; // the page says itself that nobody answers
    }
  }

  function show(line) {
    const { from } = view.state.doc.line(Math.min(line, view.state.doc.lines));
    view.dispatch({ selection: { anchor: from }, effects: EditorView.scrollIntoView(from, { y: 'center' }) });
    view.focus();
  }

  /** What the server answered: faults on their lines, and sometimes another text. */
  function hear() {
    const outcome = form.querySelector('.outcome');
    if (!outcome || outcome.dataset.heard) return;
    outcome.dataset.heard = 'true';
    outcome.scrollIntoView({ block: 'nearest' });
    const text = outcome.querySelector('[data-text]');
    if (text) {
      original.value = outcome.querySelector('[data-original]').value;
      server.text = original.value;
      write(text.value);
    }
    refused = { text: view.state.doc.toString(), faults: JSON.parse(outcome.dataset.marks || '[]') };
    note();
    view.dispatch(setDiagnostics(view.state, showFaults(view, refused.faults)));
    if (refused.faults.length) show(refused.faults[0][0]);
  }

  /** An example comes in the place of nothing, or of another example; else behind what is there. */
  function begin(example) {
    const written = view.state.doc.toString();
    const isOwn = written.trim() && ![...form.closest('[data-here]').querySelectorAll('[data-example]')].some((one) => one.dataset.example === written);
    if (isOwn) write(`${written.trimEnd()}\n---\n${example}`);
    else write(example);
    view.focus();
  }

  const panel = form.closest('[data-here]');
  const answers = [['[data-line]', ({ line }) => show(Number(line))], ['[data-example]', ({ example }) => begin(example)], ['[data-afresh]', () => { if (original) original.value = server.original; write(server.text); goToStepLine(view); }]];
  const click = (event) => {
    for (const [selector, answer] of answers) {
      const found = event.target.closest(selector);
      if (found) answer(found.dataset);
    }
  };
  const swapped = () => {
    if (form.isConnected) return hear();
    panel.removeEventListener('click', click);
    document.removeEventListener('htmx:after:swap', swapped);
    return view.destroy();
  };
  panel.addEventListener('click', click);
  document.addEventListener('htmx:after:swap', swapped);
  form.addEventListener('submit', (event) => event.preventDefault());
  if (focus) view.focus();
}
