// @ts-check
// Finds the rows that show the field at the editor's cursor. Pure.
/** @import {Card, Path, Row} from './types.js' */

/** @typedef {{object: string, kind: string, namespace: string, name: string, path: Path}} Cursor */

/** @type {(cursor: Cursor, card: Card) => boolean} */
function isAtCard({ object, kind, namespace, name }, card) {
  if (object) return card.object === object;
  return card.kind.includes(kind) && card.object.endsWith(namespace ? `/${namespace}/${name}` : `/${name}`);
}

/**
 * The innermost rows whose field contains the cursor.
 * @type {(cursor: Cursor, card: Card) => Row[]}
 */
export function rowsAt(cursor, card) {
  const own = card.rows.filter((row) => isAtCard(cursor, { ...card, object: row.object || card.object }));
  const around = own.filter(({ path }) => path.length && path.every((key, index) => key === cursor.path[index]));
  return around.filter(({ path }) => around.every((other) => other.path.length <= path.length));
}
