// @ts-check
// Delays a response of htmx while you press a control in its target. The browser looks for the target of a click only
// when the finger lifts, so a press on a control that a response has moved meanwhile would be lost.
import { on } from './dom.js';

const CONTROL = 'a, button, label, summary';
const CLICK_WITHIN = 1000; // milliseconds after the release; not every press causes a click
const PRESS_MAX = 10_000; // milliseconds, in case the browser reports no release

/** @type {Element | null} */
let pressed = null;
/** @type {((value?: unknown) => void)[]} */
const waiting = [];
let pointer = 0;
let timer = 0;

/** @type {(region: unknown) => boolean} */
export const isPressedIn = (region) => region instanceof Element && region.contains(pressed);

function end() {
  pressed = null;
  for (const resume of waiting.splice(0)) resume();
}

/** @param {number} delay */
function endAfter(delay) {
  clearTimeout(timer);
  if (pressed) timer = setTimeout(end, delay);
}

/** @param {PointerEvent} event */
function begin({ target, button, pointerId }) {
  const control = target instanceof Element && button === 0 ? target.closest(CONTROL) : null;
  if (!control) return;
  pressed = control;
  pointer = pointerId;
  endAfter(PRESS_MAX);
}

/** @param {PointerEvent} event Another finger may lift while the press goes on. */
function release({ type, pointerId }) {
  if (pointerId === pointer) endAfter(type === 'pointerup' ? CLICK_WITHIN : 0);
}

/** @param {any} ctx The request stays open while its response waits, so htmx keeps the order of the responses. */
function delayResponse(ctx) {
  const response = ctx.response.raw;
  const read = response.text.bind(response);
  response.text = async () => {
    const text = await read();
    if (isPressedIn(ctx.target)) await new Promise((resume) => waiting.push(resume));
    ctx.request.signal.throwIfAborted();
    return text;
  };
}

addEventListener('pointerdown', begin, true);
addEventListener('pointerup', release, true);
addEventListener('pointercancel', release, true);
// The timer lets the click submit its form first.
for (const type of ['click', 'contextmenu']) addEventListener(type, () => endAfter(0), true);
on('htmx:before:response', ({ ctx }) => delayResponse(ctx));
