// @ts-check
// The control plane while it shows a reconciliation: the stored objects in etcd's card, and a lane for each message. Pure.
/** @import {Box, Plan, View} from '../layout/types.js' */
/** @import {Message, Reconciliation, Row} from './types.js' */
import { frameAround } from '../layout/control-plane.js';
import { box } from '../layout/rhythm.js';
import { clamp } from '../words.js';

/** @typedef {[number, number]} Point */
/** @typedef {{ points: Point[], label: Box }} Lane `label` is the room for the message's text. */

export const LEAST_WIDTH = 700; // a narrower diagram has no room for the labels
export const NODE_LANES = 26; // the height between the control plane and the nodes
export const LABEL_HEIGHT = 20;
const [INSET, HEAD] = [8, 24];
const HEIGHTS = { least: 184, most: 250 };
const APISERVER = { w: 176, h: 44 };
const SCHEDULER_HEIGHT = 56;
const LANE = 30; // the height of a label with its line
const TREE = { head: 30, row: 24, written: 39, gap: 3, indent: 14, more: 17 };

/**
 * The cards depend only on the size of the pane, so they stay in place from one step to the next.
 * @type {(x: number, w: number, height: number) => Plan}
 */
export function layoutReconciliation(x, w, height) {
  const h = Math.round(clamp(0.42 * height, HEIGHTS.least, HEIGHTS.most));
  const inner = box(x + INSET, 6 + HEAD, w - 2 * INSET, h);
  const middle = clamp(0.39 * inner.w, 270, 460);
  const side = (inner.w - middle) / 2;
  const right = inner.x + inner.w - side;
  const stored = clamp(0.32 * middle, 76, 130); // the room for that message
  const apiserver = box(
    inner.x + side + stored,
    inner.y + (h - APISERVER.h) / 2 - 4,
    Math.min(APISERVER.w, middle - stored - 34),
    APISERVER.h,
  );
  return {
    ...frameAround(box(x, 6, w, HEAD + h + 7), HEAD, apiserver),
    etcd: box(inner.x, inner.y, side, h),
    members: [],
    apiserver,
    controllers: box(right, inner.y, side, h - SCHEDULER_HEIGHT - 4),
    scheduler: box(right, inner.y + h - SCHEDULER_HEIGHT, side, SCHEDULER_HEIGHT),
  };
}

/**
 * Keeps the workload's row and the written Pods unfolded.
 * @type {(view: View) => Pick<View, 'isPinned'>}
 */
export function pinnedBy({ reconciliation: shown, isPinned }) {
  if (!shown) return {};
  const subjects = [workloadSubject(shown), ...shown.written];
  return { isPinned: (subject) => subjects.includes(subject) || Boolean(isPinned?.(subject)) };
}

/** @param {Reconciliation} shown */
const workloadSubject = ({ stored }) => `object/${stored.workload}`;

/**
 * The workload's rows on the controller manager's card, and the written Pods on their nodes.
 * @type {(plan: Plan, shown: Reconciliation) => Box[]}
 */
export function subjectBoxes(plan, shown) {
  /** @type {(Box & { subject: string })[]} */
  const rows = shown.place === 'controllers' ? (plan.rows?.shown ?? []) : [];
  /** @type {(Box & { key: string })[]} */
  const pods = plan.mode === 'named' ? plan.nodes.flatMap((/** @type {any} */ node) => node.pods) : [];
  return [
    ...rows.filter(({ subject }) => subject === workloadSubject(shown)).slice(0, 1),
    ...pods.filter(({ key }) => shown.written.includes(`pod/${key}`)),
  ];
}

/**
 * Places the most important objects that fit in etcd's card. `more` counts the others.
 *
 * @param {Reconciliation['stored']} stored
 * @param {Box} card
 */
