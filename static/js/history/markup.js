// @ts-check
// Places and labels the elements of the History view.
/** @import {Range} from './types.js' */
import { html } from '../dom.js';
import { shortClock } from '../words.js';

/** @type {(at: number, range: Range) => number} */
export const percentOf = (at, [start, end]) => 100 * Math.min(1, Math.max(0, (at - start) / (end - start)));

/** @type {(element: HTMLElement, range: Range, start: number, end?: number) => HTMLElement} */
export function placed(element, range, start, end) {
  element.style.left = `${percentOf(start, range)}%`;
  if (end !== undefined) element.style.width = `${percentOf(end, range) - percentOf(start, range)}%`;
  return element;
}

/** @type {(seconds: number, digits?: number) => string} */
export const timeText = (seconds, digits = 0) => shortClock(seconds + 1e-6, digits);

/**
 * The letter that tells two compared histories apart, or nothing for a single one.
 * @type {(histories: {name: string}[], side: number) => HTMLElement | string}
 */
export const sideTag = (histories, side) =>
  histories.length > 1 ? html('b', { class: `side side-${side}`, title: histories[side].name }, 'AB'[side]) : '';
