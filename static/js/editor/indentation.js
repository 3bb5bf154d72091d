// @ts-check
// How a lab's editor indents the YAML that you type or paste. Pure.
import { read } from './place.js';

const indentOf = (/** @type {string} */ line) => line.search(/\S|$/);

/** @param {string} line the text before the cursor when you press Enter */
export function indentAfter(line) {
  const { column, isField } = read(line);
  const opensBlock = /:( +[|>][+-]?)? *$/.test(line);
  return ' '.repeat(isField ? column + (opensBlock ? 2 : 0) : indentOf(line));
}

/**
 * What a line becomes when you paste fields into it, or null for an ordinary paste. The fields get their own lines.
 * They keep their indentation, or else take that of the cursor.
 * @param {string} before the line up to the cursor
 * @param {string} text
 * @param {string} after the rest of the line
 * @returns {[string, string] | null} the text before and after the new cursor
 */
export function pasted(before, text, after) {
  const lines = text.trimEnd().split(/\r?\n/);
  const { isField, dash } = read(lines[0]);
  const followsText = /[^\s-]/.test(before);
  const isFragment = text.trimStart() === text && !text.includes('\n') && after.trim();
  if (!(isField || dash >= 0) || isFragment || (followsText && after.trim())) return null;
  // A selection that starts at a field's name lacks the indentation of its first line.
  const excess = indentOf(text) ? 0 : Math.max(0, indentOf(lines[1] ?? '') - indentAfter(lines[0]).length);
  if (lines.slice(1).some((line) => line.trim() && indentOf(line) < excess)) return null;
  const aligned = lines.map((line, index) => (index ? line.slice(excess) : line));
  const start = followsText ? indentAfter(before) : before;
  const lead = /^( |apiVersion:)/.test(text) && !start.includes('-') ? '' : start;
  const block = lead + aligned.join(`\n${' '.repeat(lead.length)}`);
  if (followsText) return [`${before}\n${block}`, ''];
  return [block, after.trim() ? `\n${before}${after}` : text.slice(text.trimEnd().length)];
}
