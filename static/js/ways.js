// The ways in the picture: from one place to another (see places.js) as a cubic curve [x0, y0, x1, y1, x2, y2, x3, y3]. Pure.

const NODE_DOOR = 66; // pixels below its top at which a node is reached

/** The way from one place to another; null when one of them is not in the picture. */
export function route(plan, from, to) {
  if (plan.apiserver === null) return null; // what controls is not shown
  const a = endOf(plan, from, to, true);
  const b = endOf(plan, to, from, false);
  if (!a || !b) return null;
  if (a.r && b.r) return ringRoute(a, b);
  if (b.r) return doorRoute(a, b, plan.ring.door);
  if (plan.isColumn && (isNode(from) || isNode(to))) return [a.x, a.y, plan.width - 4, a.y, plan.width - 4, b.y, b.x, b.y]; // round what lies between
  if (isNode(from) || isNode(to) || Math.abs(a.x - b.x) > Math.abs(a.y - b.y)) {
    const middle = (a.x + b.x) / 2;
    return [a.x, a.y, middle, a.y, middle, b.y, b.x, b.y];
  }
  const middle = (a.y + b.y) / 2;
  return [a.x, a.y, a.x, middle, b.x, middle, b.x, b.y];
}

const isNode = (place) => place === 'nodes' || place.startsWith('node/');
const topOf = (room) => ({ x: room.x + room.w / 2, y: room.y });

/** Where a way ends at `place`, or begins if it `leaves`, when `other` is its other end. */
function endOf(plan, place, other, leaves) {
  if (place === 'apiserver') return doorOf(plan, other, leaves);
  if (place === 'client') return { x: plan.apiserver.x + plan.apiserver.w - 34, y: plan.apiserver.y + 20 };
  if (place === 'controllers' || place === 'scheduler') return topOf(plan[place]);
  if (place === 'etcd') return { x: plan.ring.door.x, y: plan.etcd.y + plan.etcd.h };
  if (place.startsWith('stage/')) return stageOf(plan, place.slice(6));
  if (INSIDE[place.split('/')[0]]) return insideOf(plan, place);
  if (place === 'nodes') return { x: plan.isColumn ? plan.area.x + plan.area.w : plan.area.x - 14, y: plan.area.y + plan.area.h / 2 };
  if (isNode(place)) {
    const node = plan.nodes.find(({ name }) => name === place.slice(5));
    return node ? { x: node.x + (plan.isColumn ? node.w : 0), y: node.y + Math.min(node.h / 2, NODE_DOOR) } : null;
  }
  return plan.ring.spots.find(({ name }) => name === place) ?? null;
}

/** Where a packet stands within a node: bridge and rules are the kernel's, below all processes. It meets kube-proxy in userspace mode only. */
const INSIDE = {
  bridge: ({ x, y, w, h }) => ({ x: x + w / 2, y: y + h - 9 }),
  rules: ({ x, y, w, h }) => ({ x: x + w * 0.83, y: y + h - 9 }),
  proxy: ({ x, y, w, h }) => ({ x: x + w * 0.83, y: y + Math.min(h / 2, NODE_DOOR) }),
  pod: ({ x, y, w, h, pods }, key) => {
    const pod = pods.find((one) => one.key === key);
    return pod ? { x: pod.x + pod.w / 2, y: pod.y + pod.h / 2 } : { x: x + w / 2, y: y + h / 2 };
  },
};

/** `bridge/worker-1`, `rules/worker-1`, `pod/worker-1/default/web`. */
function insideOf(plan, place) {
  const [kind, name, ...key] = place.split('/');
  const node = plan.nodes.find((one) => one.name === name);
  return node ? INSIDE[kind](node, key.join('/')) : null;
}

/** The API server has a door to etcd above, one to each neighbour below, and on the right one in and one out. */
function doorOf(plan, other, leaves) {
  const { x, y, w, h } = plan.apiserver;
  if (other === 'controllers' || other === 'scheduler') return { x: topOf(plan[other]).x, y: y + h };
  if (other.startsWith('stage/')) return { x: plan.stages[0].x, y: plan.stages[0].y + plan.stages[0].h / 2 };
  if (other === 'client' || isNode(other)) return { x: x + w, y: leaves ? y + h - 26 : plan.stages[0].y + plan.stages[0].h / 2 };
  return { x: plan.ring.door.x, y };
}

function stageOf(plan, name) {
  const stage = plan.stages.find(({ names }) => names.includes(name));
  return { x: stage.x + stage.w / 2, y: stage.y + stage.h / 2 };
}

/** From the door below into the ring, up through its middle, to the rim of a member. */
function doorRoute(a, b, door) {
  const bend = { x: a.x, y: Math.min(door.y, b.y + (a.y - b.y) * 0.35) };
  const [dx, dy] = [bend.x - b.x, bend.y - b.y];
  const length = Math.hypot(dx, dy) || 1;
  return [a.x, a.y, bend.x, bend.y, bend.x, bend.y, b.x + (dx / length) * b.r, b.y + (dy / length) * b.r];
}

/** Between members: from rim to rim, bent a little to the right, so that there and back are two ways. */
function ringRoute(a, b) {
  const dx = b.x - a.x;
  const dy = b.y - a.y;
  const length = Math.hypot(dx, dy) || 1;
  const [ux, uy] = [dx / length, dy / length];
  const bend = Math.min(18, length * 0.1);
  const [nx, ny] = [-uy * bend, ux * bend];
  const [x0, y0] = [a.x + ux * a.r, a.y + uy * a.r];
  const [x3, y3] = [b.x - ux * b.r, b.y - uy * b.r];
  return [x0, y0, x0 + (x3 - x0) / 3 + nx, y0 + (y3 - y0) / 3 + ny, x0 + ((x3 - x0) * 2) / 3 + nx, y0 + ((y3 - y0) * 2) / 3 + ny, x3, y3];
}

/** Where on a curve one is after the part `t` of it. */
export function along([x0, y0, x1, y1, x2, y2, x3, y3], t) {
  const u = 1 - t;
  const [a, b, c, d] = [u * u * u, 3 * u * u * t, 3 * u * t * t, t * t * t];
  return [a * x0 + b * x1 + c * x2 + d * x3, a * y0 + b * y1 + c * y2 + d * y3];
}
