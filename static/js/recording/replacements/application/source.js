// @ts-check
// A recording stores whole documents at its turning points (core/web/dashboard/recording/application.py). This selects from them.
/** @import {Document} from '../../../application/types.js' */
import { timeText } from '../../../history/markup.js';
import { tr } from '../../../language.js';
import { explanationAt } from '../../content.js';

/** @type {{key: string, content: Document} | null} */
let last = null;

/** @type {(address: string, query: URLSearchParams) => Promise<Document>} */
export async function loadDocument(address, query) {
  const { at, documents } = explanationAt(Number(query.get('at')));
  const key = String([at, [...query].filter(([name]) => name !== 'at')]);
  if (key === last?.key) return last.content;
  const whole = query.get('level') === 'traffic' ? documents.traffic : documents.application;
  const members = documents.traffic.cards.find(({ subject }) => subject === query.get('workload'))?.subjects;
  const own = members && whole.cards.filter(({ subjects }) => subjects.some((each) => members.includes(each)));
  const cards = (own ?? focused(whole, query.get('focus') ?? '')).map((card) => {
    const details = documents.details[card.id] ?? [];
    const isOpen = query.getAll('open').includes(card.id);
    const rows = isOpen ? [...card.rows, ...details] : card.rows;
    return { ...card, rows, is_open: isOpen, can_open: details.length > 0 };
  });
  const notes = [tr('This view is from {time}.', { time: timeText(at) }), ...whole.notes];
  last = { key, content: { ...whole, cards, notes, namespaces: [], omitted: whole.cards.length - cards.length } };
  return last.content;
}

/**
 * The subject's card and its neighbors. If it has no card, all cards.
 * @type {(whole: Document, subject: string) => Document['cards']}
 */
function focused({ cards, edges }, subject) {
  const own = cards.find(({ subjects }) => subjects.includes(subject))?.id;
  if (!own) return cards;
  const near = edges.map(({ source, target }) => [source, target]).filter((ends) => ends.includes(own));
  return cards.filter(({ id }) => id === own || near.flat().includes(id));
}
