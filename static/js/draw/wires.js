// The wires between the API server and everything that talks to it, at every level.
import { STATES } from '../events.gen.js';
import { endpointLink } from '../layout/links.js';
import { GAP } from '../layout/rhythm.js';
import { componentState, cutFrom } from '../model/components.js';
import { wireClass } from '../model/links.js';
import { related } from '../model/relations.js';
import { BY_HAND } from '../places.js';
import { pathData, route } from '../ways.js';

export function drawWires(pen, state, plan) {
  if (!plan.apiserver || plan.reconciliation) return; // the components are hidden, or a reconciliation draws its own links
  const wire = (place, tone) => {
    const curve = route(plan, 'apiserver', place);
    if (!curve) return;
    const isOnBus = place.startsWith('node/') && tone !== 'api'; // only the last segment is the node's own
    if (isOnBus) pen.path(`${place} bus`, pathData(curve.slice(0, -6)), 'wire trunk api');
    pen.path(place, pathData(isOnBus ? curve.slice(-8) : curve), `wire trunk ${tone}`);
  };
  if (!plan.isControlFolded || plan.ring) wire('etcd', 'etcd');
  if (!plan.isControlFolded) for (const place of ['controllers', 'scheduler', 'client']) wire(place, 'api');
  if (plan.card) wire(BY_HAND, 'by-hand-link');
  if (plan.groups && plan.area.y < plan.control.y + plan.control.h + GAP) return; // no room for the bus
  if (!plan.isWired) {
    if (plan.nodes.length) drawBus(pen, plan);
    return;
  }
  for (const { name } of plan.nodes) {
    const machine = componentState(state, `node/${name}`);
    const isCut = machine === STATES.STOPPED || cutFrom(state, `node/${name}`).includes('apiserver');
    if (machine !== 'absent') wire(`node/${name}`, isCut ? 'cut' : wireClass(state, `node/${name}`, 'apiserver', 'api'));
  }
}

/** The lines between the selected Service and its Pods, or between the selected Pod and its Services. */
export function drawEndpointLinks(pen, state, plan) {
  if (plan.mode !== 'named' || !/^(service|pod)\//.test(plan.selected)) return;
  const subjects = [plan.selected, ...related(state, plan.selected)];
  const keysOf = (kind) => subjects.filter((subject) => subject.startsWith(kind)).map((subject) => subject.slice(kind.length));
  const curves = keysOf('service/').flatMap((service) => keysOf('pod/').map((pod) => endpointLink(plan, service, pod)));
  for (const path of new Set(curves.filter(Boolean).map(pathData))) pen.path(path, path, 'wire endpoint');
}

/** One wire for all of many nodes. */
function drawBus(pen, plan) {
  const { x, y, w } = plan.area;
  const along = `M${x} ${y - GAP / 2}h${w}`;
  pen.path('bus', pathData(route(plan, 'apiserver', 'nodes')) + along, 'wire trunk api');
}
