// @ts-check
// Which parts of the diagram are open. The address keeps them as `?parts=`, and the document gets `partschange`.
import { asked, keepAsked } from '../address.js';
import { level, setLevel } from '../level.js';
import { CONTROL_PARTS, isDetail, isRole, validParts } from './names.js';

let chosen = validParts((asked('parts') ?? '').split(','));

/** The open workload, node or scheduling of a Pod, or ''. */
export const openDetail = () => chosen.find(isDetail) ?? '';

/** The role whose tab a link, a step or the user has selected, or ''. */
export const chosenRole = () => chosen.find(isRole)?.split('/')[1] ?? '';

/** @param {string} role */
export const chooseRole = (role) => setParts([...chosen, `by-hand/${role}`]);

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

/** @type {(name: string, drawnOpen?: string[]) => void} Internals opens fewer parts beside the card of a role. */
export function closePart(name, drawnOpen = CONTROL_PARTS) {
  const leavesInternals = level() === 'internals' && !isDetail(name);
  if (leavesInternals) setLevel('components');
  setParts((leavesInternals ? drawnOpen : chosen).filter((other) => other !== name));
}

export const openControlParts = () => chosen.filter((name) => CONTROL_PARTS.includes(name));
