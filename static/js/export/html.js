// @ts-check
// Redraws HTML that lies over the diagram as SVG: its boxes, its lines of text and its inline pictures. A
// <foreignObject> would be shorter, but slide and drawing programs do not show one.
import { escaped, tag } from './markup.js';
import { plainColour } from './styles.js';

/** @typedef {{ x: number, y: number, width: number, height: number }} Place */

const BASELINE = 0.8; // as a share of the height of a line's box

/** @type {(box: DOMRect, frame: DOMRect) => Place} */
const placeIn = ({ x, y, width, height }, frame) => ({ x: x - frame.x, y: y - frame.y, width, height });

/** @type {(name: string, color: string) => Record<string, string | number>} */
function paint(name, color) {
  const [plain, alpha] = plainColour(color);
  return alpha ? { [name]: plain, [`${name}-opacity`]: alpha } : { [name]: 'none' };
}

/** @type {(style: CSSStyleDeclaration, place: Place, zoom: number) => string} The background and the border. */
function boxMarkup(style, { x, y, width, height }, zoom) {
  const border = parseFloat(style.borderTopWidth) * zoom;
  const fill = paint('fill', style.backgroundColor);
  if (!border && fill.fill === 'none') return '';
  return tag('rect', {
    ...{ x: x + border / 2, y: y + border / 2, width: width - border, height: height - border },
    rx: parseFloat(style.borderTopLeftRadius) * zoom,
    ...fill,
    ...(border && { ...paint('stroke', style.borderTopColor), 'stroke-width': border }),
  });
}

/** @type {(node: Text) => { text: string, box: DOMRect }[]} Each line has the box of its first character. */
function linesOf(node) {
  const range = new Range();
  const lines = [];
  for (const { 0: character, index } of node.data.matchAll(/\S\s*/gu)) {
    range.setStart(node, index);
    range.setEnd(node, index + character.trimEnd().length);
    const box = range.getBoundingClientRect();
    const line = lines.at(-1);
    if (line?.box.y === box.y) line.text += character;
    else lines.push({ text: character, box });
  }
  return lines;
}

/** @type {(node: Text, style: CSSStyleDeclaration, frame: DOMRect, zoom: number) => string} */
function textMarkup(node, style, frame, zoom) {
  const font = {
    'font-family': style.fontFamily,
    'font-size': parseFloat(style.fontSize) * zoom,
    'font-weight': style.fontWeight,
    ...paint('fill', style.color),
  };
  const lines = linesOf(node).map(({ text, box }) => {
    const { x, y, height } = placeIn(box, frame);
    return tag('text', { x, y: y + BASELINE * height, ...font }, escaped(text.trim()));
  });
  return lines.join('');
}

/**
 * Returns what is visible of an element, at its place relative to `frame`. `svgMarkup` copies an inline <svg>.
 * @type {(element: Element, frame: DOMRect, svgMarkup: (svg: Element) => string) => string}
 */
export function htmlMarkup(element, frame, svgMarkup) {
  if (!element.checkVisibility({ visibilityProperty: true })) return '';
  if (element.localName === 'svg') return svgMarkup(element);
  const style = getComputedStyle(element);
  const place = placeIn(element.getBoundingClientRect(), frame);
  const zoom = element.currentCSSZoom ?? 1;
  const children = [...element.childNodes].map((node) => {
    if (node instanceof Element) return htmlMarkup(node, frame, svgMarkup);
    return node instanceof Text ? textMarkup(node, style, frame, zoom) : '';
  });
  const content = children.join('');
  const viewBox = [place.x, place.y, place.width, place.height].join(' ');
  const isClipped = style.overflow !== 'visible';
  return boxMarkup(style, place, zoom) + (isClipped ? tag('svg', { ...place, viewBox }, content) : content);
}
