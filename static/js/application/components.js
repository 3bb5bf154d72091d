// @ts-check
// The connected components of a graph, and their columns if they share a frame. Pure.
/** @import {Card, Graph, Point} from './types.js' */

/** @typedef {Map<string, Point>} Grid The column (x) and the order (y) of each card. Odd columns are for labels. */

export const compareNames = new Intl.Collator('en', { numeric: true }).compare;

/** @type {<Item>(items: Item[], keyOf: (item: Item) => unknown) => Item[][]} */
export function groupBy(items, keyOf) {
  const groups = new Map();
  for (const item of items) groups.set(keyOf(item), [...(groups.get(keyOf(item)) ?? []), item]);
  return [...groups.values()];
}

/**
 * The connected components, with single cards last. Neither a state nor the order in the document affects their order.
 * The cards of each group in `joined` count as connected.
 * @type {(graph: Graph, joined?: Set<string>) => Graph[]}
 */
export function componentsOf(graph, joined = new Set()) {
  const cards = graph.cards.toSorted((one, other) => compareNames(one.id, other.id));
  const roots = new Map(cards.map(({ id }) => [id, id]));
  const keyOf = (/** @type {Graph['edges'][0]} */ edge) =>
    String([edge.source, edge.target, edge.source_row, edge.target_row, edge.label, edge.message]);
  const edges = graph.edges.filter(({ source, target }) => roots.has(source) && roots.has(target));
  edges.sort((one, other) => compareNames(keyOf(one), keyOf(other)));
  /** @type {(id: string) => string} */
  const rootOf = (id) => (roots.get(id) === id ? id : rootOf(roots.get(id) ?? id));
  for (const { source, target } of edges) roots.set(rootOf(target), rootOf(source));
  for (const [first, ...others] of groupBy(cards, ({ group }) => group))
    for (const { id } of joined.has(first.group) ? others : []) roots.set(rootOf(id), rootOf(first.id));
  return groupBy(cards, ({ id }) => rootOf(id))
    .sort((one, other) => Number(one.length === 1) - Number(other.length === 1))
    .map((own) => ({
      ...graph,
      cards: own,
      edges: edges.filter(({ source }) => rootOf(source) === rootOf(own[0].id)),
    }));
}

/** @param {Graph} graph Whether a line leaves a group. */
export const spansGroups = ({ cards }) => cards.some(({ group }) => group !== cards[0].group);

/**
 * Returns the columns that a group's unconnected cards may use: its own, and for many cards further ones on its free side.
 * @type {(own: number[], lastOfAll: number, cardCount: number) => number[]}
 */
function columnsForGuests(own, lastOfAll, cardCount) {
  const columns = [...new Set(own)].sort((one, other) => one - other);
  const growsRight = columns.at(-1) === lastOfAll;
  while (columns.length < Math.floor(Math.sqrt(cardCount))) {
    if (growsRight) columns.push(Math.max(...columns) + 2);
    else columns.unshift(Math.min(...columns) - 2);
  }
  return columns;
}

/**
 * Returns one grid for several components. Those that span groups must come first. Each of the others lies within a
 * group, and starts in the group's column that has the fewest cards. Counts, unlike heights, do not change with a status.
 * @type {(components: Graph[], gridOf: (component: Graph) => Grid) => Grid}
 */
export function sharedGrid(components, gridOf) {
  const cards = components.flatMap((component) => component.cards);
  /** @type {Grid} */
  const grid = new Map(components.filter(spansGroups).flatMap((component) => [...gridOf(component)]));
  const hosts = new Map(grid);
  const lastOfAll = Math.max(...[...hosts.values()].map(({ x }) => x));
  /** @type {(members: Card[], places: Grid) => number[]} */
  const columnsIn = (members, places) => members.flatMap(({ id }) => places.get(id)?.x ?? []);
  for (const component of components.filter((each) => !spansGroups(each))) {
    const own = gridOf(component);
    const members = cards.filter(({ group }) => group === component.cards[0].group);
    const columns = hosts.size ? columnsForGuests(columnsIn(members, hosts), lastOfAll, members.length) : [0];
    const span = Math.max(...columnsIn(component.cards, own));
    const taken = columnsIn(members, grid);
    const crowdAt = (/** @type {number} */ start) => taken.filter((x) => x >= start && x <= start + span).length;
    const starts = columns.filter((start) => start + span <= Math.max(...columns));
    const [start = columns[0]] = starts.sort((one, other) => crowdAt(one) - crowdAt(other));
    for (const [id, { x, y }] of own) grid.set(id, { x: start + x, y });
  }
  return grid;
}
