// @ts-check
// Moves the shape of a Pod from the scheduler to its node, when the Pod is bound.
/** @import {Plan, State} from '../layout/types.js' */
import { isCrowd } from '../draw/crowd.js';
import { unplaced } from '../model/objects.js';

const TIMING = { duration: 800, easing: 'ease-in-out' };

/**
 * `before` is the state that was drawn last. The shape passes above the other nodes, which would cover it.
 * @type {(svg: SVGElement, before: State, plan: Plan) => void}
 */
export function moveBoundPods(svg, before, { mode, scheduler, nodes }) {
  const waited = unplaced(before);
  if (!waited.length || !scheduler || mode !== 'named' || isCrowd(before)) return;
  if (matchMedia('(prefers-reduced-motion: reduce)').matches) return;
  for (const { key, x, y, shapes } of nodes.flatMap((/** @type {Plan} */ node) => node.pods)) {
    if (!waited.includes(key)) continue;
    const dx = scheduler.x + scheduler.w / 2 - x - shapes[0].x;
    const dy = scheduler.y + scheduler.h / 2 - y - shapes[0].y;
    const shape = svg.querySelector(`[data-region="nodes"] [data-inspect="pod/${CSS.escape(key)}"] .replica`);
    shape?.animate({ translate: [`${dx}px ${dy}px`, `0 ${dy}px`, '0 0'] }, TIMING);
  }
}
