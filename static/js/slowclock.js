// The notice that cluster time runs below the chosen speed.
import { decimal, tr } from './language.js';

/** Its text for a clock; empty while the clock keeps up. Pure. */
export function slowClockNotice({ speed, actual = null }) {
  if (actual === null) return '';
  if (actual === 0) return tr('Cluster time is waiting for the simulator. This is not a fault in the cluster.');
  return tr('The simulator is busy: cluster time runs at {actual}× instead of {speed}×.', { actual: decimal(actual), speed: decimal(speed) });
}

export function drawSlowClock(element, clock) {
  const text = slowClockNotice(clock);
  if (element.textContent !== text) element.textContent = text;
}
