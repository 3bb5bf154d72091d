// @ts-check
// Draws above the diagram and the card: the possible targets, the Pod on its way, and the line from where it came.
/** @import {Pen, Plan, State} from '../layout/types.js' */
/** @import {Point} from './targets.js' */
import { svg } from '../dom.js';
import { CORNER, box } from '../layout/rhythm.js';
import { Scene } from '../scene.js';
import { drawGhostGauge, drawGhostPod, freePlace, ghostGauge } from './ghost.js';
import { boxOf, boxesOf } from './targets.js';

/**
 * @typedef {object} Choice
 * @property {string} action
 * @property {string} subject Of its item.
 * @property {string} target
 * @property {import('./requests.js').Preview} [preview] Once it has come.
 */
/**
 * @typedef {object} Shown
 * @property {string[]} targets
 * @property {Choice | null} aimed
 * @property {Choice[]} sent
 * @property {{ subject: string, from: Point, to: Point } | null} drag
 */

const DRAGGED = 21; // the radius of a dragged Pod

/** @type {(state: State, subject: string) => string} The key of a Pod that the diagram knows, or ''. */
function podKey({ tables }, subject) {
  const key = subject.replace(/^pod\//, '');
  return key !== subject && tables.pods.has(key) ? key : '';
}

/** @type {(state: State, choice: Choice) => boolean} Whether it gives a node to a Pod that is drawn on none. */
function isPlacement(state, { action, subject, target }) {
  const key = podKey(state, subject);
  const isKnownNode = state.tables.nodes.has(target.replace(/^node\//, ''));
  return action.startsWith('bind ') && isKnownNode && Boolean(key) && !state.tables.pods.get(key).node;
}

/**
 * The Pods that you have sent keep their ghosts until the diagram has them.
 * @type {(pen: Pen, state: State, plan: Plan, shown: Shown) => void}
 */
function drawPlacements(pen, state, plan, { aimed, sent, drag }) {
  const isNew = aimed && !sent.some(({ subject }) => subject === aimed.subject);
  const placements = [...sent, ...(isNew ? [aimed] : [])].filter((choice) => isPlacement(state, choice));
  for (const target of new Set(placements.map((choice) => choice.target))) {
    const node = boxOf(plan, target);
    if (!node) continue;
    const own = placements.filter((choice) => choice.target === target);
    const keys = own.map(({ subject }) => podKey(state, subject));
    const preview = own.at(-1)?.preview;
    const gauge = preview && ghostGauge(state, target.slice('node/'.length), preview);
    if (gauge) drawGhostGauge(pen.inside(target), node, gauge);
    const taken = [];
    for (const key of keys.filter((each) => `pod/${each}` !== drag?.subject)) {
      const circle = freePlace(node, taken);
      if (!circle) break;
      taken.push(box(circle.x - circle.r, circle.y - circle.r, 2 * circle.r, 2 * circle.r));
      drawGhostPod(pen.inside(key), state, key, circle);
    }
  }
}

/** @type {(pen: Pen, state: State, drag: NonNullable<Shown['drag']>) => void} */
function drawDrag(pen, state, { subject, from, to }) {
  const middle = (from.y + to.y) / 2;
  const key = podKey(state, subject);
  pen.path('line', `M${from.x} ${from.y}C${from.x} ${middle} ${to.x} ${middle} ${to.x} ${to.y}`, 'drag-line');
  if (key) drawGhostPod(pen, state, key, { ...to, r: DRAGGED });
  else pen.circle('end', to.x, to.y, 6, 'ghost-request');
}

/** @type {(pen: Pen, state: State, plan: Plan, shown: Shown) => void} */
export function drawMarks(pen, state, plan, shown) {
  const { targets, aimed, drag } = shown;
  const outlines = pen.inside('targets');
  for (const subject of new Set([...targets, aimed?.target ?? ''])) {
    const aim = subject === aimed?.target ? (aimed.preview?.outlook ?? 'unknown') : null;
    const more = { 'data-target': subject, 'data-aim': aim };
    for (const [index, { x, y, w, h }] of boxesOf(plan, subject).entries())
      outlines.rect(`${subject} ${index}`, x, y, w, h, CORNER.card, 'drop-target', more);
  }
  drawPlacements(pen.inside('placements'), state, plan, shown);
  const dragged = pen.inside('drag');
  if (drag) drawDrag(dragged, state, drag);
}

export class Marks {
  layer = /** @type {SVGSVGElement} */ (svg('svg', { id: 'by-hand-marks', 'aria-hidden': 'true' }));
  scene = new Scene(this.layer);

  /** @param {import('../picture.js').Picture} picture */
  constructor(picture) {
    this.stage = picture.stage;
    picture.viewport?.append(this.layer);
  }

  /** @type {(place: { clientX: number, clientY: number }) => Point} A place in the window as one in the plan. */
  pointAt({ clientX, clientY }) {
    return new DOMPoint(clientX, clientY).matrixTransform(this.stage.svg.getScreenCTM().inverse());
  }

  /** @param {Shown} shown */
  draw(shown) {
    const { svg: picture, state, plan } = this.stage;
    const viewBox = picture.getAttribute('viewBox');
    if (viewBox && this.layer.getAttribute('viewBox') !== viewBox) this.layer.setAttribute('viewBox', viewBox);
    this.scene.region('marks', (/** @type {Pen} */ pen) => plan?.card && drawMarks(pen, state, plan, shown));
  }
}
