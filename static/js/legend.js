// @ts-check
// Draws the legend with the diagram's own modules and styles. It loads when you first open the help.
/** @import {Pen} from './layout/types.js' */
/** @typedef {(pen: Pen) => unknown} Paint */
import { drawBox, drawHalted, drawIcon } from './cards/card.js';
import { html, svg } from './dom.js';
import { tr } from './language.js';
import { drawFlow } from './marks/flow.js';
import { drawGauge } from './marks/gauge.js';
import { drawPod } from './marks/pod.js';
import { drawSlots } from './marks/slots.js';
import { drawTicks } from './marks/ticks.js';
import { drawTimer } from './marks/timer.js';
import { painted } from './scene.js';

const BOX = { x: 2, y: 4, w: 64, h: 20 };
const [CIRCLE, LINE] = [{ x: 34, y: 14, r: 12 }, 'M4 14h61'];
const WEB = /** @type {const} */ ({ workload: 'web', state: 'ready', value: 1 });
const DB = { ...WEB, workload: 'db' };
const POOL = { limit: 4, segments: [{ value: 2 }, { value: 1, tone: 'wait' }], bounds: [{ at: 1 }, { at: 4 }] };
const KINDS = ['Deployment', 'StatefulSet', 'DaemonSet', 'Job', 'Service', 'Ingress', 'ConfigMap', 'Secret'];
const COMPONENTS = ['etcd', 'apiserver', 'scheduler', 'controller-manager', 'kubelet', 'containerd'];
const ICONS = ['ReplicaSet', ...KINDS, 'PersistentVolumeClaim', ...COMPONENTS];

/** @type {(look: Partial<import('./marks/types.js').Replica>) => Paint} */
const pod = (look) => (pen) => drawPod(pen, 'pod', { ...WEB, ...look }, CIRCLE);
/** @type {(kind: string, color?: string) => Paint} */
const icon = (kind, color) => (pen) => drawIcon(pen, kind, { x: 26, y: 14, size: 16 }, color ?? '');
/** @type {(classes: string, path?: string, more?: object) => Paint} */
const shape = (classes, path, more) => (pen) => pen.path('shape', path ?? 'M16 2h36v24H16z', classes, more);

/** @type {[text: string, ...layers: Paint[]][]} */
const ROWS = [
  [tr('Pod that has not started'), pod({ state: 'starting' })],
  [tr('Pod that is not ready'), pod({ state: 'unready' })],
  [tr('Ready Pod'), pod({})],
  [tr('Failing Pod'), pod({ state: 'failed' })],
  [tr('Terminating or completed Pod'), pod({ state: 'ended' })],
  [tr('Pod of an older revision'), pod({ is_old: true })],
  [tr('Pod whose requests fail'), pod({}), shape('pod-alert', 'M42 1l7 12H35z')],
  [tr('Each workload has a color'), pod(DB)],
  [tr('Desired replicas, with one missing'), (pen) => drawSlots(pen, { pods: [WEB, WEB], count: 3 }, BOX)],
  [tr('Share of a limit; line: usage'), (pen) => drawGauge(pen, { limit: 3, segments: [WEB, DB], used: 1 }, BOX)],
  [tr('Probe results, and attempts left'), (pen) => drawTicks(pen, { results: [true, false], remaining: 1 }, BOX)],
  [tr('Time left, as until an election or a restart'), (pen) => drawTimer(pen, { start: 0, due: 3 }, CIRCLE, 1)],
  [tr('Requests; red ones fail'), (pen) => drawFlow(pen, { ...WEB, rate: 60, failed: 0.3 }, LINE)],
  [tr('Call that a setting only names'), shape('wire named', LINE)],
  [tr('Stopped node'), shape('room failing'), icon('node-off', 'bad')],
  [tr('Node that is cut off'), shape('wire trunk cut', 'M0 14h16'), shape('room failing'), icon('Node', 'bad')],
  [tr('Cordoned node'), shape('room', undefined, { 'data-cordoned': true }), icon('cordoned', 'wait')],
  [tr('Node pool between its bounds; amber: not ready yet'), (pen) => drawGauge(pen, POOL, BOX)],
  [tr('Stopped component'), (pen) => drawHalted(pen, 'stopped', CIRCLE)],
  [tr('Leader of etcd'), icon('leader', 'etcd')],
  [tr('Button that kills or restarts'), icon('power')],
  [tr('Buttons that scale a workload'), shape('glyph', 'M20 14h9m10 0h9m-4.5 -4.5v9')],
  [tr('Red: broken, or work that a component cannot do'), (pen) => drawBox(pen, BOX, 'bad')],
  [tr('Object with an incident'), icon('incident', 'bad')],
  [tr('Object with a notice'), icon('incident', 'plain')],
  [tr('Stand-in for an unknown image'), icon('stand-in')],
  [tr('Amber: waiting or out of date'), (pen) => drawBox(pen, BOX, 'wait')],
  [tr('Raft entry: committed, or not yet'), shape('cell', 'M22 6h9v16h-9z'), shape('cell waiting', 'M37 6h9v16h-9z')],
  [tr('Raft entry that the leader will overwrite'), shape('hatch', 'M29 6h10v16H29zm0 16L39 6M29 14l5-8m0 16l5-8')],
  [tr('A policy denies the call'), icon('denied', 'bad')],
  ...ICONS.map((kind) => /** @type {[string, Paint]} */ ([kind, icon(kind)])),
];

for (const [text, ...layers] of ROWS) {
  const sample = svg('svg', { width: '68', height: '28', 'aria-hidden': 'true' }, ...layers.map(painted));
  document.getElementById('legend')?.append(html('li', {}, sample, text));
}
