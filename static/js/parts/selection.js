// @ts-check
// The Pods and Services that an open node unfolds first: those that the user selected last, and then a step's subjects.
import { on } from '../dom.js';

const UNFOLDS = /^(pod|service)\//;
const SUBJECTS_MAX = 20; // the server reads no more

/** @type {Map<string, string>} The last selected subject of each kind. Closing its panel folds nothing. */
const selected = new Map();
/** @type {string[]} */
let highlighted = [];

/** A container stands for its Pod. @param {string} subject */
const unfolding = (subject) => subject.replace(/^container(\/[^/]*\/[^/]*).*/, 'pod$1');

export function trackSelection() {
  on('diagram:select', (/** @type {string} */ subject) => {
    const own = unfolding(subject);
    if (UNFOLDS.test(own)) selected.set(own.split('/')[0], own);
  });
  on('diagram:highlight', (/** @type {string[]} */ patterns) => {
    const next = patterns.map(unfolding).filter((pattern) => UNFOLDS.test(pattern));
    if (String(next) !== String(highlighted)) selected.clear();
    highlighted = next;
  });
}

export const shownSubjects = () => [...selected.values(), ...highlighted].slice(0, SUBJECTS_MAX);
