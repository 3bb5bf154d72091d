// The cluster's clock, as the browser goes on counting it. Pure.
import { CLOCK } from '../events.gen.js';

export const begin = () => ({ step: null }); // the last one: what somebody did while the clock stood, and what comes then

// `until`: where the clock waits for the server's workers. `actual`: its real speed, while that is below the chosen one.
export const status = { clock: ({ speed, paused, until, actual }) => ({ speed, paused, until, actual }) };

export const told = { [CLOCK]: (state, entry) => (entry.stepped ? { step: entry } : {}) };

/** The cluster's time at the browser's time `wall` (milliseconds), without asking anybody. */
export function virtualNow(state, wall) {
  const { now, paused, speed, until = Infinity } = state;
  return paused ? now : Math.max(now, Math.min(until, now + ((wall - state.wall) / 1000) * speed));
}
