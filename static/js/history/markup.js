// @ts-check
// Creates the elements of the History view. Strings always become text nodes.
/** @import {Range} from './types.js' */
import { clock } from '../words.js';

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Record<string, string>} attributes
 * @param {(Node | string)[]} children
 */
export function html(tag, attributes = {}, ...children) {
  const element = document.createElement(tag);
  for (const name in attributes) element.setAttribute(name, attributes[name]);
  element.append(...children);
  return element;
}

/** @type {(tag: string, attributes: Record<string, string>, ...children: Node[]) => SVGElement} */
export function svg(tag, attributes, ...children) {
  const element = document.createElementNS('http://www.w3.org/2000/svg', tag);
  for (const name in attributes) element.setAttribute(name, attributes[name]);
  element.append(...children);
  return element;
}

/** @type {(text: string, action: () => void, attributes?: Record<string, string>) => HTMLButtonElement} */
export function button(text, action, attributes = {}) {
  return Object.assign(html('button', { type: 'button', ...attributes }, text), { onclick: action });
}

/** @type {(at: number, range: Range) => number} */
export const percentOf = (at, [start, end]) => 100 * Math.min(1, Math.max(0, (at - start) / (end - start)));

/** @type {(element: HTMLElement, range: Range, start: number, end?: number) => HTMLElement} */
export function placed(element, range, start, end) {
  element.style.left = `${percentOf(start, range)}%`;
  if (end !== undefined) element.style.width = `${percentOf(end, range) - percentOf(start, range)}%`;
  return element;
}

/** @type {(seconds: number, digits?: number) => string} */
export const timeText = (seconds, digits = 0) => clock(seconds + 1e-6, digits).replace(/^00:/, '');

/**
 * The letter that tells two compared histories apart, or nothing for a single one.
 * @type {(histories: {name: string}[], side: number) => HTMLElement | string}
 */
export const sideTag = (histories, side) =>
  histories.length > 1 ? html('b', { class: `side side-${side}`, title: histories[side].name }, 'AB'[side]) : '';
