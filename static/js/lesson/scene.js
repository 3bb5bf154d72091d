// @ts-check
// Measures the room for the explanation of a step: the diagram, and the terminal below it except for its last lines.
// All boxes are relative to the diagram.
import { spots, visibleBox } from '../spotlight.js';

/** @import {Box, Scene} from './placement.js' */

const LABELS = ':is(text, use):not(.app-card *), .app-card, button:not(table *), #part-content :is(p, :not(:has(*)))';
const CELLS = 'th, td, #matrix input, #matrix-details > *';
const SHAPE_MAX = 80; // pixels; a larger path is a line or a frame
const CONTENT_MAX = 500; // elements; a fuller diagram has no room
const LINES_KEPT = 3; // of the terminal, including the prompt
const EDGE = 2; // pixels by which the edges of adjacent panes can differ

/** @type {(root: Element, selector: string, origin: DOMRect) => Box[]} */
const boxesIn = (root, selector, origin) => spots([...root.querySelectorAll(selector)].map(visibleBox), origin);

/** @param {DOMRect} diagram Returns the terminal if it is below the diagram, and at least as wide. */
function terminalBelow(diagram) {
  const terminal = document.getElementById('shell');
  if (!terminal?.offsetHeight) return null;
  const { top, left, right } = terminal.getBoundingClientRect();
  const isBelow = top >= diagram.bottom - EDGE && left <= diagram.left + EDGE && right >= diagram.right - EDGE;
  return isBelow ? terminal : null;
}

/** @type {(terminal: HTMLElement, room: DOMRect) => {older: Box[], kept: Box[]}} The prompt also keeps room to type. */
function linesOf(terminal, room) {
  const rows = [...terminal.querySelectorAll('.xterm-rows > div')].filter((row) => row.textContent?.trim());
  const range = document.createRange();
  const textBoxes = rows.map((row) => {
    range.selectNodeContents(row);
    return range.getBoundingClientRect();
  });
  const lines = spots(textBoxes, room);
  const top = lines.at(-1)?.y ?? terminal.getBoundingClientRect().top - room.top;
  const fromPrompt = { x: 0, y: top, width: room.width, height: room.height - top };
  return { older: lines.slice(0, -LINES_KEPT), kept: [...lines.slice(-LINES_KEPT), fromPrompt] };
}

/** @type {(stage: HTMLElement, subject: Box) => Scene | null} Null if the diagram is too full. */
export function measureScene(stage, subject) {
  const diagram = stage.getBoundingClientRect();
  const paths = boxesIn(stage, 'path:not(.app-card *, .app-line *)', diagram);
  const shapes = paths.filter(({ width, height }) => Math.max(width, height) < SHAPE_MAX);
  const content = [...boxesIn(stage, LABELS, diagram), ...shapes];
  const cells = boxesIn(stage, CELLS, diagram);
  if (content.length + cells.length > CONTENT_MAX) return null;
  const avoided = boxesIn(stage, '.app-line', diagram);
  const rings = boxesIn(stage, '#highlights .highlight', diagram);
  const terminal = terminalBelow(diagram);
  if (!terminal) return { pane: diagram, subject, content, cells, avoided, reserved: rings };

  const height = terminal.getBoundingClientRect().bottom - diagram.top;
  const room = new DOMRect(diagram.left, diagram.top, diagram.width, height);
  const { older, kept } = linesOf(terminal, room);
  const controls = boxesIn(document.body, '#timebar, #shell > header :is(button, a)', room);
  const below = { x: 0, y: diagram.height, width: room.width, height: height - diagram.height };
  const reserved = [...rings, ...kept, ...controls];
  return { pane: room, subject, content, cells, avoided: [...avoided, ...older], reserved, below };
}
