// The layout model of the panes.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { arrange, columnsOf, gridOf } from '../../../../static/js/panes/layout.js';
import { closed, opened, PANES, panesOfStep, parseOpen, parseSizes, released, resized } from '../../../../static/js/panes/state.js';

const LAPTOP = { width: 1252, height: 748 }; // what the bars leave of 1280 × 800
const state = (open, sizes = {}) => ({ open: open.split(' '), temporary: [], sizes });
const sizeOf = ({ left, right, top, bottom }) => [right - left, bottom - top];
const orders = (names) => names.flatMap((name) => [[name], ...orders(names.filter((other) => other !== name)).map((rest) => [name, ...rest])]);

const COLUMNS = [
  // open panes, the last opened last; width; columns
  ['inspector diagram terminal', 1252, 'diagram/terminal inspector'],
  ['lesson diagram terminal inspector', 1252, 'lesson/inspector diagram/terminal'],
  ['lesson diagram terminal inspector', 1892, 'lesson diagram/terminal inspector'],
  ['inspector diagram editor', 1252, 'diagram editor'],
  ['diagram editor inspector', 1252, 'diagram editor/inspector'],
  ['inspector diagram editor', 1892, 'diagram editor inspector'],
  ['lesson diagram terminal editor', 1252, 'lesson editor/terminal'],
  ['lesson editor diagram', 1252, 'lesson diagram/editor'],
  ['lesson diagram editor', 1892, 'lesson diagram editor'],
  ['lesson inspector', 1252, 'lesson inspector'],
];
for (const [open, width, wanted] of COLUMNS) {
  test(`${open} in ${width} pixels: ${wanted}`, () => assert.equal(columnsOf(open.split(' '), width).map((column) => column.join('/')).join(' '), wanted));
}

test('in any order, space and sizes, the panes fill the space without overlap, and the last opened is visible', () => {
  const keys = ['lesson.width', 'inspector.width', 'editor.width', 'inspector.height', 'editor.height', 'terminal.height'];
  const allSizes = [{}, ...[1, 5000].map((size) => Object.fromEntries(keys.map((key) => [key, size])))];
  for (const space of [LAPTOP, { width: 1892, height: 1028 }, { width: 600.5, height: 300.5 }]) {
    for (const [open, sizes] of orders(PANES).flatMap((order) => allSizes.map((each) => [order, each]))) {
      const { boxes, separators } = arrange({ open, sizes }, space);
      const all = Object.values(boxes);
      const meets = (one, other) => one !== other && one.left < other.right && other.left < one.right && one.top < other.bottom && other.top < one.bottom;
      assert.ok(boxes[open.at(-1)], String(open));
      assert.ok(all.every((one) => Math.min(...sizeOf(one)) >= 50 && !all.some((other) => meets(one, other))), String(open));
      assert.equal(all.map(sizeOf).reduce((area, [width, height]) => area + width * height, 0), Math.round(space.width) * Math.round(space.height));
      assert.equal(separators.length, all.length - 1);
      assert.ok(separators.every(({ min, size, max }) => min <= size && size <= max));
    }
  }
});

test('on a laptop, the diagram keeps its full size beside the lesson, the terminal and the inspector', () => {
  const [width, height] = sizeOf(arrange(state('lesson diagram terminal inspector'), LAPTOP).boxes.diagram);
  assert.ok(width >= 836 && height >= 486, `${width} × ${height}`);
});

test('a step for the terminal gives it half the height and hides the timeline, unless the user chose a size', () => {
  const layout = (sizes) => arrange(state('lesson diagram terminal', sizes), { ...LAPTOP, favorsTerminal: true });
  assert.deepEqual([sizeOf(layout({}).boxes.terminal)[1], layout({}).hidesTimeline], [359, true]);
  const chosen = layout({ 'terminal.height': 200 });
  assert.deepEqual([sizeOf(chosen.boxes.terminal)[1], chosen.hidesTimeline], [200, false]);
  assert.equal(arrange(state('diagram'), { width: 1000, height: 300 }).hidesTimeline, false);
});

test('in a low window, every lab step has room for the picture and 12 rows of the terminal', () => {
  for (const favorsTerminal of [true, false]) {
    const { diagram, terminal } = arrange(state('lesson diagram terminal'), { width: 1366, height: 598, favorsTerminal }).boxes;
    assert.deepEqual([sizeOf(diagram)[1], sizeOf(terminal)[1]], [336, 262]);
  }
});

test('a size applies up to what the other panes need', () => {
  const layout = (width) => arrange(state('lesson diagram', { 'lesson.width': width }), LAPTOP);
  assert.deepEqual([10, 500, 5000].map((width) => layout(width).boxes.lesson.right), [280, 500, 932]);
  const { edge, min, size, max } = layout(500).separators[0];
  assert.deepEqual([edge, min, size, max], ['right', 280, 500, 932]);
});

