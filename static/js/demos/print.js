// @ts-check
// Makes one page for each scene: draws it at the size of a slide, and copies the body into a shadow root, where its ids stay unique.
import { element, scrollingPanes, showFrame, showStill, updateColors } from './screen.js';

const [WIDTH, HEIGHT] = [1280, 720]; // at three quarters of this size, a slide fits on A4 and Letter paper
const ZOOMS = [1, 0.9, 0.8, 0.7, 0.6, 0.5, 0.45, 0.4];

/** @param {CSSStyleSheet} sheet */
const mediaQueries = (sheet) =>
  [...sheet.cssRules].filter((rule) => rule instanceof CSSMediaRule).map(({ media }) => media);

/** The screen's styles, independent of the size of the window and of the paper. */
function slideStyles() {
  /** @type {string} */
  const text = Reflect.get(globalThis, 'recordingStyles').replace(/@font-face\s*{[^}]*}/g, '');
  const fixed = text.replace(
    /([\d.]+)d?v([wh])\b/g,
    (_, size, axis) => `${(size * (axis === 'w' ? WIDTH : HEIGHT)) / 100}px`,
  );
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(
    `${fixed} body.stage { width: ${WIDTH}px; color-scheme: light; --bg: #fff; } :host > body { scale: 0.75; transform-origin: 0 0; }`,
  );
  for (const query of mediaQueries(sheet)) query.mediaText = 'not all';
  return sheet;
}

/** @param {HTMLElement} pane */
function shrinkToFit(pane) {
  for (const zoom of ZOOMS) {
    pane.style.setProperty('--print-zoom', String(zoom));
    if (pane.scrollHeight <= pane.clientHeight && pane.scrollWidth <= pane.clientWidth) return;
  }
}

/** @param {CSSStyleSheet} styles */
function copyOfBody(styles) {
  const page = Object.assign(document.createElement('div'), { className: 'printed-page' });
  const root = page.attachShadow({ mode: 'open' });
  root.adoptedStyleSheets = [styles];
  root.append(document.body.cloneNode(true));
  for (const canvas of root.querySelectorAll('canvas')) {
    const original = /** @type {HTMLCanvasElement} */ (element(`#${canvas.id}`));
    if (canvas.width && canvas.height) canvas.getContext('2d')?.drawImage(original, 0, 0);
  }
  return page;
}

/** @param {import('./types.js').Scene[]} scenes */
export function addPages(scenes) {
  if (element('.printed-page')) return;
  const styles = slideStyles();
  const queries = mediaQueries(document.styleSheets[0]);
  const conditions = queries.map(String);
  for (const query of queries) query.mediaText = 'not all';
  document.adoptedStyleSheets.push(styles);
  document.body.classList.add('printed');
  updateColors();
  for (const scene of scenes) {
    showStill(scene);
    scrollingPanes().forEach(shrinkToFit);
    showFrame(scene.still); // the diagram may have more room now
    document.documentElement.append(copyOfBody(styles));
  }
  document.body.classList.remove('printed');
  document.adoptedStyleSheets.pop();
  for (const [index, query] of queries.entries()) query.mediaText = conditions[index];
  updateColors();
}
