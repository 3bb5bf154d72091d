// @ts-check
// Measures the room for the explanation of a step: the diagram, and the terminal below it except for its last lines.
// All boxes are relative to the diagram.
import { spots, visibleBox } from '../spotlight.js';

/** @import {Box, Scene} from './placement.js' */

const LABELS = ':is(text, use):not(.app-card *, #part-content *), .app-card, .chart-area, button:not(table *)';
const CELLS = 'th, td, #matrix input, #matrix-details > *';
const PART_MARKS = '#part-content :is(svg, :empty:not(svg *))';
const SHAPE_MAX = 80; // pixels; a larger path is a line or a frame
const CONTENT_MAX = 500; // elements; a fuller diagram has no room
const LINES_KEPT = 3; // of the terminal, including the prompt
const LINES_TO_TYPE = 3; // from the prompt on
const EDGE = 2; // pixels by which the edges of adjacent panes can differ

/** @type {(root: Element, selector: string, origin: DOMRect) => Box[]} */
const boxesIn = (root, selector, origin) => spots([...root.querySelectorAll(selector)].map(visibleBox), origin);

/** @param {Node} node The box of its text, which can be much smaller than an element's own. */
function textBox(node) {
  const range = document.createRange();
  range.selectNodeContents(node);
  return range.getBoundingClientRect();
}

/** @type {(diagram: DOMRect) => Box[]} The texts and marks of an open workload, node or scheduling. */
function contentOfPart(diagram) {
  const part = document.getElementById('part-content');
  if (!part?.offsetHeight) return [];
  const nodes = [...part.querySelectorAll('*')].flatMap((element) => [...element.childNodes]);
  const texts = nodes.filter((node) => node instanceof Text && node.data.trim());
  const marks = boxesIn(part, PART_MARKS, diagram).filter(({ height }) => height < SHAPE_MAX);
  return [...spots(texts.map(textBox), diagram), ...marks];
}

/** @param {DOMRect} diagram Returns the terminal if it is below the diagram, and at least as wide. */
function terminalBelow(diagram) {
  const terminal = document.getElementById('shell');
  if (!terminal?.offsetHeight) return null;
  const { top, left, right } = terminal.getBoundingClientRect();
  const isBelow = top >= diagram.bottom - EDGE && left <= diagram.left + EDGE && right >= diagram.right - EDGE;
  return isBelow ? terminal : null;
}

/**
 * The prompt keeps room to type, and a running command keeps all the room for its output.
 * @type {(terminal: HTMLElement, room: DOMRect) => {spare: Box[], kept: Box[]}}
 */
function linesOf(terminal, room) {
  const rows = [...terminal.querySelectorAll('.xterm-rows > div')].filter((row) => row.textContent?.trim());
  const lines = spots(rows.map(textBox), room);
  const last = lines.at(-1);
  const top = last?.y ?? terminal.getBoundingClientRect().top - room.top;
  const rest = { x: 0, y: top, width: room.width, height: room.height - top };
  const isAtPrompt = last && /[$#]\s*$/.test(rows.at(-1)?.textContent ?? '');
  const next = isAtPrompt ? { ...rest, height: LINES_TO_TYPE * last.height } : rest;
  return { spare: [...lines.slice(0, -LINES_KEPT), rest], kept: [...lines.slice(-LINES_KEPT), next] };
}

/** @type {(stage: HTMLElement, subject: Box) => Scene | null} Null if the diagram is too full. */
export function measureScene(stage, subject) {
  const diagram = stage.getBoundingClientRect();
  const paths = boxesIn(stage, 'path:not(.app-card *, .app-line *, #part-content *)', diagram);
  const shapes = paths.filter(({ width, height }) => Math.max(width, height) < SHAPE_MAX);
  const content = [...boxesIn(stage, LABELS, diagram), ...shapes];
  const cells = [...boxesIn(stage, CELLS, diagram), ...contentOfPart(diagram)];
  if (content.length + cells.length > CONTENT_MAX) return null;
  const avoided = boxesIn(stage, '.app-line', diagram);
  const rings = boxesIn(stage, '#highlights .highlight, #by-hand, #by-hand-line', diagram);
  const terminal = terminalBelow(diagram);
  if (!terminal) return { pane: diagram, subject, content, cells, avoided, reserved: rings };

  const height = terminal.getBoundingClientRect().bottom - diagram.top;
  const room = new DOMRect(diagram.left, diagram.top, diagram.width, height);
  const { spare, kept } = linesOf(terminal, room);
  const controls = boxesIn(document.body, '#timebar, #shell > header :is(button, a)', room);
  const below = { x: 0, y: diagram.height, width: room.width, height: height - diagram.height };
  const reserved = [...rings, ...kept, ...controls];
  return { pane: room, subject, content, cells, avoided: [...avoided, ...spare], reserved, below };
}
