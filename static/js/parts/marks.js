// @ts-check
// Draws the icons and marks that an open part carries as data. Their captions stay HTML, which can wrap.
/** @import {Pen} from '../layout/types.js' */
/** @import {Bound} from '../marks/types.js' */
import { drawIcon } from '../cards/card.js';
import { shownTime } from '../incidents/figures.js';
import { blockSize, drawBlock } from '../marks/block.js';
import { labelsWidth } from '../marks/bounds.js';
import { drawPod } from '../marks/pod.js';
import { painted } from '../scene.js';
import { updateHtml } from '../update-dom.js';
import { advancePulls, fitNode, unfoldNode } from './node.js';

const content = /** @type {HTMLElement} */ (document.getElementById('part-content'));

/** @param {string} html */
export function showPart(html) {
  updateHtml(content, html);
  draw();
}

function draw() {
  unfoldNode(content); // a folded mark has no width
  const places = [...content.querySelectorAll('svg')].map((svg) => ({ svg, w: svg.clientWidth }));
  for (const { svg, w } of places) {
    if (svg.dataset.icon) svg.replaceChildren(painted((/** @type {Pen} */ pen) => paintIcon(pen, svg)));
    if (svg.dataset.mark) svg.replaceChildren(painted((/** @type {Pen} */ pen) => paintMark(pen, svg, w)));
  }
  fitNode(content);
  advancePulls(content, shownTime());
}

/** @type {(pen: Pen, svg: SVGElement) => void} */
function paintIcon(pen, { dataset }) {
  const icon = JSON.parse(dataset.icon ?? '');
  if (typeof icon === 'string') drawIcon(pen, icon, { x: 2, y: 9, size: 16 }, 'plain');
  else drawPod(pen, 'pod', icon, { x: 10, y: 14, r: 12 });
}

/**
 * If the labels of the bounds do not fit, the text after the mark states them.
 * @type {(pen: Pen, svg: SVGElement, w: number) => void}
 */
function paintMark(pen, svg, w) {
  const mark = { bounds: [], ...JSON.parse(svg.dataset.mark ?? ''), label: '', text: '' };
  const hasRoom = labelsWidth(mark.bounds) <= w;
  if (!hasRoom) mark.bounds = mark.bounds.map((/** @type {Bound} */ bound) => ({ ...bound, label: '' }));
  svg.nextElementSibling?.classList.toggle('visually-hidden', hasRoom);
  svg.setAttribute('height', String(blockSize(mark).height));
  drawBlock(pen, mark, { x: 0, y: 0, w }, shownTime());
}

new ResizeObserver(draw).observe(content);
