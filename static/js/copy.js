// Every button with data-copy puts that text on the clipboard by one click, and says so.
import { html } from './dom.js';
import { tr } from './language.js';

const SAID = 1800; // milliseconds

const voice = document.body.appendChild(html('span', { class: 'visually-hidden', role: 'status' }));

document.addEventListener('click', async (event) => {
  const button = event.target.closest('button:is([data-copy], [data-copy-from])');
  if (!button) return;
  const text = button.dataset.copy ?? (await textAt(button.dataset.copyFrom));
  if (!(await write(text)) && !select(text)) {
    window.prompt(tr('Copy this text:'), text);
    return;
  }
  voice.textContent = tr('copied: {text}', { text: button.dataset.copy ?? button.textContent });
  button.dataset.copied = tr('copied'); // the stylesheet shows it
  setTimeout(() => { delete button.dataset.copied; voice.textContent = ''; }, SAID);
});

/** What stands at an address; why it cannot be had, if so. */
async function textAt(address) {
  const answer = await fetch(address);
  return answer.text();
}

/** As browsers want it: needs a permission, and a page from this machine or over TLS. */
async function write(text) {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return false;
  }
}

/** As it was before: needs no permission. */
function select(text) {
  const area = document.body.appendChild(html('textarea', { class: 'visually-hidden' }, text));
  area.select();
  const done = document.execCommand('copy');
  area.remove();
  return done;
}
