// Paints the requests between Pods on the overlay. Each outcome has its own color and shape. Rates are lines, for the selection only.
import { endpointLink } from '../layout/links.js';
import { LINGER } from '../traffic.js';
import { along, tailOf } from '../ways.js';

const TONES = { success: 'ok', error: 'wait', refused: 'bad', timeout: 'bad', unreachable: 'bad', closed: 'bad' };
const SIZE = 5.5; // pixels of a dot's radius
const TAIL = 0.16; // of the path
const BEND = 0.22; // of its length, by which a path curves
const LOOP = 44; // pixels, for a request that ends where it began
const DASHES = [7, 6];

/** Where requests to or from a Pod end: on its right edge, or at its node if the Pod is not drawn. Pure. */
function podPoint(plan, pods, key) {
  const node = plan.nodes.find(({ name }) => name === pods.get(key)?.node);
  const pod = node?.pods.find((one) => one.key === key);
  if (pod) return { x: (pod.x + pod.w - Math.min(pod.w / 2, 12)) / plan.detail, y: (pod.y + pod.h / 2) / plan.detail };
  return node ? { x: node.x + node.w / 2, y: node.y + node.h / 2 } : null;
}

/** The curve of a request, or null if it is not in the diagram. At Internals, the Services panel stands for an end that is no Pod. Pure. */
export function pathOf(plan, pods, { client, service, pod, outcome }) {
  if (plan.control) return endpointLink(plan, service, pod);
  if (!plan.services) return null; // objects are hidden
  const { x, w } = plan.services;
  const services = { x: x + w / 2, y: plan.services.y + 4 };
  const [a, b] = [client, pod].map((key) => (key ? podPoint(plan, pods, key) : services));
  if (!a || !b) return null;
  if (a.x === b.x && a.y === b.y) return [a.x, a.y, a.x + LOOP, a.y - LOOP, a.x - LOOP, a.y - LOOP, a.x, a.y];
  const bend = outcome === 'success' ? BEND : BEND * 1.8; // failures do not cover the successful requests
  const side = b.y > a.y || (b.y === a.y && b.x > a.x) ? 1 : -1;
  const [nx, ny] = [(b.y - a.y) * bend * side, (a.x - b.x) * bend * side];
  return [a.x, a.y, a.x + (b.x - a.x) / 3 + nx, a.y + (b.y - a.y) / 3 + ny, b.x - (b.x - a.x) / 3 + nx, b.y - (b.y - a.y) / 3 + ny, b.x, b.y];
}

/** Paint {dots, rates} (see traffic.js) with the tools of `overlay`. `pods` is the table of the cluster's Pods. */
export function paintRequests(overlay, { dots, rates }, pods) {
  const drawable = (list) => list.map((one) => ({ ...one, tone: TONES[one.outcome], curve: pathOf(overlay.plan, pods, one) })).filter(({ curve, tone }) => curve && tone);
  const { selected, control } = overlay.plan;
  const isSelected = ({ client, service, pod }) => [`pod/${client}`, `service/${service}`, `pod/${pod}`].includes(selected);
  for (const line of drawable(control ? [] : rates.filter(isSelected))) paintLine(overlay, line);
  for (const dot of drawable(dots)) paintDot(overlay, dot);
}

function paintLine(overlay, { curve, tone, outcome, rate }) {
  const { context } = overlay;
  Object.assign(context, { globalAlpha: 0.55, strokeStyle: overlay.colours[tone], lineWidth: 1.5 + 0.6 * Math.log2(1 + rate), lineCap: 'butt' });
  context.setLineDash(outcome === 'success' ? [] : DASHES);
  context.beginPath();
  context.moveTo(curve[0], curve[1]);
  context.bezierCurveTo(...curve.slice(2));
  context.stroke();
  context.setLineDash([]);
  context.globalAlpha = 1;
  paintSign(overlay, outcome, along(curve, 1), along(curve, 1 - TAIL), overlay.colours[tone]);
}

function paintDot(overlay, { curve, tone, outcome, progress }) {
  const colour = overlay.colours[tone];
  const t = Math.min(1, progress);
  const [head, tail] = [along(curve, t), along(curve, Math.max(0, t - tailOf(curve, TAIL)))];
  overlay.context.globalAlpha = Math.min(1, progress * 8, (1 + LINGER - progress) * 4);
  if (progress < 1) overlay.paintTrail(tail, head, colour);
  paintSign(overlay, outcome, head, tail, colour);
  overlay.context.globalAlpha = 1;
}

/** An arrowhead for success, a triangle for an HTTP error, a ring for a timeout, and a cross for a failed connection. */
function paintSign(overlay, outcome, [x, y], [fromX, fromY], colour) {
  const { context } = overlay;
  if (outcome === 'success') return overlay.paintHead([x, y], Math.atan2(y - fromY, x - fromX), SIZE, colour);
  if (outcome !== 'error' && outcome !== 'timeout') return overlay.paintCross([x, y], colour);
  Object.assign(context, { strokeStyle: colour, fillStyle: outcome === 'error' ? colour : overlay.colours.panel, lineWidth: 2.6 });
  context.beginPath();
  if (outcome === 'timeout') context.arc(x, y, SIZE + 0.5, 0, 2 * Math.PI);
  else for (const [dx, dy] of [[0, -1], [1, 0.8], [-1, 0.8]]) context.lineTo(x + dx * SIZE, y + dy * SIZE);
  context.closePath();
  context.fill();
  return context.stroke();
}
