// The measurements of geometry.py, which runs them in the page.

const PANES = '.top, #lab, #caption, #chart, #diagram, #side, #shell, #editor, #browser, #pane-bar, #word';
const UNCHECKED = '.xterm, .cm-editor, textarea, select, script, style, noscript, title, desc, defs, mask';
const TOLERANCE = 1.5; // pixels

const isVisible = (element) => element.checkVisibility({ visibilityProperty: true, opacityProperty: true });
const nameOf = (element) => (element.id ? `#${element.id}` : `${element.localName}${[...element.classList].map((name) => `.${name}`).join('')}`);
const quoted = (node) => `"${node.textContent.trim().replace(/\s+/g, ' ').slice(0, 60)}" in ${nameOf(node.parentElement.closest('[id]') ?? document.body)}`;
const windowBox = () => ({ left: 0, top: 0, right: document.documentElement.clientWidth, bottom: document.documentElement.clientHeight });
const pairs = (items) => items.flatMap((one, index) => items.slice(index + 1).map((other) => [one, other]));
const AXES = [['left', 'right', 'overflowX'], ['top', 'bottom', 'overflowY']];
const overlap = (one, other) => AXES.every(([from, to]) => Math.min(one[to], other[to]) - Math.max(one[from], other[from]) > TOLERANCE);
const leavesOn = ([from, to], inner, outer) => inner[from] < outer[from] - TOLERANCE || inner[to] > outer[to] + TOLERANCE;
const leaves = (inner, outer) => AXES.some((axis) => leavesOn(axis, inner, outer));

/** The box of a line of text without the space above and below its letters. */
function inked({ left, right, top, bottom }) {
  const margin = (bottom - top) * 0.2;
  return { left, right, top: top + margin, bottom: bottom - margin };
}

function overlappingPanes() {
  const panes = [...document.querySelectorAll(PANES)].filter(isVisible).map((pane) => ({ name: nameOf(pane), box: pane.getBoundingClientRect() }));
  return [
    ...pairs(panes).filter(([one, other]) => overlap(one.box, other.box)).map(([one, other]) => `${one.name} overlaps ${other.name}`),
    ...panes.filter(({ box }) => box.height && leaves(box, windowBox())).map(({ name }) => `${name} leaves the window`),
  ];
}

function cutOffLabels(within) {
  const roots = [...document.querySelectorAll(within)];
  if (!roots.length) return [`nothing matches ${within}`];
  return [...new Set(roots.flatMap((root) => [...htmlProblems(root), ...svgProblems(root)]))];
}

function htmlProblems(root) {
  const [walker, range, problems] = [document.createTreeWalker(root, NodeFilter.SHOW_TEXT), new Range(), []];
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    const parent = node.parentElement;
    if (!node.data.trim() || parent.closest(`svg, ${UNCHECKED}`) || !isVisible(parent)) continue;
    range.selectNodeContents(node);
    const clipper = [...range.getClientRects()].filter(({ width }) => width).map((line) => clipperOf(parent, inked(line))).find(Boolean);
    if (clipper) problems.push(`${quoted(node)} is clipped by ${clipper}`);
  }
  return problems;
}

/** The name of the first ancestor that hides a part of `line` for good. Beyond one that scrolls, its own box has to be visible instead. */
function clipperOf(parent, line) {
  const box = { ...line };
  const scrollsPage = (overflow) => !['hidden', 'clip'].includes(getComputedStyle(document.body)[overflow]);
  let escapes = false; // a fixed element is clipped only by the window
  for (let element = parent; element !== document.body && !escapes; element = element.parentElement) {
    const [style, frame] = [getComputedStyle(element), element.getBoundingClientRect()];
    if (style.clipPath === 'inset(50%)') return null; // for screen readers only
    escapes = style.position === 'fixed';
    for (const axis of ['inline', 'contents'].includes(style.display) ? [] : AXES) {
      const [from, to, overflow] = axis;
      if (['auto', 'scroll'].includes(style[overflow])) Object.assign(box, { [from]: frame[from], [to]: frame[to] });
      else if (style[overflow] !== 'visible' && leavesOn(axis, box, frame)) return nameOf(element);
    }
  }
  return AXES.some((axis) => (escapes || !scrollsPage(axis[2])) && leavesOn(axis, box, windowBox())) ? 'the window' : null;
}

