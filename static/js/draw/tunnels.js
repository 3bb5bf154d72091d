// @ts-check
// The tunnels of `kubectl port-forward` in the Cluster view: from your terminal through the API server to a Pod's port.
/** @import {Box, Pen, Plan, State} from '../layout/types.js' */
/** @import {Tunnel} from '../model/tunnels.js' */
import { drawIcon } from '../cards/card.js';
import { tr } from '../language.js';
import { tunnelLink } from '../layout/links.js';
import { CORNER } from '../layout/rhythm.js';
import { connectionsText, stateText } from '../model/tunnels.js';
import { pathData, route } from '../ways.js';
import { fit, width } from './letters.js';

const TERMINAL = tr('Your terminal');
const PADDING = 10;

/** @type {(parts: string[]) => string} */
const joined = (parts) => parts.filter(Boolean).join(' · ');

/** @type {(tunnel: Tunnel) => string} */
const endsOf = ({ address, pod, port }) => `${address} → ${pod.split('/')[1]}${port ? `:${port}` : ''}`;

/** @type {(pen: Pen, state: State, plan: Plan) => void} */
export function drawTunnels(pen, state, plan) {
  /** @type {Tunnel[]} */
  const tunnels = plan.tunnels;
  if (!tunnels.length || !plan.apiserver) return;
  for (const [index, tunnel] of [...tunnels.entries()].toReversed()) {
    const inside = pen.inside(`${index} ${tunnel.pod}`, { class: 'tunnel', 'data-state': tunnel.state });
    drawLine(inside, tunnel, plan, state.tables.pods.get(tunnel.pod).node);
  }
  if (!plan.client || plan.isControlFolded) return;
  const terminal = pen.inside('terminal', {
    class: 'tunnel',
    role: 'img',
    'aria-label': `${TERMINAL}: ${tunnels.map((each) => joined([endsOf(each), stateText(each)])).join(', ')}`,
    'data-state': tunnels[0].state,
    'data-contains': tunnels.map(({ subject }) => subject).join(' '),
  });
  if (plan.client.x < plan.control.x) drawCard(terminal, tunnels[0], plan.client);
  else drawLabel(terminal, tunnels, plan);
}

/** @type {(pen: Pen, tunnel: Tunnel, plan: Plan, node: string) => void} */
function drawLine(pen, tunnel, plan, node) {
  const toPod = tunnelLink(plan, tunnel.pod) ?? route(plan, 'apiserver', `node/${node}`);
  if (!toPod) return;
  const path = [route(plan, 'client', 'apiserver'), toPod].filter(Boolean).map(pathData).join('');
  const { x, y, w, h } = plan.apiserver;
  pen.path('line', path, 'tunnel-line');
  if (w && !plan.isControlFolded) pen.rect('server', x, y, w, h, CORNER.chip, 'tunnel-line');
  const [endX, endY] = toPod.slice(-2);
  if (tunnel.port && plan.nodes.some((/** @type {any} */ { pods }) => pods?.[0]?.isTile)) {
    const wide = width(String(tunnel.port), 'small strong') + 8;
    pen.rect('port', endX - wide + 1, endY - 8, wide, 16, CORNER.mark, 'tunnel-box');
    pen.text('number', endX - wide / 2 + 1, endY + 4.5, String(tunnel.port), 'small strong middle');
  }
  const whole = path.replace(/(?!^)M/, 'L'); // one stroke, through the API server
  if (tunnel.isInUse) pen.path(`request ${tunnel.connections}`, whole, 'tunnel-request', { pathLength: 100 });
}

/** @type {(pen: Pen, tunnel: Tunnel, box: Box) => void} It covers the card of the clients. */
function drawCard(pen, tunnel, { x, y, w, h }) {
  pen.rect('box', x, y, w, h, CORNER.card, 'tunnel-box');
  drawIcon(pen, 'client', { x: x + 8, y: y + h / 2, size: 18 }, 'plain');
  const [count, status] = [connectionsText(tunnel), stateText(tunnel)];
  const note = fit([joined([count, status]), status || count], w - 33, 'small');
  const top = y + h / 2 - (note ? 10 : 3);
  pen.text('name', x + 31, top, fit(TERMINAL, w - 33, 'strong'), 'strong');
  pen.text('address', x + 31, top + 15, fit(tunnel.address, w - 33, 'small'), 'small');
  pen.text('note', x + 31, top + 29, note, 'small mute');
}

/** @type {(pen: Pen, tunnels: Tunnel[], plan: Plan) => void} It covers the label of the clients, and grows into the free room. */
function drawLabel(pen, [tunnel, ...others], { client, title, control, controllers, machines }) {
  const left = machines?.names.length ? client.x : Math.min(client.x, title.x + title.w);
  const isBeside = controllers && controllers.y < client.y + client.h;
  const right = Math.max(client.x + client.w, isBeside ? controllers.x - 4 : control.x + control.w - 8);
  const [more, status] = [others.length ? `+${others.length}` : '', stateText(tunnel)];
  const start = `${TERMINAL}, ${tunnel.address}`;
  const texts = [
    joined([`${TERMINAL}, ${endsOf(tunnel)}`, connectionsText(tunnel), status, more]),
    joined([start, connectionsText(tunnel), status, more]),
    joined([start, status, more]),
    joined([tunnel.address, status]),
    status || tunnel.address,
  ];
  const text = fit(texts, right - left - 2 * PADDING, 'small strong');
  const w = Math.max(client.w, width(text, 'small strong') + 2 * PADDING);
  const x = Math.max(left, Math.min(right - w, client.x + (client.w - w) / 2));
  pen.rect('box', x, client.y - 1, w, client.h + 2, CORNER.chip, 'tunnel-box');
  pen.text('text', x + w / 2, client.y + 13, text, 'small strong middle');
}
