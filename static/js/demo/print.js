// @ts-check
// Makes one page for each scene: draws it at the size of a slide, and copies the body into a shadow root, where its ids stay unique.
import { element, showStill, updateColors } from './screen.js';

const [WIDTH, HEIGHT] = [1280, 720]; // as in exported-demo.css

/**
 * The screen's styles, independent of the size of the window and of the paper.
 * @param {CSSStyleSheet} screen
 */
function slideStyles(screen) {
  const rules = [...screen.cssRules].filter((rule) => !(rule instanceof CSSMediaRule || rule instanceof CSSFontFaceRule));
  const text = rules.map((rule) => rule.cssText).join('');
  const fixed = text.replace(/([\d.]+)d?v([wh])\b/g, (_, size, axis) => `${(size * (axis === 'w' ? WIDTH : HEIGHT)) / 100}px`);
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(`${fixed} body.stage { width: ${WIDTH}px; color-scheme: light; --bg: #fff; }`);
  return sheet;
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
  const [screen] = document.styleSheets;
  const styles = slideStyles(screen);
  const queries = [...screen.cssRules].filter((rule) => rule instanceof CSSMediaRule).map(({ media }) => media);
  const conditions = queries.map(String);
  for (const query of queries) query.mediaText = 'not all';
  document.adoptedStyleSheets.push(styles);
  document.body.classList.add('printed');
  updateColors();
  for (const scene of scenes) {
    showStill(scene);
    document.documentElement.append(copyOfBody(styles));
  }
  document.body.classList.remove('printed');
  document.adoptedStyleSheets.pop();
  for (const [index, query] of queries.entries()) query.mediaText = conditions[index];
  updateColors();
}
