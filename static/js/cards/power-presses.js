// @ts-check
// What a press of a power button sends. The diagram shows a fault late, so a quick second press still finds the old button. Pure.

/** @type {Record<string, string>} */
const UNDO = { kill: 'restart', restart: 'kill', resume: 'pause', pause: 'resume' };

/** @type {Record<string, string>} The verb that the button offers once the diagram shows the result. */
const OFFERED_AFTER = { ...UNDO, resume: 'kill' };

/** Milliseconds after which the diagram is trusted again. It may never draw a state that lasted only for a double click. */
export const PATIENCE = 8000;

export class PowerPresses {
  /** @type {Map<string, {verbs: string[], at: number}>} By target, the presses whose results are not drawn yet. */
  pending = new Map();

  /**
   * Records a press at the time `now`, and returns its verb.
   * @type {(target: string, offered: string, now: number) => string}
   */
  press(target, offered, now) {
    const earlier = this.pending.get(target);
    const verbs = earlier && now - earlier.at < PATIENCE ? earlier.verbs : [];
    const verb = verbs.length ? UNDO[verbs[verbs.length - 1]] : offered;
    this.pending.set(target, { verbs: [...verbs, verb], at: now });
    return verb;
  }

  /**
   * Call this when the button of `target` has changed to `offered`.
   * @type {(target: string, offered: string) => void}
   */
  drawn(target, offered) {
    const [oldest, ...later] = this.pending.get(target)?.verbs ?? [];
    if (later.length && OFFERED_AFTER[oldest] === offered) this.pending.get(target)?.verbs.shift();
    else this.forget(target);
  }

  /** @param {string} target */
  forget(target) {
    this.pending.delete(target);
  }
}
