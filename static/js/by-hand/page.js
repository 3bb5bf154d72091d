// @ts-check
// Joins the card of your roles to the dashboard (decision 120). stage-page.js loads this module with the first role.
import { html, on } from '../dom.js';
import { REQUEST } from '../events.gen.js';
import { shownTime } from '../incidents/figures.js';
import { chooseRole, chosenRole } from '../parts/open.js';
import { BY_HAND } from '../places.js';
import { Acting } from './acting.js';
import { Advice } from './advice.js';
import { Card } from './card.js';
import { Drag } from './drag.js';
import { bindInput, closest, isSecondClick } from './input.js';
import { Marks } from './marks.js';
import { PreviewLine } from './preview-line.js';
import { isOutdated, isRelevant, roleToShow } from './relevance.js';
import { CardSource } from './source.js';
import { Updates } from './updates.js';

/** @typedef {import('../play.js').Play} Play */

const LAG_MAX = 1500; // milliseconds by which the diagram may be behind the card
const SHEETS = [
  new URL('../../css/by-hand.css', import.meta.url),
  new URL('../../css/by-hand-diagram.css', import.meta.url),
];

/** Resolves when the styles of the card have loaded. */
function loadStyles() {
  const links = SHEETS.map((url) => html('link', { rel: 'stylesheet', href: String(url) }));
  document.head.append(...links);
  return Promise.all(links.map((link) => new Promise((done) => Object.assign(link, { onload: done, onerror: done }))));
}

/**
 * Keeps the card on the right role, and requests it after each relevant change.
 * @type {(play: Play, source: CardSource) => void}
 */
function followCluster(play, source) {
  /** @type {string[]} */
  let before = [];
  const selectRole = () => {
    const roles = play.state?.manualRoles ?? [];
    const isScripted = Boolean(document.querySelector('#lab, #caption'));
    const hasChanged = String(roles) !== String(before);
    const chosen = hasChanged && before.length && !isScripted ? '' : chosenRole();
    const role = roleToShow(roles, { chosen, shown: source.role, before });
    before = roles;
    source.select(role);
    if (hasChanged) source.hurry();
    if (hasChanged && !role) source.show('');
    if (role && !chosen && chosenRole()) chooseRole(role);
  };
  on('partschange', selectRole);
  on('feed:snapshot', () => source.refresh());
  on('roles:changed', () => source.hurry());
  on('time:moved', () => source.time() !== source.at && source.refresh());
  on('feed:batch', (batch) => source.time() === null && isRelevant(batch) && source.refresh());
  on('told', () => {
    if (source.time() !== source.at || isOutdated(before, shownTime() - source.clockAt)) source.refresh();
    selectRole();
  });
  selectRole();
}

/**
 * You decide from the diagram, so its messages must not hold back a change for long.
 * Slow motion and a demo keep their pace.
 * @type {(play: Play, card: Card) => void}
 */
function keepDiagramCurrent(play, card) {
  on('feed:batch', ({ at, journal = [] }) => {
    const { speed, paused } = play.director.clock;
    const hasOwnRequest = journal.some((/** @type {any} */ { k, client }) => k === REQUEST && client === BY_HAND);
    const keepsPace = speed < 1 || ((paused || document.body.classList.contains('showing')) && !hasOwnRequest);
    const isPresent = document.body.dataset.was !== 'true';
    if (at && isPresent && !keepsPace && !card.box.hidden) queueMicrotask(() => play.finish(at, LAG_MAX));
  });
}

/** @type {(acting: Acting, drag: Drag, advice: Advice) => void} Escape ends one thing, before it closes a panel. */
function bindEscape(acting, drag, advice) {
  const cancel = () => {
    const { line, card } = acting;
    if (drag.cancel()) return true;
    if (line.details.checkVisibility({ visibilityProperty: true })) line.open(false);
    else if (acting.selected) acting.select('');
    else if (advice.isOpen && card.box.contains(document.activeElement)) advice.close();
    else return false;
    return true;
  };
  const onKey = (/** @type {KeyboardEvent} */ event) => {
    const isTyping = closest(event, 'input, textarea, dialog[open], [contenteditable]') && !acting.drag;
    if (event.key === 'Escape' && !isTyping && !acting.card.box.hidden && cancel()) event.stopPropagation();
  };
  document.addEventListener('keydown', onKey, true);
}

/**
 * `time` returns the time in the past that is shown, or null.
 * @type {(play: Play, time: () => string | null) => Promise<void>}
 */
export async function mountCard(play, time) {
  await loadStyles();
  const { picture } = play;
  const card = new Card(picture);
  const line = new PreviewLine();
  const acting = new Acting(card, line, new Marks(picture), (isOk) => {
    if (isOk) advice.close();
    source.hurry();
  });
  const advice = new Advice(card, () => acting.update());
  const updates = new Updates(
    card,
    () => play.state ?? {},
    () => acting.update(),
  );
  const source = new CardSource(card.box, time, (text) => updates.show(source.role ? text || updates.text : ''));
  const drag = new Drag(acting, picture.viewport, (isDragging) => updates.freeze(isDragging));
  on('feed:snapshot', () => acting.withdraw()); // a reset can have undone the request on the line
  card.box.tabIndex = -1;
  card.hasPreview = (document.body.dataset.may ?? '').split(' ').includes('work');
  card.box.addEventListener('click', (event) => {
    const role = closest(event, '[data-by-hand-tab]')?.dataset.byHandTab;
    if (role) chooseRole(role);
  });
  line.mount(card.line, (event) => !isSecondClick(event) && acting.offered && acting.confirm(acting.offered));
  bindInput(acting, picture.viewport);
  bindEscape(acting, drag, advice);
  on('diagram:drawn', () => acting.draw());
  on('step:changed', () => acting.select(''));
  keepDiagramCurrent(play, card);
  followCluster(play, source);
  picture.card = card;
}
