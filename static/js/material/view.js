// @ts-check
// The author's view of the dashboard: reads it for an action, and shows the one that a part has stored.
import { asked } from '../address.js';
import { isApplication, level } from '../level.js';
import { showStep } from '../panes/page.js';
import { present } from '../presentation.js';

/** @param {string} [text] */
const words = (text = '') => text.split(' ').filter(Boolean);

/** The fields that core/teaching/material/editor/step_views.py reads. */
export function currentView() {
  const address = /** @type {HTMLInputElement | null} */ (
    document.querySelector('#browser:not([hidden]) [name=address]')
  );
  return {
    level: level(),
    focus: (isApplication() && document.getElementById('application-bar')?.dataset.focus) || '',
    highlight: decodeURIComponent(location.hash.slice(1)),
    parts: isApplication() ? '' : (asked('parts') ?? '').replaceAll(',', ' '),
    browse: address?.value ?? '',
  };
}

/** @param {DOMStringMap} view */
export function showView({ part, level: named, focus, highlight, parts, browse }) {
  const subjects = /** @type {any} */ ({ focus: words(focus), highlight: words(highlight), parts: words(parts) });
  present({ level: named, ...subjects });
  showStep({ id: `${location.pathname}${part}`, layout: 'terminal', browse, needsHeight: true });
}
