// @ts-check
// Whether an exercise hides a part of the cluster. Pure.

/**
 * Whether a lab or a blind drill hides the state of components. It does not depend on whether one of them has failed.
 * @param {any} state
 */
export const isHidden = (state) =>
  Boolean(state.isDrill || state.programme?.is_blind) || [...state.components.values()].some(({ fog }) => fog);

/** @type {(state: any) => boolean} Timers, gauges and reasons would also answer a lab's open question. */
export const isSecret = (state) => state.isSecret ?? isHidden(state);
