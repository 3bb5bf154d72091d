// @ts-check
// Lists the Pods of a stack by name, if a step or a scene points at them. The names never fold. Pure.
/** @import {Card, Graph, Size} from './types.js' */
import { fit, width } from '../draw/letters.js';
import { matches } from '../model/subjects.js';

export const NAMED_POD = { shape: 21, gap: 10, height: 22, rise: 3 }; // the names rise into the title's margin
const GENERATED_LENGTH = 5; // of the suffix that the API server adds to a name
const NAME_MAX = 120;
const COLUMNS = { few: 3, many: 4 };

/** @type {(card: Card, subject?: string) => string} The card's title has the rest of a generated name. */
function shortName(card, subject = '') {
  const name = subject.slice(subject.lastIndexOf('/') + 1);
  const suffix = name.slice(name.lastIndexOf('-') + 1);
  const isGenerated = name.startsWith(`${card.name}-`) && suffix.length === GENERATED_LENGTH;
  if (isGenerated) return suffix;
  return fit([name, `…-${suffix}`], NAME_MAX, 'small');
}

/**
 * `subjects` are the patterns of a focus and of highlights.
 * @template {Graph} T
 * @param {T} content
 * @param {string[]} subjects
 * @returns {T}
 */
export function withPodNames(content, subjects) {
  const patterns = subjects.map((subject) => subject.split('#')[0]);
  const isMeant = (/** @type {string} */ subject) =>
    patterns.some((pattern) => (pattern.includes('*') ? matches(pattern, subject) : pattern === subject));
  const cards = content.cards.map((card) => {
    const { pods = [] } = card;
    if (pods.length < 2 || card.badges || !(card.is_subject || card.subjects.some(isMeant))) return card;
    return { ...card, podNames: pods.map(({ subject }) => shortName(card, subject)) };
  });
  return { ...content, cards };
}

/** @type {(card: Card) => Size & {columns: number, step: number}} The names stand in columns below the title. */
export function namesGrid({ podNames = [] }) {
  const count = podNames.length;
  const columns = Math.min(count, count === 4 || count > 6 ? COLUMNS.many : COLUMNS.few);
  const widths = podNames.map((name) => width(name, 'mono small'));
  const step = NAMED_POD.shape + Math.max(0, ...widths) + NAMED_POD.gap;
  const height = count && Math.ceil(count / columns) * NAMED_POD.height - NAMED_POD.rise;
  return { columns, step, width: columns * step - NAMED_POD.gap, height };
}
