// @ts-check
// The manual: a Copy button for each code block, a link on each heading, and `/` to focus the search field.
import './copy.js';
import { isTurnedOff } from './accessibility/shortcuts.js';
import { html } from './dom.js';
import { tr } from './language.js';

for (const listing of document.querySelectorAll('.listing')) {
  const attributes = { type: 'button', class: 'button small', lang: document.documentElement.lang };
  listing.append(html('button', { ...attributes, 'data-copy': listing.textContent ?? '' }, tr('Copy')));
}

for (const heading of document.querySelectorAll('article :is(h2, h3, h4):not(:has(a))')) {
  heading.append(html('a', { href: `#${heading.id}` }, ...heading.childNodes));
}

const field = /** @type {HTMLInputElement} */ (document.querySelector('.manual-search input'));
document.addEventListener('keydown', (event) => {
  if (event.key !== '/' || event.target === field || event.ctrlKey || event.metaKey || isTurnedOff('/')) return;
  event.preventDefault();
  field.focus();
  field.select();
});

// The table of contents scrolls on its own, so the current page may be out of sight in it.
const contents = /** @type {HTMLElement} */ (document.querySelector('.manual-contents'));
const current = contents.querySelector('[aria-current]');
if (current instanceof HTMLElement) contents.scrollTop = current.offsetTop - contents.clientHeight / 2;
