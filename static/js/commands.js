// Commands go by htmx, which puts what changed into the page; here is what all of them share: the token, what a button says
// of itself, that it is busy, and the line that tells what came of it. The server says that as an event of its answer.
import { tr } from './language.js';

export const token = () => 'from-cookie'; // scripts cannot read the CSRF cookie, so core/web/common/security.py fills it in
const WORDS = ['verb', 'target', 'peer', 'speed', 'plugin', 'on', 'to', 'at', 'question', 'answer', 'fix', 'subject']; // of a button's data: the words of its command

/** With `isDrawn`, or while a lab shows a pass, only a screen reader gets the message. */
export function say(message, tone = 'ok', isDrawn = false) {
  const line = document.getElementById('said');
  line.textContent = message;
  line.dataset.tone = tone;
  line.toggleAttribute('data-drawn', isDrawn || (tone === 'ok' && 'sequence' in document.body.dataset));
  line.classList.remove('fresh');
  requestAnimationFrame(() => line.classList.add('fresh'));
}

// The second click of a double one would hit what has taken the button's place: "kill" stands where "restart" was. A stepper's
// buttons stay, and are pressed often.
document.addEventListener('click', (event) => {
  const button = event.target.closest('[data-verb]');
  if (event.detail > 1 && button && !button.closest('.stepper')) event.stopPropagation();
}, true);

const commands = (event) => event.detail.ctx?.request?.method === 'POST';

document.addEventListener('htmx:config:request', (event) => {
  if (!commands(event)) return;
  const { ctx } = event.detail;
  const button = ctx.sourceElement;
  ctx.request.headers['X-CSRFToken'] = token();
  for (const word of WORDS) if (button.dataset[word]) ctx.request.body.set(word, button.dataset[word]);
  ctx.request.body.set('here', button.closest('[data-here]')?.dataset.here ?? '');
  button.setAttribute('aria-busy', 'true');
});

document.addEventListener('htmx:finally:request', (event) => {
  if (commands(event)) event.detail.ctx.sourceElement.removeAttribute('aria-busy');
});

document.addEventListener('htmx:response:error', (event) => {
  const { ctx } = event.detail;
  if (!commands(event) || ctx.hx?.trigger) return; // it says itself why not
  say(ctx.response.status === 403 ? tr('Nothing was changed because this page has expired. Reload it and try again.') : tr('The action failed because of a server error. See the server log for details.'), 'bad');
});

document.addEventListener('htmx:error', (event) => {
  if (commands(event)) say(tr('The server is not responding. The action may or may not have run.'), 'bad');
});

document.addEventListener('said', ({ detail, target }) => say(detail.message, detail.tone, target.id === 'send-fault' && detail.tone === 'ok'));
