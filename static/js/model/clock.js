// The cluster's clock, as the browser goes on counting it. Pure.

// `until`: where the clock waits for the server's workers. `actual`: its real speed, while that is below the chosen one.
export const status = { clock: ({ speed, paused, until, actual }) => ({ speed, paused, until, actual }) };

/** The cluster's time at the browser's time `wall` (milliseconds), without asking anybody. */
export function virtualNow(state, wall) {
  const { now, paused, speed, until = Infinity } = state;
  return paused ? now : Math.max(now, Math.min(until, now + ((wall - state.wall) / 1000) * speed));
}
