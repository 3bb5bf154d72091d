// @ts-check
// Chooses what the explanation of a step points at.
import { elementsFor, visibleBox } from '../spotlight.js';

/**
 * @typedef {object} Target
 * @property {string} pattern One of the step's highlights.
 * @property {string} [subject] Which of its matches has changed in the step.
 */

/** @param {Element} element */
function isInSight(element) {
  const { width, height } = visibleBox(element);
  return width > 0 && height > 0;
}

/** @type {(target: Target) => Element[]} */
export function elementsOf({ pattern, subject }) {
  const drawn = elementsFor([pattern]).filter(isInSight);
  const rows = drawn.filter((element) => element.matches('.workload-row'));
  const inPart = drawn.filter((element) => element.closest('#part-content'));
  // A workload also matches its Pods, and an open part has more detail than the cards around it.
  const matches = [rows, inPart].find((elements) => elements.length) ?? drawn;
  if (!subject) return matches;
  const [, ...fields] = pattern.split('#');
  return elementsFor([[subject, ...fields].join('#')]).filter((element) => matches.includes(element));
}

/**
 * Returns the first pattern that is drawn, with the first changed subject that it matches, or undefined.
 * @type {(patterns: string[], changed: string[]) => Target | undefined}
 */
export function chooseTarget(patterns, changed) {
  const pattern = patterns.find((each) => elementsOf({ pattern: each }).length);
  if (!pattern) return undefined;
  const canMatchSeveral = pattern.includes('*') || elementsOf({ pattern }).length > 1;
  const candidates = canMatchSeveral ? changed : [];
  return { pattern, subject: candidates.find((subject) => elementsOf({ pattern, subject }).length === 1) };
}
