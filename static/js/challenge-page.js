// @ts-check
// The page of a challenge. The server renders its panel. This module decides when to request it, and pauses the
// clock when you leave the page.
import { token } from './commands.js';
import { present } from './presentation.js';

const INTERVAL = 1000; // milliseconds

const panel = /** @type {HTMLElement} */ (document.getElementById('challenge'));
const form = () => /** @type {HTMLFormElement} */ (panel.querySelector('form'));
const phase = () => form().dataset.phase;
let isStale = false;
let shownPhase = '';

function refresh() {
  if (document.hidden || !(isStale || phase() === 'running')) return;
  isStale = false;
  panel.dispatchEvent(new Event('refresh'));
}

/** A screen takes the focus when it appears, and Pause takes it from the screen that has gone. */
function followPhase() {
  if (phase() === shownPhase) return;
  shownPhase = phase() ?? '';
  const hasLostFocus = document.activeElement === document.body;
  const target = panel.querySelector('h2') ?? (hasLostFocus && panel.querySelector('#challenge-pause'));
  if (target instanceof HTMLElement) target.focus();
}

function pauseIfHidden() {
  if (!document.hidden || phase() !== 'running' || !panel.querySelector('#challenge-pause')) return;
  const body = new URLSearchParams({ do: 'pause' });
  const headers = { 'X-CSRFToken': token() };
  isStale = true;
  // If this request is lost, the clock still stops at the end.
  fetch(form().action, { method: 'POST', body, headers, keepalive: true, redirect: 'manual' }).catch(() => {});
}

document.addEventListener('feed:snapshot', () => (isStale = true));
document.addEventListener('feed:batch', (event) => {
  const { status, journal } = /** @type {CustomEvent} */ (event).detail;
  if (phase() !== 'exploring' && (status || journal?.length)) isStale = true;
});
document.addEventListener('visibilitychange', pauseIfHidden);
new MutationObserver(followPhase).observe(panel, { subtree: true, childList: true, attributeFilter: ['data-phase'] });
setInterval(refresh, INTERVAL);

present({ level: 'components' });
document.dispatchEvent(new CustomEvent('pane:layout', { detail: { layout: 'diagram' } }));
document.dispatchEvent(new CustomEvent('pane:close', { detail: { name: 'inspector' } }));
followPhase();
