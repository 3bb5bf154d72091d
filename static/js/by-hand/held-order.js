// @ts-check
// Keeps the items of the card in their places while the pointer rests on one (decision 110). Pure.

/**
 * Returns the ids in the order in which to show them. The pointed item and those before it keep their places. If one
 * of them is gone, its id stays for an empty place. Unless the pointer is there, an item takes it that is not among
 * the first `inSight`.
 * An only item fills the card and is laid out differently, so it stays alone, and no other item becomes one.
 * @type {(shown: string[], next: string[], pointed: number, inSight: number) => string[]}
 */
export function heldOrder(shown, next, pointed, inSight) {
  if (shown.length === 1) return next.includes(shown[0]) ? shown : next;
  const seen = shown.slice(0, Math.max(inSight, pointed + 1));
  const unseen = next.filter((id) => !seen.includes(id));
  const isFree = (/** @type {string} */ id, /** @type {number} */ index) => index < pointed && !next.includes(id);
  const held = shown.slice(0, pointed + 1).map((id, index) => (isFree(id, index) ? (unseen.shift() ?? id) : id));
  const order = [...held, ...next.filter((id) => !held.includes(id))];
  return order.length > 1 ? order : shown.slice(0, 2);
}
