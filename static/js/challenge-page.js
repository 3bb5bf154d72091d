// @ts-check
// The page of a challenge. The server renders its panel. This module decides when to request it,
// and pauses the clock when you leave the page or have lost the connection.
import { token } from './commands.js';
import { chooseRole } from './parts/open.js';
import { present } from './presentation.js';

const INTERVAL = 1000; // milliseconds

const panel = /** @type {HTMLElement} */ (document.getElementById('challenge'));
const form = () => /** @type {HTMLFormElement} */ (panel.querySelector('form'));
const phase = () => form().dataset.phase;
const phone = matchMedia('(max-width: 699px)'); // as in challenge.css
let isStale = false;
let wasDisconnected = false;
let shownPhase = '';
/** @type {string[]} */
let ownRoles = [];

function refresh() {
  const canRolesChange = 'roles' in form().dataset && phase() !== 'finished';
  if (document.hidden || !(isStale || canRolesChange || phase() === 'running')) return;
  isStale = false;
  panel.dispatchEvent(new Event('refresh'));
}

/** A screen takes the focus when it appears, and Pause takes it from the screen that has gone. */
function followPhase() {
  if (phase() === shownPhase) return;
  shownPhase = phase() ?? '';
  const hasLostFocus = document.activeElement === document.body;
  const pauseButton = hasLostFocus && panel.querySelector('#challenge-pause');
  const target = panel.querySelector('h2') ?? pauseButton;
  if (target instanceof HTMLElement) target.focus();
}

/** In a team, the card opens at your first role, and then at each role that you get. */
function followRoles() {
  const roles = (form().dataset.roles ?? '').split(' ').filter(Boolean);
  if (String(roles) === String(ownRoles)) return;
  const next = roles.find((role) => !ownRoles.includes(role)) ?? roles[0];
  ownRoles = roles;
  if (next) chooseRole(next);
  document.dispatchEvent(new Event('roles:changed'));
}

function pause() {
  if (phase() !== 'running' || !panel.querySelector('#challenge-pause')) return;
  const body = new URLSearchParams({ do: 'pause' });
  const headers = { 'X-CSRFToken': token(), 'HX-Request': 'true' };
  isStale = true;
  // If this request is lost, the clock still stops at the end.
  fetch(form().action, { method: 'POST', body, headers, keepalive: true }).catch(() => {});
}

/** You cannot know when the server is back, so the game waits for you. */
function pauseIfReconnected() {
  const { link } = document.body.dataset;
  if (link === 'lost') wasDisconnected = true;
  if (link !== 'live' || !wasDisconnected) return;
  wasDisconnected = false;
  pause();
}

/** On a phone, the card and the nodes need the room of the other cards. */
function fitDiagram() {
  document.body.dataset.omit = phone.matches ? 'etcd controllers node-components' : '';
}

phone.addEventListener('change', fitDiagram);
document.addEventListener('feed:snapshot', () => (isStale = true));
document.addEventListener('feed:batch', (event) => {
  const { status, journal } = /** @type {CustomEvent} */ (event).detail;
  if (phase() !== 'exploring' && (status || journal?.length)) isStale = true;
});
document.addEventListener('visibilitychange', () => document.hidden && pause());
new MutationObserver(pauseIfReconnected).observe(document.body, { attributeFilter: ['data-link'] });
const observer = new MutationObserver(followPhase);
observer.observe(panel, { subtree: true, childList: true, attributeFilter: ['data-phase'] });
new MutationObserver(followRoles).observe(panel, { subtree: true, childList: true, attributeFilter: ['data-roles'] });
setInterval(refresh, INTERVAL);

fitDiagram();
present({ level: 'components' });
document.dispatchEvent(new CustomEvent('pane:layout', { detail: { layout: 'diagram' } }));
document.dispatchEvent(new CustomEvent('pane:close', { detail: { name: 'inspector' } }));
followPhase();
followRoles();
