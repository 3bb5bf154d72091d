// @ts-check
// Shows the change of a step again, with the replay of past.js, and then returns to the present.
import { on } from '../dom.js';
import { past, play, room } from '../stage-page.js';

const CHECK_EVERY = 100; // milliseconds
const FINISH_WITHIN = 3000; // milliseconds for the messages that are still on their way at the end
const LAST_FRAME = 800; // milliseconds
const CLOCK_ERROR = 0.2; // virtual seconds by which the page's clock can be ahead of a paused cluster
const DURATION_MAX = 20_000; // milliseconds, in case the server stops responding

/** @typedef {{start: number, end: number, speed: number}} Period In cluster time. */

let timer = 0;

export const isReplaying = () => document.body.hasAttribute('data-replays-step');

/** @param {Period} period */
export async function replay({ start, end, speed }) {
  clearTimeout(timer);
  document.body.toggleAttribute('data-replays-step', true);
  const deadline = performance.now() + DURATION_MAX;
  timer = setTimeout(() => past.live(), DURATION_MAX);
  await past.go(start - past.started);
  if (!isReplaying()) return;
  room.run(speed);
  awaitEnd(end, deadline);
}

/** @type {(end: number, deadline: number) => void} */
function awaitEnd(end, deadline) {
  clearTimeout(timer);
  if (!past.replay.isOn) return leaveToLearner();
  const hasEnded = past.replay.time >= end - CLOCK_ERROR || performance.now() > deadline;
  if (!hasEnded) {
    timer = setTimeout(awaitEnd, CHECK_EVERY, end, deadline);
    return;
  }
  const left = play.finish(play.director.heard, FINISH_WITHIN);
  timer = setTimeout(() => past.live(), left + LAST_FRAME);
}

/** The learner has paused the replay, or has gone to another time. */
function leaveToLearner() {
  clearTimeout(timer);
  document.body.removeAttribute('data-replays-step');
}

on('time:moved', (at) => at === null && leaveToLearner());