test('in a low window, the inspector takes no height from the lesson', () => {
  const { lesson, inspector, diagram } = arrange(state('lesson diagram terminal inspector'), { width: 1338, height: 598 }).boxes;
  assert.deepEqual([sizeOf(lesson)[1], sizeOf(inspector)[1]], [598, 598]);
  assert.ok(sizeOf(diagram)[0] >= 640);
});

test('the chart and the diagram take turns, unless the window has room for both', () => {
  const center = (open, height) => columnsOf(open.split(' '), 1338, height)[1].join();
  assert.deepEqual([center('lesson diagram chart', 598), center('lesson chart diagram', 598), center('lesson diagram chart', 1028)], ['chart', 'diagram', 'chart,diagram']);
});

test('a tablet shows the lesson, the terminal and the pane that was opened last', () => {
  for (const open of orders(PANES)) {
    const { boxes } = arrange({ open, sizes: {} }, { width: 820, height: 1000, isTabs: true });
    assert.ok(['lesson', 'terminal', open.at(-1)].every((name) => !open.includes(name) || sizeOf(boxes[name])[1] >= 240), String(open));
  }
});

test('tabs show only the pane that was opened last', () => {
  const { boxes, separators } = arrange(state('lesson terminal diagram'), { width: 390, height: 700, isTabs: true });
  assert.deepEqual([boxes, separators], [{ diagram: { left: 0, right: 390, top: 0, bottom: 700 } }, []]);
});

test('the grid has a line at every edge', () => {
  const boxes = [{ left: 0, right: 400, top: 0, bottom: 700 }, { left: 400, right: 1000, top: 0, bottom: 500 }, { left: 400, right: 1000, top: 500, bottom: 700 }];
  const { template, areaOf } = gridOf(boxes);
  assert.equal(template, 'minmax(0, 500fr) minmax(0, 200fr) / minmax(0, 400fr) minmax(0, 600fr)');
  assert.deepEqual(boxes.map(areaOf), ['1 / 1 / 3 / 2', '1 / 2 / 2 / 3', '2 / 2 / 3 / 3']);
});

test('the diagram returns when the editor leaves the center empty, and the last pane stays', () => {
  assert.deepEqual(closed(state('lesson editor'), 'editor').open, ['diagram', 'lesson']);
  assert.deepEqual(closed(state('lesson diagram'), 'diagram').open, ['lesson']);
  assert.deepEqual(closed(state('diagram'), 'diagram').open, ['diagram']);
});

test('a temporary pane closes on release, unless it was open before or opened for good', () => {
  const shown = (before) => opened(opened(before, 'inspector', true), 'inspector', true);
  assert.deepEqual(released(shown(state('diagram')), 'inspector').open, ['diagram']);
  assert.deepEqual(released(shown(state('inspector diagram')), 'inspector').open, ['inspector', 'diagram']);
  assert.deepEqual(released(opened(shown(state('diagram')), 'inspector'), 'inspector').open, ['inspector', 'diagram']);
});

test('a size can be reset', () => {
  const changed = resized(state('diagram', { 'lesson.width': 300 }), 'terminal.height', 200.4);
  assert.deepEqual(resized(changed, 'lesson.width').sizes, { 'terminal.height': 200 });
});

const STEPS = [
  [{ layout: 'debrief' }, 'diagram', 'editor inspector terminal'],
  [{ layout: 'ticket' }, 'terminal', 'editor inspector diagram'],
  [{ hasProgram: true }, 'editor', 'diagram terminal inspector'],
  [{ hasCommand: true }, 'terminal diagram', 'editor'],
  [{}, 'diagram', 'editor'],
  [{ layout: 'diagram', hasCommand: true }, 'diagram', 'editor terminal'],
  [{ layout: 'terminal', hasProgram: true }, 'terminal diagram', 'editor'],
  [{ layout: 'editor', hasCommand: true }, 'diagram terminal editor', 'inspector'],
];
for (const [step, open, close] of STEPS) {
  test(`the step ${JSON.stringify(step)} opens ${open}`, () => assert.deepEqual(panesOfStep(step), { open: open.split(' '), close: close.split(' ') }));
}

test('damaged storage is ignored', () => {
  for (const text of [null, '', '{', 'null', '7', '{"open": true, "lesson.width": "wide", "editor.width": -1}']) {
    assert.deepEqual([parseSizes(text), parseOpen(text, PANES).open], [{}, []]);
  }
  assert.deepEqual(parseOpen('{"open": ["lesson", "diagram", "diagram", "x"], "step": "a"}', ['diagram']), { open: ['diagram'], step: 'a' });
});
