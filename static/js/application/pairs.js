// @ts-check
// Shortens a long chain: a card goes below the one before it, if a plain line joins the two and nothing else. Pure.
/** @import {Edge, Graph, Layout} from './types.js' */
import { isQuiet } from './fold.js';
import { BELOW, PAIR_GAP, cardSize } from './measure.js';

/**
 * Returns the graph with one card for each pair, and a function that separates the pairs in its layout.
 * @type {(graph: Graph) => [Graph, (layout: Layout) => Layout]}
 */
export function withPairs(graph) {
  const cards = new Map(graph.cards.map((card) => [card.id, card]));
  /** @type {Map<string, Edge>} The line of each pair, by its lower card. */
  const joints = new Map();
  const isOnly = (/** @type {Edge} */ edge) =>
    graph.edges.every((other) => other === edge || (other.source !== edge.source && other.target !== edge.target));
  const plain = graph.edges.filter(
    (edge) => isQuiet(edge) && !edge.failed && !edge.label && !edge.source_row && !edge.target_row,
  );
  const isToStack = (/** @type {Edge} */ { target }) => Number(cards.get(target)?.count !== 1);
  for (const edge of plain.sort((one, other) => isToStack(other) - isToStack(one))) {
    const [upper, below] = [cards.get(edge.source), cards.get(edge.target)];
    const leadsBack = graph.edges.some(({ source, target }) => source === edge.target && target === edge.source);
    if (!upper || !below || below.below || upper.group !== below.group || leadsBack || !isOnly(edge)) continue;
    cards.set(upper.id, { ...upper, below }).delete(below.id);
    joints.set(below.id, edge);
  }
  const originals = graph.edges.filter(({ target }) => !joints.has(target));
  const edges = originals.map((edge) => {
    const source = joints.get(edge.source)?.source;
    return source ? { ...edge, source, source_row: BELOW + edge.source_row } : edge;
  });

  const separate = (/** @type {Layout} */ layout) => {
    const lines = layout.lines.map((line) => ({ ...line, edge: originals[edges.indexOf(line.edge)] }));
    const boxes = layout.cards.flatMap(({ card: { below, ...card }, ...box }) => {
      const upper = { ...box, card, height: cardSize(card).height };
      const edge = below && joints.get(below.id);
      if (!edge) return [upper];
      const points = [0, PAIR_GAP].map((dy) => ({ x: box.x + box.width / 2, y: box.y + upper.height + dy }));
      lines.push({ edge, points, mark: points[0] });
      return [upper, { ...box, card: below, y: points[1].y, height: cardSize(below).height }];
    });
    return { ...layout, cards: boxes, lines };
  };
  return [{ ...graph, cards: [...cards.values()], edges }, separate];
}