export function layoutTree({ rows, total }, card) {
  /** @type {(row: Row) => number} */
  const heightOf = (row) => (row.fields.length ? TREE.written : TREE.row);
  /** @type {(kept: Row[]) => number} */
  const needed = (kept) =>
    kept.reduce((sum, row) => sum + heightOf(row) + TREE.gap, kept.length < total ? TREE.more : 0);
  let kept = rows;
  while (kept.length && needed(kept) > card.h - TREE.head - 2) kept = kept.filter(({ rank }) => rank < kept.length - 1);
  let y = card.y + TREE.head;
  const placed = kept.map((row) => {
    const indent = INSET + row.depth * TREE.indent;
    const place = box(card.x + indent, y, card.w - indent - INSET, heightOf(row));
    y += place.h + TREE.gap;
    return { ...row, ...place };
  });
  return { rows: placed, more: total - kept.length, bottom: y };
}

/**
 * The boxes of the components that acted. A node stands for a component that it is too small to show.
 * @type {(plan: Plan, shown: Reconciliation, partsOf?: (node: any) => (Box & { kind: string })[]) => Box[]}
 */
export function actorBoxes(plan, { place, actors }, partsOf = (/** @type {any} */ node) => node.parts) {
  if (!place.startsWith('node/')) return [plan[place]].filter(Boolean);
  return actors.flatMap((subject) => {
    const [, kind, name] = subject.split('/');
    const node = nodeBox(plan, name);
    const part = node?.parts && partsOf(node).find((each) => each.kind === kind);
    return part ?? node ?? [];
  });
}

/** @type {(plan: Plan, name: string) => any} */
const nodeBox = (plan, name) => plan.nodes.find((/** @type {{ name: string }} */ node) => node.name === name);

/**
 * Returns each message with its number, its line and the room for its label.
 * @type {(plan: Plan, shown: Reconciliation) => (Message & Lane & { number: number })[]}
 */
export function layoutMessages(plan, shown) {
  const lanes = { ...actorLanes(plan, shown), stored: storedLane(plan, shown) };
  return shown.messages.map((message, index) => ({ ...message, ...lanes[message.kind], number: index + 1 }));
}

/** @type {(plan: Plan, shown: Reconciliation) => Lane} */
function storedLane({ etcd, apiserver }, { stored }) {
  const written = layoutTree(stored, etcd).rows.find((row) => row.is_written);
  const [edge, middle] = [etcd.x + etcd.w, apiserver.y + apiserver.h / 2];
  const end = written ? written.y + written.h / 2 : middle;
  const y = Math.abs(end - middle) < apiserver.h / 2 - 6 ? end : middle;
  const label = box(edge + 14, y - LABEL_HEIGHT - 5, apiserver.x - edge - 16, LABEL_HEIGHT);
  /** @type {Point[]} */
  const corners =
    Math.abs(end - y) < 1
      ? []
      : [
          [edge + 9, y],
          [edge + 9, end],
        ];
  return { label, points: [[apiserver.x, y], ...corners, [written ? edge - INSET : edge, end]] };
}

/** @type {(plan: Plan, shown: Reconciliation) => { watch: Lane, write: Lane }} */
function actorLanes(plan, shown) {
  const { apiserver, controllers, client } = plan;
  const [outer, inner] = [apiserver.x + 17, apiserver.x + 29];
  const isOnNode = shown.place.startsWith('node/');
  const edge = controllers.x - 12;
  /** @type {(y: number) => Box} */
  const above = (y) => box(inner + 6, y - LABEL_HEIGHT - 4, edge - inner - 6, LABEL_HEIGHT);
  if (shown.place === 'client') {
    const [x, top] = [client.x + client.w / 2, client.y + client.h];
    const label = box(x + 8, (top + apiserver.y - LABEL_HEIGHT) / 2, edge - x - 8, LABEL_HEIGHT);
    /** @type {Lane} */
    const write = {
      label,
      points: [
        [x, top],
        [x, apiserver.y],
      ],
    };
    return { watch: write, write }; // no watch wakes a client
  }
  if (shown.place === 'controllers') {
    const near = apiserver.y - 12;
    const far = near - LANE;
    return {
      watch: {
        label: above(far),
        points: [
          [outer, apiserver.y],
          [outer, far],
          [controllers.x, far],
        ],
      },
      write: {
        label: above(near),
        points: [
          [controllers.x, near],
          [inner, near],
          [inner, apiserver.y],
        ],
      },
    };
  }
  const bottom = apiserver.y + apiserver.h;
  const far = plan.scheduler.y + plan.scheduler.h - 10;
  const near = far - LANE;
  /** @type {Point[][]} */
  const [toActor, fromActor] = isOnNode
    ? linksToNode(plan, shown, [inner, near], [outer, far])
    : [[[controllers.x, near]], [[controllers.x, far]]];
  return {
    watch: { label: above(near), points: [[inner, bottom], [inner, near], ...toActor] },
    write: { label: above(far), points: [...fromActor.toReversed(), [outer, far], [outer, bottom]] },
  };
}

