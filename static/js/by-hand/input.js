// @ts-check
// Clicks, taps and keys: on the buttons of the card, on an item to select it, and then on its target in the diagram.
// A mouse or the keyboard aims before it presses. A finger cannot, so its first tap only shows the preview.
/** @import {Acting} from './acting.js' */
import { DIRECTIONS, nearest } from '../keys.js';
import { all } from './card.js';
import { isRepeatable } from './requests.js';
import { targetAt } from './targets.js';

const DIAGRAM = '#picture, #part-content';

/** @type {(event: Event, selector: string) => HTMLElement | null} */
export const closest = ({ target }, selector) => (target instanceof Element ? target.closest(selector) : null);

/** @param {MouseEvent} [event] */
export const isSecondClick = (event) => Boolean(event?.detail) && Number(event?.detail) % 2 === 0;

/** @type {(acting: Acting, place: MouseEvent) => import('./marks.js').Choice | undefined} */
export function choiceAt({ choices, marks }, place) {
  const { top, bottom } = marks.stage.svg.parentElement.getBoundingClientRect();
  if (place.clientY < top || place.clientY > bottom) return undefined; // the diagram can scroll behind the line
  const targets = choices.map(({ target }) => target);
  const target = targetAt(marks.stage.plan, targets, marks.pointAt(place));
  return choices.find((choice) => choice.target === target);
}

/** @param {HTMLElement} element */
function centerOf(element) {
  const { x, y, width, height } = element.getBoundingClientRect();
  return { x: x + width / 2, y: y + height / 2, element };
}

/** The items can be side by side, and most mice have only one wheel. @param {WheelEvent} event */
function scrollList(event) {
  const item = closest(event, '.work-item');
  const scrollsItself = item && item.scrollHeight > item.clientHeight;
  if (!scrollsItself && !event.deltaX) closest(event, '.work-items')?.scrollBy(event.deltaY, 0);
}

/** An item scrolls inside, so the choices that you unfold can be out of sight. @param {Event} event */
function revealChoices(event) {
  closest(event, '.work-choices > details[open]')?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
}

/**
 * The second click of a double one can hit what the first one has moved under the pointer. It counts only on the same
 * button of an item, and only for an action that you can repeat.
 * @param {Acting} acting
 */
function bindClicks(acting) {
  let lastAction = '';
  acting.card.box.addEventListener('click', (event) => {
    const [button, item] = ['[data-action]', '[data-work-item]'].map((selector) => closest(event, selector));
    const action = (item && button?.dataset.action) ?? '';
    const isRepeated = action === lastAction && isRepeatable(action);
    lastAction = action;
    if (isSecondClick(event) && !isRepeated) return;
    if (button) acting.confirm(acting.choiceOf(button));
    else if (item?.querySelector('[data-target]') && !closest(event, 'summary'))
      acting.select(item.id === acting.selected ? '' : item.id);
  });
}

/** @param {Acting} acting */
function bindCard(acting) {
  const { box } = acting.card;
  let hasStayed = false; // the response stays on the line until the pointer leaves the pressed button, and returns
  box.addEventListener('click', () => (hasStayed = true));
  box.addEventListener('pointermove', (event) => {
    const button = closest(event, '[data-action]');
    if (!button || event.pointerType === 'touch' || acting.drag) return;
    const showsResponse = hasStayed && acting.isReported && acting.offered?.action === button.dataset.action;
    if (!showsResponse) acting.aim(acting.choiceOf(button));
  });
  box.addEventListener('pointerout', (event) => {
    hasStayed = false;
    if (closest(event, '[data-action]') && event.pointerType !== 'touch' && !acting.drag) acting.leave();
  });
  box.addEventListener('focusin', (event) => {
    const button = closest(event, '[data-action]:focus-visible');
    if (button) acting.aim(acting.choiceOf(button));
  });
  box.addEventListener('focusout', (event) => closest(event, '[data-action]') && !acting.drag && acting.leave());
  box.addEventListener('toggle', (event) => revealChoices(event), true);
  box.addEventListener('wheel', (event) => scrollList(event), { passive: true });
  box.addEventListener('keydown', (event) => {
    const button = closest(event, 'button, summary, a');
    if (event.repeat && event.key === 'Enter') event.preventDefault(); // the focus moves on to the next item
    if (!button || !DIRECTIONS[event.key]) return;
    event.preventDefault();
    event.stopPropagation(); // a demo would turn to the next scene
    const others = all(box, 'button, summary, a').filter((each) => each.checkVisibility({ visibilityProperty: true }));
    nearest(centerOf(button), others.map(centerOf), DIRECTIONS[event.key])?.element.focus();
  });
}

/**
 * While an item is selected, a press on one of its targets goes neither to the target's panel nor to a power button.
 * @type {(acting: Acting, drawing: HTMLElement) => void}
 */
function bindTargets(acting, drawing) {
  let isOwnClick = false; // before the second click of a double one, the selection or the whole card can be gone
  const choiceOf = (/** @type {MouseEvent} */ event) =>
    acting.selected && closest(event, DIAGRAM) ? choiceAt(acting, event) : undefined;
  const focusedChoice = (/** @type {Event} */ event) => {
    const subject = closest(event, '#picture .hit')?.dataset.inspect;
    return acting.choices.find(({ target }) => target === subject);
  };
  drawing.addEventListener('pointermove', (event) => {
    if (!acting.selected || acting.drag || event.pointerType === 'touch' || !closest(event, DIAGRAM)) return;
    const choice = choiceOf(event);
    if (choice) acting.aim(choice);
    else if (acting.isAimed) acting.leave();
  });
  drawing.addEventListener('focusin', (event) => {
    const choice = closest(event, ':focus-visible') && focusedChoice(event);
    if (choice) acting.aim(choice);
  });
  const onClick = (/** @type {MouseEvent} */ event) => {
    const choice = event.detail ? choiceOf(event) : undefined;
    const isInCard = Boolean(closest(event, '#by-hand'));
    isOwnClick = isInCard || Boolean(choice) || (isOwnClick && event.detail > 1);
    if (isInCard) return;
    if (isOwnClick) {
      event.preventDefault(); // an open node has links
      event.stopPropagation();
    } else if (acting.selected) acting.select('');
    if (choice && !isSecondClick(event)) acting.confirm(choice);
  };
  const onKey = (/** @type {KeyboardEvent} */ event) => {
    const choice = ['Enter', ' '].includes(event.key) && focusedChoice(event);
    if (!choice) return;
    event.preventDefault();
    event.stopPropagation();
    acting.confirm(choice);
  };
  drawing.addEventListener('click', onClick, true);
  drawing.addEventListener('keydown', onKey, true);
}

/** @type {(acting: Acting, drawing: HTMLElement) => void} */
export function bindInput(acting, drawing) {
  bindCard(acting);
  bindClicks(acting);
  bindTargets(acting, drawing);
}
