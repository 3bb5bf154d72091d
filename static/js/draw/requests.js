// @ts-check
// The requests from one Service to its Pods.
/** @import {Pen, Plan, State} from '../layout/types.js' */
import { endpointLink } from '../layout/links.js';
import { drawFlow } from '../marks/flow.js';
import { pathData } from '../ways.js';

/**
 * The Pods of a group share a flow. Failing flows are drawn last, so that no other covers them.
 * @type {(pen: Pen, state: State, plan: Plan) => void}
 */
export function drawRequests(pen, state, plan) {
  if (plan.layers.messages === false) return;
  /** @type {import('../layout/strips.js').Card[]} */
  const cards = plan.services?.cards ?? [];
  const flows = new Map();
  for (const { source, target, rate, failed, workload } of cards.flatMap(({ flow }) => flow?.pods ?? [])) {
    const curve = endpointLink(plan, source, target);
    if (!curve) continue;
    const path = pathData(curve);
    const sum = flows.get(path) ?? { target, workload, rate: 0, failures: 0 };
    flows.set(path, { ...sum, rate: sum.rate + rate, failures: sum.failures + failed * rate });
  }
  for (const [path, { target, workload, rate, failures }] of [...flows].sort((a, b) => a[1].failures - b[1].failures)) {
    const paint = (/** @type {Pen} */ inside) => drawFlow(inside, { rate, failed: failures / rate, workload }, path);
    pen.group(`${target} ${failures > 0}`, { 'data-flow': target }, paint);
  }
}
