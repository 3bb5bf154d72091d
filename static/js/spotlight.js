// The spotlight outlines a few subjects, for as long as the pointer or a playback points at them. A playback also dims the rest.
//
//   light(['pod/default/web-0', 'service/default/web']);   …   dim();
//
// Several callers can ask for it. Each names itself in `by`. The last request is shown, and the one before it returns when that ends.
// For a highlight that lasts a whole step, and dims nothing, see presentation.js.
import { svg } from './dom.js';
import { ownView } from './level.js';
import { drawnSubjects } from './model/subjects.js';

const MARGIN = 3; // pixels around a subject

const requests = new Map(); // caller → subjects
let shown = null; // the state that the diagram shows
let drawnSpots = '';

/** Light these subjects for `by`. If the diagram shows none of them, nothing is dimmed. */
export function light(subjects, by = 'relations') {
  requests.delete(by);
  requests.set(by, [...subjects]);
  moveSpotlight();
}

/** End the request of `by`. */
export function dim(by = 'relations') {
  if (requests.delete(by)) moveSpotlight();
}

/** Call this after the diagram was drawn or scrolled. The document gets the event `diagram:drawn`. */
export function follow(state = shown) {
  shown = state;
  moveSpotlight();
  document.dispatchEvent(new Event('diagram:drawn'));
}

function moveSpotlight() {
  const veil = document.getElementById('spotlight');
  if (!veil || (!requests.size && veil.dataset.on !== 'true')) return;
  const found = spotsOf([...requests.values()].at(-1) ?? [], veil);
  veil.dataset.on = String(found.length > 0);
  if (!found.length) return; // it fades with the spots it had
  veil.dataset.by = [...requests.keys()].at(-1);
  if (JSON.stringify(found) === drawnSpots) return;
  drawnSpots = JSON.stringify(found);
  veil.querySelector('mask').replaceChildren(shape({ x: 0, y: 0, width: '100%', height: '100%' }, 'dark'), ...found.map((spot) => shape(spot, 'lit')));
  veil.querySelector('g').replaceChildren(...found.map((spot) => shape(spot, 'rim')));
}

/**
 * The elements that stand for these subjects or patterns at the current level. In the Cluster view, a workload has its Pods and its row in
 * the controller manager's card. With the field `replicas`, it has only the row.
 */
export function elementsFor(patterns) {
  const diagram = document.querySelector('#stage:is([data-detail], [data-reconciliation], [data-has-card]) #drawing') ?? document.getElementById(ownView()?.root ?? 'picture');
  if (!diagram || !shown || !patterns.length) return [];
  const drawn = new Map();
  const rows = new Map([...diagram.querySelectorAll('.workload-row[data-inspect^="object/"]')].map((row) => [row.dataset.inspect, row]));
  for (const hit of diagram.querySelectorAll(':is([data-inspect], [data-contains]):not(.workload-row)')) {
    const { inspect, contains = '' } = hit.dataset; // a group lists the subjects that it does not draw one by one
    for (const subject of [inspect, ...contains.split(' ')].filter(Boolean)) drawn.set(subject, [...(drawn.get(subject) ?? []), outlineOf(hit)]);
  }
  const outlinesOf = (pattern, fields) => drawnSubjects(shown, [pattern], drawn).flatMap((subject) => rowsOf(drawn.get(subject), fields));
  const found = patterns.map((pattern) => pattern.split('#')).flatMap(([pattern, fields]) => {
    const own = /^(object|workloads)\//.test(pattern) ? drawnSubjects(shown, [pattern], rows).map((subject) => rows.get(subject)) : [];
    return fields === 'replicas' && own.length ? own : [...outlinesOf(pattern, fields), ...own];
  });
  return [...new Set(found)];
}

/** The rows for fields such as `image+env` in the cards of one subject. If none has such a row, the cards stand for them. */
function rowsOf(outlines, fields) {
  if (!fields) return outlines;
  const rows = outlines.flatMap((outline) => [...(outline.closest('[data-has-rows]')?.querySelectorAll('[data-row]') ?? outline.parentNode.querySelectorAll(':scope > [data-row]'))]);
  const named = rows.filter((row) => fields.split('+').some((name) => `.${row.dataset.row}.`.includes(`.${name}.`)));
  return named.length ? named : outlines;
}

/** Where these subjects or patterns are, in the coordinates of `layer`. */
export const spotsOf = (patterns, layer) => spots(elementsFor(patterns).map(visibleBox), layer.getBoundingClientRect());

/** The part of an element that is not scrolled out of view. */
export function visibleBox(element) {
  const boxes = [element, element.closest('[data-scrolls]') ?? element].map((one) => one.getBoundingClientRect());
  const [left, top] = ['left', 'top'].map((side) => Math.max(...boxes.map((box) => box[side])));
  const [right, bottom] = ['right', 'bottom'].map((side) => Math.min(...boxes.map((box) => box[side])));
  return { left, top, right, bottom, width: Math.max(0, right - left), height: Math.max(0, bottom - top) };
}

/** Boxes on the window as spots on the stage, each with a margin. A box that is out of sight has no spot. Pure. */
export function spots(boxes, stage) {
  return boxes
    .filter((box) => box.width && box.height && box.right > stage.left && box.left < stage.right && box.bottom > stage.top && box.top < stage.bottom)
    .map((box) => ({
      x: box.left - stage.left - MARGIN, y: box.top - stage.top - MARGIN,
      width: box.width + 2 * MARGIN, height: box.height + 2 * MARGIN, rx: Math.min(16, box.height / 2 + MARGIN),
    }));
}

/** The heading of a box stands for the whole box. */
const outlineOf = (hit) => (hit.classList.contains('head') && hit.parentNode.querySelector(':scope > .room')) || hit;

/** The elements that draw exactly this subject. */
export const elementsOf = (picture, subject) => [...picture.querySelectorAll(`[data-inspect="${CSS.escape(subject)}"]`)].map(outlineOf);

export const shape = (attributes, name) => svg('rect', { ...attributes, class: name });
