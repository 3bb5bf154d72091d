// What is large comes when it is opened: the editor, when a panel has a place for one, and the terminal.
import { tr } from './language.js';

/** Bring what a panel that was just put into the page asks for. */
async function bring() {
  const form = document.querySelector('form[data-editor]:not([data-alive])');
  if (!form) return;
  form.dataset.alive = 'true'; // before the module is there: two answers may come shortly after each other
  const { mount } = await import('./editor/mount.js');
  if (form.isConnected) mount(form);
}

const drawer = document.getElementById('shell'); // none for who only looks on
const room = drawer?.querySelector('[data-socket]');
let shell = null;
let opener = null;

function close() {
  drawer.hidden = true;
  opener?.focus?.();
}

/** The terminal, made when it is first opened. */
async function open() {
  if (drawer.hidden) opener = document.activeElement;
  drawer.hidden = false;
  if (!shell) {
    const early = room.appendChild(document.createElement('textarea')); // takes what is typed until the terminal is there
    early.setAttribute('aria-label', tr('Terminal'));
    early.addEventListener('keydown', (event) => event.key === 'Tab' && event.preventDefault());
    early.focus();
    document.head.append(Object.assign(document.createElement('link'), { rel: 'stylesheet', href: drawer.dataset.style }));
    shell = import('./terminal/shell.js').then(({ Shell }) => {
      const typed = early.value;
      early.remove();
      return new Shell(room, { open: (subject) => { location.hash = subject; }, leave: close, typed });
    });
  }
  const made = await shell;
  made.terminal.focus();
  return made;
}

const isAddressed = () => room && location.hash.startsWith('#terminal/');

document.addEventListener('htmx:after:swap', bring);
addEventListener('hashchange', () => isAddressed() && open());
document.addEventListener('terminal', () => room && (drawer.hidden ? open() : close())); // by its key
document.addEventListener('click', async (event) => {
  if (event.target.closest('[data-leave]')) close();
  const example = event.target.closest('[data-example]')?.dataset.example;
  const area = document.querySelector('form[data-editor] textarea[name=text]');
  if (example && !area.hidden) area.value = example; // the editor is still on its way, and takes over what stands here
  const line = event.target.closest('[data-type]')?.dataset.type;
  if (line) (await open()).type(line);
});
bring();
if (isAddressed()) open();
