// Looking at a whole picture as it is drawn in a window: every word and shape of it, where it stands.
import { REGIONS } from '../../../../static/js/draw/stage.js';
import { scale, typeFor } from '../../../../static/js/layout/scale.js';
import { WHOLE, layout } from '../../../../static/js/layout.js';
import { collisions, drawn } from './drawn.mjs';

/** What the picture has of a window: its size, and the window's height when it stands on a projector. */
export const WINDOWS = {
  '1280×800': [954, 628], '1366×768': [1018, 596], '1920×1080': [1500, 908], '2560×1440': [2000, 1211], '3840×2160': [3000, 1816],
  'a tablet': [820, 640], 'a phone': [390, 500],
  '1280×800, stage mode': [1280, 615, 800], '1920×1080, stage mode': [1920, 830, 1080], '3840×2160, stage mode': [3840, 1661, 2160],
};

/** The control loops of a real cluster, as the snapshot names them. */
export const LOOPS = {
  cluster: ['namespace', 'serviceaccount', 'serviceaccount-token', 'root-ca-certificate-publisher', 'clusterrole-aggregation', 'resourcequota', 'disruption', 'garbagecollector', 'leader-election'],
  workloads: ['replicaset', 'replication', 'deployment', 'daemonset', 'statefulset', 'horizontalpodautoscaler'],
  batch: ['job', 'cronjob', 'ttl-after-finished'],
  network: ['endpoint', 'endpoint-slice', 'endpoint-slice-mirroring', 'service-cidr'],
  nodes: ['node', 'node-ipam', 'ttl', 'taint-eviction'],
  pods: ['podgc'],
  volumes: ['persistentvolume', 'attachdetach', 'expand', 'pvc-protection', 'pv-protection', 'ephemeral-volume'],
  certificates: ['csr-signing', 'csr-approving', 'csr-cleaner'],
  bootstrap: ['bootstrap-signer', 'token-cleaner'],
};

/** How much larger the diagram is drawn in a window. The user's zoom and layers do not affect it. */
export const scaleFor = (state, [width, height, projector = 0], { level, open } = WHOLE) => scale(state, width, height, typeFor(projector, projector > 0), level, open);

/** The plan of a picture in a window, and how much larger it is drawn. */
export function planFor(state, stage, view = WHOLE, zoom = scaleFor(state, stage, view)) {
  const [width, height] = stage;
  return { zoom, plan: layout(state, Math.round(width / zoom), Math.round(height / zoom), view) };
}

/** The plan, and what is drawn of it (see drawn.mjs): first the nodes, which have coordinates of their own, then all the rest. */
export function drawAll(state, stage, view = WHOLE, knownScale = undefined) {
  const { plan, zoom } = planFor(state, stage, view, knownScale);
  const regions = (areNodes) => drawn((pen) => {
    for (const [name, draw] of REGIONS) if ((name === 'nodes') === areNodes) draw(pen, state, plan, { time: 0, hops: 0 });
  });
  return { plan, zoom, parts: [regions(true), regions(false)] };
}

/** What is wrong with all that is drawn. */
export const look = (state, stage, view = WHOLE, knownScale = undefined) => drawAll(state, stage, view, knownScale).parts.flatMap(collisions);
