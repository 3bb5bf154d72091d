// @ts-check
// A recording stores the whole document of the Application view at some times (core/web/dashboard/recording/parts.py).
/** @import {Document} from '../../../application/types.js' */
import { timeText } from '../../../history/markup.js';
import { tr } from '../../../language.js';
import { recording } from '../../content.js';

export const takesQueries = false;

const documents = recording.parts.map(({ at, application }) => {
  const note = tr('This view is from {time}.', { time: timeText(at) });
  const cards = application.cards.map((card) => ({ ...card, can_open: false }));
  const edges = application.edges.map((edge) => ({ ...edge, request: '' }));
  return { ...application, at, cards, edges, notes: [note, ...application.notes] };
});

/** @type {(address: string, query: URLSearchParams) => Promise<Document>} */
export async function loadDocument(address, query) {
  return documents.findLast(({ at }) => at <= Number(query.get('at'))) ?? documents[0];
}
