// The terminal pane. Its scripts and styles load when it is first opened.
import { tr } from './language.js';

const pane = document.getElementById('shell'); // absent for a read-only visitor
let loading = null;
let opener = null;

const send = (type, more) => document.dispatchEvent(new CustomEvent(type, { detail: { name: 'terminal', ...more } }));
const close = () => send('pane:close');

function load() {
  const link = Object.assign(document.createElement('link'), { rel: 'stylesheet', href: pane.dataset.style });
  const styled = new Promise((resolve) => { Object.assign(link, { onload: resolve, onerror: resolve }); });
  document.head.append(link);
  return Promise.all([import('./terminal/tabs.js'), styled]).then(([{ Tabs }]) => new Tabs(pane, close));
}

/** Open the pane, and pass its tabs to `action`. */
async function withTabs(action) {
  send('pane:open', { passive: true, hasTab: true });
  action(await (loading ??= load()));
}

/** Show a shell. A hidden field takes what is typed until the terminal has loaded. */
async function show(isPassive) {
  const early = isPassive ? null : pane.appendChild(document.createElement('textarea'));
  early?.setAttribute('aria-label', tr('Terminal'));
  early?.addEventListener('keydown', (event) => event.key === 'Tab' && event.preventDefault());
  early?.focus();
  const { terminal } = (await (loading ??= load())).ensure().shell;
  if (!early) return;
  if (document.activeElement === early) terminal.focus();
  for (const key of early.value.replaceAll('\n', '\r')) terminal.input(key);
  early.remove();
}

function listen() {
  const followAddress = () => location.hash.startsWith('#terminal/') && send('pane:open');
  addEventListener('hashchange', followAddress);
  document.addEventListener('pane:opened', ({ detail }) => {
    if (detail.name !== 'terminal') return;
    if (!pane.contains(document.activeElement)) opener = document.activeElement;
    if (!detail.hasTab) show(detail.passive);
  });
  document.addEventListener('pane:closed', ({ detail }) => detail.name === 'terminal' && !detail.passive && opener?.focus?.());
  document.addEventListener('terminal:run', ({ detail }) => withTabs((tabs) => tabs.run(detail.command)));
  document.addEventListener('click', ({ target }) => {
    if (target.closest('[data-leave]')) close();
    const container = target.closest('[data-shell]')?.dataset.shell;
    if (container) withTabs((tabs) => tabs.openContainer(container));
    const node = target.closest('[data-ssh]')?.dataset.ssh;
    if (node && /^[a-z0-9][a-z0-9.-]*$/.test(node)) withTabs((tabs) => tabs.logIn(node));
    const command = target.closest('[data-type]')?.dataset.type;
    if (command) withTabs((tabs) => tabs.run(command));
    const inserted = target.closest('[data-insert]')?.dataset.insert;
    if (inserted) withTabs((tabs) => tabs.insert(inserted));
  });
  followAddress();
}

if (pane) listen();
