// @ts-check
// Puts a few cards below one another, for a narrow pane. Their lines are arcs on the right. Pure.
/** @import {Graph, Layout} from './types.js' */
import { boundsOf, frameAround } from './columns.js';
import { groupBy } from './components.js';
import { FRAME, cardSize, portOffset, wrap } from './measure.js';

const [GAP, ARC, LANE, LABEL, LABEL_GAP] = [18, 30, 12, 90, 4];

/** @type {(graph: Graph) => Layout} */
export function layOutColumn({ cards, edges, groups }) {
  const width = Math.max(...cards.map((card) => cardSize(card).width));
  const right = FRAME.side + width;
  let bottom = -GAP;
  const boxes = new Map();
  const frames = groupBy(cards, ({ group }) => group).flatMap((members) => {
    const label = groups.length > 1 && groups.find(({ id }) => id === members[0].group)?.label;
    if (label) bottom += FRAME.top;
    for (const card of members) {
      boxes.set(card.id, { card, ...cardSize(card), width, x: FRAME.side, y: bottom + GAP });
      bottom += GAP + cardSize(card).height;
    }
    return label ? [{ ...frameAround(members.map(({ id }) => boxes.get(id))), label }] : [];
  });
  /** @type {(id: string, row: string) => import('./types.js').Point} */
  const port = (id, row) => ({ x: right, y: boxes.get(id).y + portOffset(boxes.get(id).card, row) });
  const drawn = edges.filter(({ source, target }) => boxes.has(source) && boxes.has(target));
  const lines = drawn.map((edge, index) => {
    const points = [port(edge.source, edge.source_row), port(edge.target, edge.target_row)];
    return { edge, points, mark: { x: right + ARC + index * LANE, y: (points[0].y + points[1].y) / 2 } };
  });
  const x = right + ARC + lines.length * LANE;
  const labels = lines.map(({ edge, mark }) => ({ ...wrap(edge.label, LABEL), x, y: mark.y, state: edge.state }));
  let free = 0;
  for (const label of labels.sort((a, b) => a.y - b.y)) {
    label.y = Math.max(label.y, free);
    free = label.y + label.height + LABEL_GAP;
  }
  const size = boundsOf([{ x: 0, y: 0, width: x, height: bottom }, ...frames, ...labels]);
  return { ...size, cards: [...boxes.values()], lines, labels, frames };
}
