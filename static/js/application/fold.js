// @ts-check
// Leaves out healthy details, so that a graph fits its pane. Pure.
/** @import {Card, Edge, Graph, Row} from './types.js' */
import { groupBy } from './components.js';

/** What each step leaves out, in addition to the steps before it. The subjects of a focus keep their rows and marks the longest. */
export const FOLD = {
  nothing: 0,
  unlinkedRows: 1,
  labels: 2,
  rows: 3,
  statuses: 4,
  unlinkedSubjectRows: 5,
  subjectRows: 6,
  subjectMarks: 7,
};

/** @type {(edge: Edge) => boolean} */
export const isQuiet = ({ state }) => state === 'met' || state === 'unknown';

/** @type {(graph: Graph, step: number) => Graph} */
export function fold(graph, step) {
  const unmet = graph.edges.filter((edge) => !isQuiet(edge));
  const cards = graph.cards.map((whole) => {
    if (whole.is_open || whole.isEdited) return whole;
    const dropsMarks = graph.prefersRows && step > FOLD.nothing && whole.pods?.length;
    const card = dropsMarks ? { ...whole, marks: whole.marks?.filter(({ tone }) => tone) } : whole;
    const [some, all] = card.is_subject ? [FOLD.unlinkedSubjectRows, FOLD.subjectRows] : [FOLD.unlinkedRows, FOLD.rows];
    if (step < some) return card;
    return foldCard(card, step < all ? graph.edges : unmet, step);
  });
  const rows = new Map(cards.map((card) => [card.id, card.rows.map(({ id }) => id)]));
  const edges = graph.edges.map((edge) => ({
    ...edge,
    source_row: rows.get(edge.source)?.includes(edge.source_row) ? edge.source_row : '',
    target_row: rows.get(edge.target)?.includes(edge.target_row) ? edge.target_row : '',
    ...(step >= FOLD.labels && isQuiet(edge) && { label: '', message: edge.message || edge.label }),
  }));
  const visible = edges.filter(
    (edge) => edge.source !== edge.target || edge.source_row !== edge.target_row || !isQuiet(edge),
  );
  const equal = groupBy(visible, (edge) =>
    JSON.stringify(isQuiet(edge) ? { ...edge, message: '', rate: 0, failed: 0 } : edge),
  );
  return { ...graph, cards, edges: equal.map((same) => same.find(({ rate }) => rate) ?? same[0]) };
}

/** @type {(card: Card, edges: Edge[], step: number) => Card} */
function foldCard(card, edges, step) {
  const linked = new Set([
    ...edges.filter(({ source }) => source === card.id).map((edge) => edge.source_row),
    ...edges.filter(({ target }) => target === card.id).map((edge) => edge.target_row),
  ]);
  const keepsMarks = step < (card.is_subject || card.tone === 'bad' ? FOLD.subjectMarks : FOLD.rows);
  const isKept = (/** @type {Row['mark']} */ mark) => mark && (keepsMarks || mark.tone);
  const marks = card.marks?.filter(isKept);
  const hasFocus = (/** @type {Row} */ row) => row.id === card.focusedRow;
  const matters = (/** @type {Row} */ row) => row.tone || linked.has(row.id) || isKept(row.mark) || hasFocus(row);
  const kept = card.rows.filter((row) => row.is_heading || matters(row));
  const rows = kept.filter((row, index) => matters(row) || (kept[index + 1] && !kept[index + 1].is_heading));
  const status = step >= FOLD.statuses && !card.tone ? '' : card.status;
  const isFolded = rows.length < card.rows.length || marks?.length !== card.marks?.length;
  return { ...card, rows, marks, status, isFolded };
}

/**
 * Returns the document with only names, statuses and the callers' own requests.
 *
 * @template {{ cards: object[], edges: Edge[] }} T
 * @param {T} content
 * @returns {T}
 */
export const withoutFields = (content) => ({
  ...content,
  cards: content.cards.map((card) => ({ ...card, rows: [], marks: [], can_open: false })),
  edges: content.edges.map((edge) => ({
    ...edge,
    source_row: '',
    target_row: '',
    label: '',
    message: '',
    ...(!edge.label && { rate: null, failed: 0 }),
  })),
  notes: [],
});

/** @type {(card: import('./types.js').Card) => import('./types.js').Card} Slots remain, without bounds. */
export const withoutMarks = (card) => ({
  ...card,
  marks: card.marks?.filter(({ type }) => type === 'slots').map((slots) => ({ ...slots, bounds: [] })),
  rows: card.rows.map((row) => ({ ...row, mark: undefined })),
});
