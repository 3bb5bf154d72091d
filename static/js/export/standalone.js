// Copies the diagram that is shown into one SVG document that needs no other file: no style sheet, font or icon sprite.
import { ownView } from '../level.js';
import { htmlMarkup } from './html.js';
import { differences, escaped, tag } from './markup.js';
import { INHERITED, NOT_INHERITED, geometry, plainColour, presentation } from './styles.js';

const FONTS = { Inter: 'inter.woff2', 'JetBrains Mono': 'jetbrains-mono.woff2' };
const PAGE_ONLY = /^(class|style|role|tabindex|focusable|aria-.*|data-.*)$/;

/** Returns {svg, width, height}. Rejects if a font or the icons cannot be loaded. */
export async function standalone(title) {
  const ids = ownView() ? [ownView().svg, 'highlights'] : ['picture', 'by-hand', 'highlights', 'overlay'];
  const frame = document.getElementById(ownView()?.svg ?? 'picture').getBoundingClientRect();
  const [width, height] = [Math.ceil(frame.width), Math.ceil(frame.height)];
  const icons = new Set();
  const layers = ids.map((id) => document.getElementById(id)).filter((layer) => layer?.checkVisibility({ visibilityProperty: true }));
  const drawing = layers.map((layer) => layerMarkup(layer, frame, icons)).join('');
  const background = tag('rect', { width, height, fill: plainColour(getComputedStyle(document.body).backgroundColor)[0] });
  const definitions = tag('defs', {}, tag('style', {}, await fontFaces(drawing)) + await symbols(icons));
  const root = { xmlns: 'http://www.w3.org/2000/svg', 'xmlns:xlink': 'http://www.w3.org/1999/xlink', width, height, viewBox: `0 0 ${width} ${height}` };
  return { svg: tag('svg', root, tag('title', {}, escaped(title)) + definitions + background + drawing), width, height };
}

/** An <svg>, a <canvas> or HTML, at its place relative to `frame`. */
function layerMarkup(layer, frame, icons) {
  if (layer.localName === 'div') return htmlMarkup(layer, frame, (svg) => layerMarkup(svg, frame, icons));
  const box = layer.getBoundingClientRect();
  const place = { x: box.left - frame.left, y: box.top - frame.top, width: box.width, height: box.height };
  if (layer.localName === 'canvas') return isBlank(layer) ? '' : tag('image', { ...place, preserveAspectRatio: 'none', 'xlink:href': layer.toDataURL() });
  for (const animation of layer.getAnimations({ subtree: true })) {
    if (animation.effect.getComputedTiming().endTime < Infinity) animation.finish(); // or a new Pod would be saved half transparent
  }
  return tag('svg', { ...ownAttributes(layer), ...place }, childrenMarkup(layer, INHERITED, icons));
}

const isBlank = (canvas) => canvas.toDataURL() === Object.assign(document.createElement('canvas'), { width: canvas.width, height: canvas.height }).toDataURL();

function ownAttributes(element) {
  const kept = [...element.attributes].filter(({ name }) => !PAGE_ONLY.test(name) && !(name in INHERITED) && !(name in NOT_INHERITED));
  return Object.fromEntries(kept.map(({ name, value }) => [name, value]));
}

function childrenMarkup(parent, inherited, icons) {
  return [...parent.childNodes].map((node) => {
    if (node.nodeType === Node.ELEMENT_NODE) return elementMarkup(node, inherited, icons);
    if (node.nodeType !== Node.TEXT_NODE) return '';
    return escaped(getComputedStyle(parent).textTransform === 'uppercase' ? node.data.toUpperCase() : node.data);
  }).join('');
}

/** Adds the URL of each icon that the element uses to `icons`. */
function elementMarkup(element, inherited, icons) {
  const style = getComputedStyle(element);
  if (element.matches('title, .power') || (style.display === 'none' && element.getBBox && element.localName !== 'defs')) return '';
  const values = presentation(style);
  const { href, ...attributes } = { ...ownAttributes(element), ...geometry(element, style), ...differences(values, { ...inherited, ...NOT_INHERITED }) };
  if (element.localName === 'use' && href) {
    if (!href.startsWith('#')) icons.add(href);
    attributes['xlink:href'] = href.slice(href.indexOf('#'));
  }
  return tag(element.localName, attributes, childrenMarkup(element, values, icons));
}

async function load(url) {
  const response = await fetch(url);
  if (!response.ok) throw new Error(`${url}: ${response.status}`);
  return response;
}

/** The <symbol> of each icon URL. */
async function symbols(icons) {
  const sprites = new Map();
  const found = [];
  for (const [file, id] of [...icons].map((href) => href.split('#'))) {
    if (!sprites.has(file)) sprites.set(file, new DOMParser().parseFromString(await (await load(file)).text(), 'image/svg+xml'));
    found.push(new XMLSerializer().serializeToString(sprites.get(file).getElementById(id)));
  }
  return found.join('');
}

/** The fonts that `drawing` names, as rules with data URLs. */
async function fontFaces(drawing) {
  const rules = Object.entries(FONTS).filter(([family]) => drawing.includes(family)).map(async ([family, file]) => {
    const bytes = new Uint8Array(await (await load(new URL(`../../vendor/${file}`, import.meta.url))).arrayBuffer());
    const data = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
    return `@font-face{font-family:"${family}";font-weight:400 720;src:url(data:font/woff2;base64,${data}) format("woff2")}`;
  });
  return (await Promise.all(rules)).join('');
}
