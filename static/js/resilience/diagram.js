// @ts-check
// Draws a run's stored document with the renderer of the Application view. A row has the id of its finding.
import { draw } from '../application/draw.js';
import { layOut } from '../application/layout.js';
import { listenInPicture, rove } from '../keys.js';

const HEIGHT = 400; // pixels; a taller layout leaves out healthy details

/** A custom element, so that it also starts when htmx inserts the finished report. */
export class ReportDiagram extends HTMLElement {
  selected = '';

  connectedCallback() {
    new ResizeObserver(() => requestAnimationFrame(() => this.draw())).observe(this);
    listenInPicture(this, (/** @type {string} */ _, /** @type {SVGElement} */ hit) => {
      const row = hit.dataset.row ? hit : hit.parentElement?.querySelector('[data-row]');
      document.getElementById(row?.getAttribute('data-row') ?? '')?.focus();
    });
    for (const type of ['focusin', 'click']) document.addEventListener(type, (event) => this.select(event));
  }

  /** @param {Event} event */
  select({ type, target }) {
    const element = /** @type {Element} */ (target);
    const finding = element.closest('#findings li');
    if (!finding) return;
    this.selected = finding.id;
    this.draw();
    if (type === 'click' && element.matches('[data-field]')) this.rowOf(finding)?.focus();
  }

  /** @type {(finding: Element) => SVGElement | null} */
  rowOf(finding) {
    return this.querySelector(`[data-row="${finding.id}"]`);
  }

  draw() {
    const svg = /** @type {SVGElement} */ (this.querySelector('svg'));
    const content = JSON.parse(this.querySelector('script')?.textContent ?? '');
    draw(svg, layOut(content, { width: this.offsetWidth, height: HEIGHT }), 1, (_, row) => row?.id === this.selected);
    rove(svg);
    for (const finding of document.querySelectorAll('#findings li')) {
      finding.querySelector('[data-field]')?.toggleAttribute('hidden', !this.rowOf(finding));
    }
  }
}
