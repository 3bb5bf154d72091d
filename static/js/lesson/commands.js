// @ts-check
// *Your commands*. The server lists the commands of the lesson. This script adds those that you entered in the steps that you
// passed, which it keeps only until the tab closes.
import { tr } from '../language.js';
import { withCommand } from './entered.js';

const STORAGE_KEY = `cluster-viz.entered.${location.pathname}`;

const list = /** @type {HTMLElement} */ (document.getElementById('lab-commands'));

/** @returns {import('./entered.js').Entered} */
function stored() {
  try {
    return JSON.parse(sessionStorage.getItem(STORAGE_KEY) ?? '{}');
  } catch {
    return {};
  }
}

/** @param {{text: string, isContinuation: boolean}} line */
function remember({ text, isContinuation }) {
  const { place = '' } = /** @type {HTMLElement} */ (document.querySelector('#lab article')).dataset;
  try {
    sessionStorage.setItem(STORAGE_KEY, JSON.stringify(withCommand(stored(), place, text, isContinuation)));
  } catch {
    // Without storage, the list has only the lesson's commands.
  }
}

/** @param {HTMLElement} section @param {string[]} commands */
function addEntered(section, commands) {
  const template = /** @type {HTMLTemplateElement} */ (list.querySelector('template'));
  const part = document.importNode(template.content, true);
  const blank = /** @type {HTMLElement} */ (part.querySelector('li'));
  blank.replaceWith(...commands.map((command) => rowOf(blank, command)));
  section.append(part);
}

/** @param {HTMLElement} blank @param {string} command */
function rowOf(blank, command) {
  const row = /** @type {HTMLElement} */ (blank.cloneNode(true));
  row.querySelector('code')?.append(command);
  row.querySelector('[data-insert]')?.setAttribute('data-insert', command);
  row.querySelector('[data-copy]')?.setAttribute('data-copy', command);
  return row;
}

function showEntered() {
  const entered = stored();
  for (const section of /** @type {NodeListOf<HTMLElement>} */ (list.querySelectorAll('[data-passed-place]'))) {
    const listed = [...section.querySelectorAll('[data-insert]')].map((each) => each.getAttribute('data-insert'));
    const own = new Set(entered[section.dataset.passedPlace ?? '']);
    const commands = [...own].filter((command) => !listed.some((block) => `\n${block}\n`.includes(`\n${command}\n`)));
    if (commands.length) addEntered(section, commands);
  }
}

async function load() {
  list.textContent = tr('Loading…');
  const response = await fetch(list.dataset.url ?? '').catch(() => null);
  if (!response?.ok || response.redirected) {
    list.textContent = tr('The commands could not be loaded. Close this list, and open it again.');
    return;
  }
  list.innerHTML = await response.text();
  showEntered();
}

list?.addEventListener('beforetoggle', (event) => /** @type {ToggleEvent} */ (event).newState === 'open' && load());
list?.addEventListener('click', ({ target }) => {
  if (/** @type {Element} */ (target).closest('[data-insert]')) list.hidePopover();
});
document.addEventListener('terminal:entered', (event) => list && remember(/** @type {CustomEvent} */ (event).detail));
