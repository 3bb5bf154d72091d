// @ts-check
// Kill or Restart on the diagram itself: one button, on the edge of what has the pointer or the keyboard focus.
import { listenEverywhere } from './keys.js';
import { trc } from './language.js';

/** @type {Record<string, string>} */
const LABELS = {
  kill: trc('a button', 'Kill'),
  restart: trc('a button', 'Restart'),
  resume: trc('a button', 'Resume'),
};
const OVERLAP = 4; // pixels that the button shares with its target, so that the pointer gets there without a gap

/**
 * @param {HTMLElement} button
 * @param {HTMLElement} drawing The button's parent.
 */
export function bindQuickAction(button, drawing) {
  /** @type {SVGElement | null} */
  let owner = null;

  const update = () => {
    const { faultVerb: verb, faultTarget: target } = owner?.isConnected ? owner.dataset : {};
    button.hidden = !verb;
    if (!owner || !verb) return;
    if (button.dataset.verb !== verb) button.textContent = LABELS[verb];
    Object.assign(button.dataset, { verb, target });
    button.setAttribute('aria-label', `${LABELS[verb]} ${target}`);
    const box = owner.getBoundingClientRect();
    const frame = drawing.getBoundingClientRect();
    const top = Math.max(0, box.top - frame.top + OVERLAP - button.offsetHeight) + drawing.scrollTop;
    button.style.translate = `${box.right - frame.left - button.offsetWidth - OVERLAP}px ${top}px`;
  };

  const follow = (/** @type {Event} */ { target }) => {
    if (target === button || !(target instanceof Element)) return;
    const node = !target.closest('.pod, .part') && target.closest('[data-region="nodes"] [role="group"]');
    owner = node ? node.querySelector('[data-fault-verb]') : target.closest('[data-fault-verb]');
    update();
  };

  const actOnFocused = () => {
    owner = drawing.querySelector('[data-fault-verb]:focus'); // the pointer can rest on something else
    update();
    if (button.offsetWidth) button.click();
  };

  document.addEventListener('pointerover', follow);
  document.addEventListener('focusin', follow);
  document.addEventListener('diagram:drawn', update);
  listenEverywhere({ x: actOnFocused });
}
