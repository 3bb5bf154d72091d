// The editor of a program: a textarea that stays what is sent, and over it CodeMirror, in a shadow root, where the renewal of the
// column around it does not reach. What is typed is kept by the server, a moment after the last key.
import { token } from './commands.js';

const REST = 700; // milliseconds without a key
const OWN = ['input', 'keydown', 'keyup']; // what happens in the editor means nothing to the page around it

/** Place → {view, given: the text that the server sent last}; the view comes when its module has. */
const editors = new WeakMap();

/** Each program of the page gets an editor; one whose text the server has changed, as *Start over* does, takes it over. */
function renew() {
  for (const place of document.querySelectorAll('[data-code]')) {
    const area = place.querySelector('textarea');
    const known = editors.get(place);
    if (!known) mount(place, area);
    else if (known.given !== area.defaultValue) {
      known.given = area.defaultValue;
      const written = known.view?.state.doc;
      if (written && written.toString() !== known.given) known.view.dispatch({ changes: { from: 0, to: written.length, insert: known.given } });
    }
  }
}

async function mount(place, area) {
  const known = { view: null, given: area.defaultValue };
  editors.set(place, known);
  area.addEventListener('input', later(() => fetch(place.dataset.draft, {
    method: 'POST', keepalive: true, body: new URLSearchParams({ answer: area.value }), headers: { 'X-CSRFToken': token() },
  })));
  const { editor } = await import('./editor/program.js');
  const isFocused = area === document.activeElement;
  const changed = (text) => {
    if (text === area.value) return;
    area.value = text;
    area.dispatchEvent(new Event('input', { bubbles: true }));
  };
  const root = place.attachShadow({ mode: 'open' });
  known.view = editor(root, { text: area.value, label: area.getAttribute('aria-label'), changed, run: () => area.form.requestSubmit() });
  for (const kind of OWN) place.addEventListener(kind, (event) => event.target === place && event.stopPropagation());
  if (isFocused) known.view.focus();
}

/** `work`, once nobody has asked for it for a while. */
function later(work) {
  let due = null;
  return () => {
    clearTimeout(due);
    due = setTimeout(work, REST);
  };
}

document.addEventListener('htmx:after:swap', renew);
renew();
