// @ts-check
// Which parts of the diagram are open. The address keeps them as `?parts=`, and the document gets `partschange`.
import { asked, keepAsked } from '../address.js';
import { level, setLevel } from '../level.js';
import { CONTROL_PARTS, isDetail, validParts } from './names.js';

let chosen = validParts((asked('parts') ?? '').split(','));

/** The open workload, node or scheduling of a Pod, or ''. */
export const openDetail = () => chosen.find(isDetail) ?? '';

/** @param {string[]} names */
export function setParts(names) {
  chosen = validParts(names);
  keepAsked('parts', chosen.join() || null);
  document.dispatchEvent(new Event('partschange'));
}

/** @param {string} name */
export function openPart(name) {
  if (!isDetail(name) && level() !== 'internals') setLevel('components');
  setParts([...chosen.filter((other) => !isDetail(other)), name]);
}

/** @param {string} name */
export function closePart(name) {
  const leavesInternals = level() === 'internals' && !isDetail(name);
  if (leavesInternals) setLevel('components');
  setParts((leavesInternals ? CONTROL_PARTS : chosen).filter((other) => other !== name));
}

export const openControlParts = () => chosen.filter((name) => !isDetail(name));
