// @ts-check
// Binds the buttons and the menu that open and close parts of the diagram.
/** @import {State} from '../layout/types.js' */
import { html } from '../dom.js';
import { tr } from '../language.js';
import { nodeNames, unplaced } from '../model/objects.js';
import { called } from '../words.js';
import { PART_NAMES } from './buttons.js';
import { CONTROL_PARTS, isDetail, workloadParts } from './names.js';
import { closePart, openDetail, openPart } from './open.js';
import { trackSelection } from './selection.js';

const LISTED = 30; // of each kind; the inspector opens the others
const REPLAY = { speed: 0.25, lead: 0.3 };

/** @param {string} selector */
const element = (selector) => /** @type {HTMLElement} */ (document.querySelector(selector));

/**
 * @param {{ state: State | null, redraw: () => void }} play
 * @param {any} room The time bar (timeroom.js).
 * @param {() => string | null} time
 */
export function bindParts(play, room, time) {
  /** @type {Promise<import('./detail.js').Detail> | undefined} */
  let detail;
  const show = () => {
    const part = openDetail();
    element('#part').hidden = !part;
    const name = part.split('/').at(-1) ?? '';
    element('#part').ariaLabel = name;
    element('#part-close').ariaLabel = tr('Collapse {part}', { part: name });
    element('#stage').toggleAttribute('data-detail', Boolean(part));
    if (part) detail ??= import('./detail.js').then(({ Detail }) => new Detail(time));
    detail?.then((loaded) => loaded.show(part));
    play.redraw();
  };
  trackSelection();
  document.addEventListener('partschange', show);
  document.addEventListener('click', ({ target }) => {
    if (!(target instanceof Element)) return;
    const button = target.closest('[data-open-part]');
    if (button) toggle(button);
    if (target.closest('#part-close')) closeDetail();
    if (target.closest('#parts-menu > summary') && play.state) fillMenu(play.state);
    if (target.closest('[data-replay-election]') && play.state) replayElection(play.state, room);
  });
  show();
}

export function closeDetail() {
  closePart(openDetail());
  element('#diagram').focus();
}

const drawnOpenParts = () =>
  CONTROL_PARTS.filter((part) => element(`#picture [data-open-part="${part}"][aria-expanded="true"]`));

/** @param {Element} button */
function toggle(button) {
  const part = button.getAttribute('data-open-part') ?? '';
  if (button.getAttribute('aria-expanded') === 'true') closePart(part, drawnOpenParts());
  else openPart(part);
  if (button.closest('#side, #menu'))
    document.dispatchEvent(new CustomEvent('pane:open', { detail: { name: 'diagram' } }));
  if (isDetail(part)) return element('#part-close').focus();
  const refocus = () => element(`#picture [data-open-part="${CSS.escape(part)}"]`)?.focus();
  document.addEventListener('diagram:drawn', refocus, { once: true });
}

/** @param {State} state */
function fillMenu(state) {
  /** @type {(kind: string, keys: string[]) => string[][]} */
  const entries = (kind, keys) => keys.slice(0, LISTED).map((key) => [`${kind}/${key}`, called(key)]);
  const decided = state.tables.pods.has(state.decision?.pod) ? [state.decision.pod] : [];
  const workloads = workloadParts(state).map(({ name, label }) => [name, label]);
  const groups = [
    { title: tr('Control plane'), items: Object.entries(PART_NAMES) },
    { title: tr('Workloads'), items: workloads.slice(0, LISTED) },
    { title: tr('Nodes'), items: entries('node', nodeNames(state)) },
    { title: tr('Scheduling of a Pod'), items: entries('scheduler', [...new Set([...unplaced(state), ...decided])]) },
  ];
  const sections = groups
    .filter(({ items }) => items.length)
    .map(({ title, items }) => html('p', {}, html('b', {}, title), ...items.map(menuItem)));
  element('#parts-menu > div').replaceChildren(...sections);
}

/** @param {string[]} entry */
const menuItem = ([part, label]) => html('button', { type: 'button', class: 'item', 'data-open-part': part }, label);

/**
 * Plays the past from just before the heartbeats stopped.
 *
 * @param {State} state
 * @param {any} room
 */
async function replayElection({ election, started }, room) {
  openPart('etcd');
  await room.past.go(election.at - started - Math.min(election.silence ?? 2, 3) - REPLAY.lead);
  room.replayAt(REPLAY.speed);
}
