// @ts-check
// Find: the server lists what matches a query (core/web/dashboard/search.py), and the event `cv:filter` passes the matches to the
// diagram. Its detail is {subjects}, which is null without a filter. The filter follows the cluster until you clear it.
import { asked, keepAsked } from './address.js';
import { listenEverywhere } from './keys.js';
import { failureText, statusError } from './server-error.js';

const [TYPING_PAUSE, REFRESH] = [150, 3000]; // milliseconds

const form = /** @type {HTMLFormElement} */ (document.getElementById('find'));
const input = /** @type {HTMLInputElement} */ (form.elements.namedItem('q'));
const results = /** @type {HTMLElement} */ (document.getElementById('find-results'));
const button = /** @type {HTMLElement} */ (document.getElementById('find-button'));
const help = results.innerHTML;
let [timer, newestRequest, shown] = [0, 0, help];

/** Returns the results as HTML, or why the server gave none. */
async function request() {
  const query = new URLSearchParams({ q: input.value.slice(0, 1000) });
  const at = asked('at');
  if (at !== null) query.set('at', at);
  try {
    const response = await fetch(`${form.action}?${query}`, { redirect: 'error' });
    if (!response.ok) throw statusError(response);
    return await response.text();
  } catch (error) {
    return `<p class="find-status">${failureText(error)}</p>`;
  }
}

async function update() {
  clearTimeout(timer);
  const number = ++newestRequest;
  const hasQuery = Boolean(input.value.trim());
  const html = !hasQuery ? help : document.hidden ? shown : await request();
  if (number !== newestRequest) return;
  keepAsked('q', hasQuery ? input.value.slice(0, 1000) : null);
  show(html);
  if (hasQuery) timer = setTimeout(update, REFRESH);
}

/** @param {string} html */
function show(html) {
  if (html === shown) return;
  const focused = links().find((link) => link === document.activeElement);
  results.innerHTML = shown = html;
  if (focused) (links().find((link) => link.href === focused.href && link.text === focused.text) ?? input).focus();
  const subjects = results.querySelector('ul')?.dataset.subjects?.split(' ').filter(Boolean) ?? null;
  button.classList.toggle('first', subjects !== null);
  button.dataset.controls = subjects ? '' : 'find'; // an active filter stays in sight
  document.dispatchEvent(new Event('controls:changed'));
  button.querySelector('kbd')?.replaceChildren(String(subjects?.length ?? '/'));
  form.querySelector('output')?.replaceChildren(results.querySelector('p')?.textContent ?? '');
  document.dispatchEvent(new CustomEvent('cv:filter', { detail: { subjects } }));
}

const links = () => [...results.querySelectorAll('a')];

/** @param {KeyboardEvent} event */
function onKey(event) {
  event.stopPropagation(); // the dashboard's shortcuts do not apply here
  if (event.key === 'Escape') form.reset();
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (!step) return;
  event.preventDefault();
  const stops = [input, ...links()];
  stops.at((stops.findIndex((stop) => stop === event.target) + step) % stops.length)?.focus();
}

form.addEventListener('keydown', onKey);
form.addEventListener('input', () => {
  clearTimeout(timer);
  newestRequest += 1;
  timer = setTimeout(update, TYPING_PAUSE);
});
form.addEventListener('submit', async (event) => {
  event.preventDefault();
  await update();
  links()[0]?.click();
});
form.addEventListener('reset', () => {
  input.value = '';
  form.hidePopover();
  update();
});
results.addEventListener('click', (event) => {
  const link = /** @type {Element} */ (event.target).closest('a');
  if (!link) return;
  form.hidePopover();
  // A concept is no filter. A link that has left the page cannot be followed, so the list is cleared after the click.
  if (link.matches('[data-opens-section]')) setTimeout(() => form.reset());
});
listenEverywhere({
  '/': () => {
    form.showPopover();
    input.select();
  },
});

input.value = asked('q') ?? '';
if (input.value) update();