/**
 * Continues the two lanes from the points `right` and `left` down to the actor's node. They do not cross.
 * @type {(plan: Plan, shown: Reconciliation, right: Point, left: Point) => Point[][]}
 */
function linksToNode(plan, shown, right, left) {
  const { control, area } = plan;
  const node = nodeBox(plan, shown.place.slice('node/'.length)) ?? area;
  const actor = actorBoxes(plan, shown)[0] ?? area;
  const middle = actor.x + actor.w / 2;
  const isInFirstRow = node.y < area.y + NODE_LANES;
  const targets = isInFirstRow ? [middle + 6, middle - 6] : [node.x + node.w + 4, node.x - 4];
  const top = control.y + control.h;
  const crossings = targets[0] > right[0] ? [top + 6, top + 13] : [top + 13, top + 6];
  return [right, left].map(([x], index) => {
    const [target, crossing] = [targets[index], crossings[index]];
    /** @type {Point[]} */
    const end = isInFirstRow
      ? [[target, node.y]]
      : [
          [target, node.y + 16],
          [index ? node.x + 4 : node.x + node.w - 4, node.y + 16],
        ];
    return [[x, crossing], [target, crossing], ...end];
  });
}

/**
 * The links of the API server that carry no message, as far as they cross no lane.
 * @type {(plan: Plan, shown: Reconciliation) => Point[][]}
 */
export function idleLinks(plan, { place, messages }) {
  const { apiserver, controllers, scheduler, etcd, client, control, area } = plan;
  const [right, y] = [apiserver.x + apiserver.w, apiserver.y + apiserver.h / 2];
  const [middle, trunk, fork] = [apiserver.x + apiserver.w / 2, apiserver.x + 6, controllers.x - 6];
  const bus = control.y + control.h + NODE_LANES / 2;
  /** @type {Box[]} */
  const firstRow = plan.nodes.filter((/** @type {Box} */ node) => node.y < area.y + NODE_LANES);
  /** @type {(node: Box) => Point[]} */
  const toNode = (node) => [
    [trunk, apiserver.y + apiserver.h],
    [trunk, bus],
    [node.x + node.w / 2, bus],
    [node.x + node.w / 2, node.y],
  ];
  /** @type {[boolean, Point[][]][]} */
  const links = [
    [
      messages.every(({ kind }) => kind !== 'stored'),
      [
        [
          [apiserver.x, y],
          [etcd.x + etcd.w, y],
        ],
      ],
    ],
    [
      place !== 'controllers',
      [
        [
          [right, y],
          [controllers.x, y],
        ],
      ],
    ],
    [
      place !== 'scheduler',
      [
        [
          [right, y],
          [fork, y],
          [fork, scheduler.y + 20],
          [scheduler.x, scheduler.y + 20],
        ],
      ],
    ],
    [
      !['client', 'controllers'].includes(place),
      [
        [
          [middle, apiserver.y],
          [middle, client.y + client.h],
        ],
      ],
    ],
    [!place.startsWith('node/'), firstRow.map(toNode)],
  ];
  return links.flatMap(([isIdle, lines]) => (isIdle ? lines : []));
}
