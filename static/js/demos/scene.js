// @ts-check
// What live and exported demos share: the presenter's keys, and how a caption arranges the diagram.
import { present } from '../presentation.js';
import { dim, light } from '../spotlight.js';

/** @type {Record<string, string>} */
export const KEYS = {
  ...{ PageDown: 'on', ArrowRight: 'on', ArrowDown: 'on', ' ': 'on' },
  ...{ PageUp: 'back', ArrowLeft: 'back', ArrowUp: 'back' },
};

/**
 * @param {HTMLElement} caption has the attributes of templates/labs/caption.html
 * @param {boolean} isNew whether to apply the level and the parts, which a presenter can change afterward
 */
export function presentScene(caption, isNew) {
  const { level, highlight = '', focus = '', parts = '', waits, detour, prediction } = caption.dataset;
  document.body.toggleAttribute('data-prediction', Boolean(prediction) && !detour);
  /** @type {(options: any) => void} */ (present)({
    level: isNew ? level : '',
    parts: isNew ? parts.split(' ') : null,
    highlight: highlight.split(' ').filter(Boolean),
    focus: focus.split(' ').filter(Boolean),
    isDefaultFocus: !focus || focus.startsWith(highlight), // the default focus begins with the highlights
  });
  const links = [...caption.querySelectorAll('[data-points]')].map((link) => link.getAttribute('data-points'));
  if (links.length && !highlight && !detour && waits === undefined) light(links, 'script');
  else dim('script');
}

/**
 * A panel that a script opens is only for reading, so its links become text.
 * @param {HTMLElement} panel
 */
export function removeLinks(panel) {
  for (const link of panel.querySelectorAll('button.link, a:not(.button, .proof)'))
    link.replaceWith(...link.childNodes);
}
