// @ts-check
// The page that opens a link. It shows what the link contains, and posts it only when you select Open.
import { html } from '../dom.js';
import { tr } from '../language.js';
import { LinkError, parseFragment, utf8Text } from './fragment.js';

const FRAGMENT = /^\s*#((?:check|lab|drill|demo|start|manifests|cluster)=\S*)\s*$/;
const ADDRESS = /^\s*<?https?:\/\/[^#]*#((?:check|lab|drill|demo|start|manifests|cluster)(?:=|%3D)[^>]*)>?\s*$/i;

const byId = (/** @type {string} */ id) => /** @type {HTMLElement} */ (document.getElementById(id));
const form = /** @type {HTMLFormElement} */ (byId('open-link'));
const area = /** @type {HTMLTextAreaElement} */ (form.querySelector('textarea'));
const file = /** @type {HTMLInputElement} */ (byId('link-file'));
const textAction = form.action;

/** @param {string} fragment */
async function showLink(fragment) {
  try {
    const link = await parseFragment(fragment);
    if (!link.form) return;
    const { text, ...fields } = link.form;
    fill(text ?? area.value, fields, link.name);
  } catch (error) {
    if (!(error instanceof LinkError)) throw error;
    fill(error.text || area.value);
    showProblem(`${tr('This link cannot be opened')}. ${error.message}`);
  }
}

/** @param {string} message */
function showProblem(message) {
  byId('link-problem').replaceChildren(html('p', { class: 'problem' }, message));
}

/** @param {File} chosen */
async function showFile(chosen) {
  const text = utf8Text(await chosen.arrayBuffer());
  if (text === null) {
    showProblem(tr('The file “{name}” is not UTF-8 text. Save it with the UTF-8 encoding.', { name: chosen.name }));
    return;
  }
  area.value = text;
  byId('link-problem').replaceChildren();
  showText(area.value);
}

/** @type {(text: string, fields?: Record<string, string>, name?: string) => void} With a name, it is an exercise. */
function fill(text, fields = {}, name = '') {
  const inputs = Object.entries(fields).map(([field, value]) => html('input', { type: 'hidden', name: field, value }));
  byId('link-fields').replaceChildren(...inputs);
  byId('link-name').textContent = tr('This link opens “{name}”.', { name });
  byId('link-name').hidden = !name;
  area.value = text;
  area.required = !name;
  form.action = name ? new URL('exercise', textAction).href : textAction;
}

/** @type {(text: string) => string | undefined} A mail program can wrap a link, put it in brackets or encode it. */
function fragmentIn(text) {
  const ofAddress = text.match(ADDRESS)?.[1].replace(/\s/g, '').replace(/%3D/gi, '=');
  return ofAddress ?? text.match(FRAGMENT)?.[1];
}

/** @param {string} text */
function showText(text) {
  const fragment = fragmentIn(text);
  if (fragment || !area.required) {
    byId('link-problem').replaceChildren();
    fill(text);
  }
  if (fragment) showLink(fragment);
}

function showAddress() {
  if (!location.hash || area.defaultValue) return;
  area.value = location.href;
  showLink(location.hash);
}

area.addEventListener('input', () => showText(area.value));
form.querySelector('button')?.addEventListener('click', (event) => {
  const isUnreadLink = area.required && fragmentIn(area.value);
  if (!isUnreadLink) return;
  event.preventDefault(); // the server would report it as a wrong manifest
  showText(area.value);
});
file.addEventListener('change', async () => {
  if (file.files?.length) await showFile(file.files[0]);
  file.value = ''; // so that you can choose the file again after you have corrected it
});
addEventListener('hashchange', () => {
  byId('link-problem').replaceChildren();
  showAddress();
});
showAddress();