function svgProblems(root) {
  const texts = [...root.querySelectorAll('svg text')]
    .filter((text) => text.textContent.trim() && !text.closest(UNCHECKED) && isVisible(text))
    .map((text) => ({ text, svg: text.ownerSVGElement, box: inked(text.getBoundingClientRect()) }))
    .filter(({ box }) => box.right > box.left);
  const problems = pairs(texts)
    .filter(([one, other]) => one.svg === other.svg && overlap(one.box, other.box))
    .map(([one, other]) => `${quoted(one.text)} overlaps "${other.text.textContent}"`);
  for (const { text, svg, box } of texts) {
    const shape = shapeAround(text, box);
    if (/\S…|…\S/.test(text.textContent)) problems.push(`${quoted(text)} is truncated`);
    if (leaves(box, svg.getBoundingClientRect()) || clipperOf(svg.parentElement, box)) problems.push(`${quoted(text)} leaves its pane`);
    else if (shape && leaves(box, shape)) problems.push(`${quoted(text)} leaves its box`);
  }
  return problems;
}

/** The box that `text` is written on: the smallest painted rectangle, at least as high as the text, that lies under its start, middle or end. */
function shapeAround(text, box) {
  const y = (box.top + box.bottom) / 2;
  const xs = [box.left + TOLERANCE, (box.left + box.right) / 2, box.right - TOLERANCE];
  const isPainted = (rect) => ['fill', 'stroke'].some((paint) => !['none', 'rgba(0, 0, 0, 0)'].includes(getComputedStyle(rect)[paint]));
  for (let group = text.parentElement; group instanceof SVGElement; group = group.parentElement) {
    const [shape] = [...group.querySelectorAll(':scope > rect')]
      .filter((rect) => isVisible(rect) && isPainted(rect))
      .map((rect) => rect.getBoundingClientRect())
      .filter(({ left, right, top, bottom, height }) => height >= box.bottom - box.top && top < y && y < bottom && xs.some((x) => left < x && x < right))
      .sort((one, other) => one.width * one.height - other.width * other.height);
    if (shape) return shape;
  }
  return null;
}

function crossedLabels(within) {
  const root = document.querySelector(within);
  const points = [...root.querySelectorAll('path.wire')].flatMap((path) => {
    const matrix = path.getScreenCTM();
    return Array.from({ length: path.getTotalLength() / 4 }, (_, i) => path.getPointAtLength(4 * i).matrixTransform(matrix));
  });
  const isCrossed = (box) => points.some(({ x, y }) => x > box.left && x < box.right && y > box.top && y < box.bottom);
  return [...root.querySelectorAll('svg text')]
    .filter((text) => text.textContent.trim() && isVisible(text) && [isCrossed, isPaintedOver].some((test) => test(inked(text.getBoundingClientRect()))))
    .map((text) => `a line crosses ${quoted(text)}`);
}

function isPaintedOver({ left, top, right, bottom }) {
  const canvas = document.getElementById('overlay');
  const frame = canvas.getBoundingClientRect();
  const area = [left - frame.left, top - frame.top, right - left, bottom - top].map((length) => Math.ceil((length * canvas.width) / frame.width));
  return canvas.getContext('2d').getImageData(...area).data.some(Boolean);
}

function scrollingViews() {
  return [...document.querySelectorAll('#stage [data-scrolls]')].filter(isVisible).flatMap((view) => {
    const [x, y] = [view.scrollWidth - view.clientWidth, view.scrollHeight - view.clientHeight];
    return Math.max(x, y) > TOLERANCE ? [`${nameOf(view.closest('[id]'))} scrolls by ${x} × ${y} px`] : [];
  });
}

function outOfSight(subjects) {
  const pane = document.getElementById('drawing');
  const isInSight = (element) => !leaves(element.getBoundingClientRect(), pane.getBoundingClientRect());
  return subjects.filter((subject) => ![...pane.querySelectorAll(`[data-inspect="${subject}"], .pod:not(.ok:not(.unready))[data-contains~="${subject}"]`)].some(isInSight));
}
