// @ts-check
// Converts between the lines of block-style YAML and the paths of its fields. It reads only the indentation. Pure.
/** @import {Path} from '../application/types.js' */
import { read } from './place.js';

/** @type {(lines: string[]) => Path[]} */
function pathsOf(lines) {
  /** @type {{column: number, key: string | number}[]} */
  let parents = [];
  return lines.map((line) => {
    const { column, dash, key, isField } = read(line);
    if (dash >= 0) {
      const item = dash + 0.5; // a list may have the indentation of its key
      const index = Number(parents.find((parent) => parent.column === item)?.key ?? -1) + 1;
      parents = [...parents.filter((parent) => parent.column < item), { column: item, key: index }];
    }
    if (isField) parents = [...parents.filter((parent) => parent.column < column), { column, key }];
    return parents.map((parent) => parent.key);
  });
}

/**
 * The index of a field's line, or of its closest parent's.
 * @type {(lines: string[], path: Path) => number}
 */
export function lineOf(lines, path) {
  const depths = pathsOf(lines).map((own) => [...path, null].findIndex((key, index) => key !== own[index]));
  return depths.indexOf(depths.reduce((most, depth) => Math.max(most, depth)));
}

/**
 * The field on a line, and the object that its document describes.
 * @type {(lines: string[], index: number) => {kind: string, namespace: string, name: string, path: Path}}
 */
export function fieldAt(lines, index) {
  const start = lines.slice(0, index).findLastIndex((line) => line.startsWith('---')) + 1;
  const end = [...lines, '---'].findIndex((line, each) => each >= index && line.startsWith('---'));
  const own = lines.slice(start, end);
  const paths = pathsOf(own);
  const lineAt = (/** @type {string} */ path) => own[paths.findIndex((each) => each.join('.') === path)];
  /** @type {(key: string, line?: string) => string} */
  const valueOf = (key, line = lineAt(`metadata.${key}`) ?? lineAt('metadata')) =>
    line?.match(`\\b${key}: *["']?([\\w.:-]+)`)?.[1] ?? '';
  const path = paths[index - start] ?? [];
  return { kind: valueOf('kind', lineAt('kind')), namespace: valueOf('namespace'), name: valueOf('name'), path };
}
