// Where the open panes go: state and available space → one box for each visible pane. Boxes never overlap. Pure.
//
// From left to right, the columns are the lesson, the center (the diagram above the terminal), the editor and the inspector. Where
// that would leave the diagram too narrow, panes share a column: the inspector goes below the lesson, and the editor into the center.
// The editor needs height, so it hides a pane that shares its column, until that pane is opened again. A low window has no room
// to share: there, the inspector gets its own column, and a game day's chart takes turns with the diagram.
// The browser has a column like the editor's, and takes turns with the editor. The inspector shares it, or waits behind it.
// In a lab and in the Application view, the diagram stays above the editor (`keepsDiagram`). Unless the window is tall, the editor
// then takes turns with the terminal. With `favorsEditor`, it takes its turn beside the diagram, at full height.
// A panel that you open from the diagram must not move it: it shares a column if there is one (`sparesDiagram`), and otherwise opens on
// the side away from the pointer (`inspectorSide`).

const DIAGRAM_FULL = 836; // the width at which the diagram is drawn at full size (layout/scale.js)
const DIAGRAM_USABLE = 690;
const DIAGRAM_WITH_TIMELINE = 420; // the height below which the timeline gives its space to the diagram
const DIAGRAM_WITH_PLOTS = 580; // and the plots of the Services, whose cards have the current figures
const TERMINAL_USABLE = 262; // 12 rows in a low window
const DIAGRAM_IN_LAB = 336; // a picture of 250 pixels, with its bar and the line about a failure
const EDITOR_NARROW = 465; // 49 columns, which leaves a small laptop room for two cards side by side
const EDITOR_USABLE = 550;
const EDITOR_FULL = 680; // 80 columns
const [LESSON_WIDE, DIAGRAM_IN_DEBRIEF] = [760, 760]; // the widest lesson, and the narrowest diagram in a debrief
const LOW = 720; // the height below which a lesson and the inspector cannot both be read in one column
const TALL = 900; // the height at which no panes take turns
const TABLET = { width: 640, height: 780 }; // from this size, a narrow window stacks panes

const MINIMUM = {
  width: { lesson: 280, chart: 320, diagram: 320, inspector: 280, terminal: 320, editor: 360, browser: 300 },
  height: { lesson: 140, chart: 220, diagram: 220, inspector: 140, terminal: 100, editor: 160, browser: 220 },
};

const clamp = (value, least, most) => Math.max(least, Math.min(value, most));
const sum = (numbers) => numbers.reduce((total, each) => total + each, 0);
const lessonWidth = (width) => clamp(width * 0.32, 320, 500);
const browserWidth = (width) => clamp(width * 0.32, 320, 560);
const inspectorWidth = (width) => clamp(width * 0.26, 300, 420);

/** The widths that a lesson can take for a question, from the default to the most that leaves a usable diagram. */
export function lessonWidths(width) {
  const wider = [DIAGRAM_FULL, (DIAGRAM_FULL + DIAGRAM_USABLE) / 2, DIAGRAM_USABLE].map((diagram) => Math.min(width - diagram, LESSON_WIDE));
  return [...new Set([lessonWidth(width), ...wider.filter((each) => each > lessonWidth(width))])];
}

/** The visible panes as columns, each from top to bottom. User sizes play no part, so that dragging never rearranges the panes. */
export function columnsOf(open, width, height = Infinity, keepsDiagram = false, favorsEditor = false, sparesDiagram = false) {
  const rivals = open.filter((name) => name === 'chart' || name === 'diagram');
  const covered = height < TALL ? rivals.at(-2) : null;
  const coveredColumn = open.filter((name) => name === 'editor' || name === 'browser').at(-2);
  const has = (name) => open.includes(name) && name !== covered && name !== coveredColumn;
  const isBehindEditor = (name) => has('editor') && open.indexOf(name) < open.indexOf('editor');
  const rest = width - (has('lesson') ? lessonWidth(width) : 0);
  const isWide = rest >= DIAGRAM_USABLE + EDITOR_USABLE;
  const isFavored = favorsEditor && isBehindEditor('terminal') && rest >= MINIMUM.width.diagram + MINIMUM.width.editor;
  const hasEditorColumn = has('editor') && has('diagram') && (isWide || isFavored);
  const inCenter = { chart: !isBehindEditor('chart'), diagram: hasEditorColumn || keepsDiagram || !isBehindEditor('diagram'), editor: !hasEditorColumn, terminal: true };
  const takesTurns = keepsDiagram && !isWide && (favorsEditor || height < TALL) && ['diagram', 'editor', 'terminal'].every(has);
  if (takesTurns) inCenter[isBehindEditor('terminal') ? 'terminal' : 'editor'] = false;
  const center = Object.keys(inCenter).filter((name) => has(name) && inCenter[name]);
  const [lesson, editor, inspector] = [has('lesson') ? ['lesson'] : [], hasEditorColumn ? ['editor'] : [], []];
  if (has('browser')) return withBrowser(open, lesson, center, rest - browserWidth(width) - inspectorWidth(width));
  if (has('inspector')) {
    const fits = !center.length || rest - (hasEditorColumn ? EDITOR_USABLE : 0) - inspectorWidth(width) >= DIAGRAM_FULL;
    const sparesLesson = lesson.length && !hasEditorColumn && height < LOW;
    const canShare = lesson.length || editor.length;
    if (!canShare || (!sparesDiagram && (fits || sparesLesson))) inspector.push('inspector');
    else if (lesson.length) lesson.push('inspector');
    else if (!isBehindEditor('inspector')) editor.push('inspector');
  }
  return [lesson, center, editor, inspector].filter((column) => column.length);
}

/** `rest` is the width that the center has beside the browser and the inspector. */
function withBrowser(open, lesson, center, rest) {
  const [browser, inspector] = [['browser'], []];
  if (open.includes('inspector')) {
    if (!center.length || rest >= DIAGRAM_FULL) inspector.push('inspector');
    else if (open.indexOf('inspector') > open.indexOf('browser')) (lesson.length ? lesson : browser).push('inspector');
  }
  return [lesson, center, browser, inspector].filter((column) => column.length);
}

/** The side of `pane` at which a column of `width` pixels covers none of `spans`, or null. All are {left, right}. */
export function freeSide(pane, width, spans) {
  if (spans.every(({ right }) => right <= pane.right - width)) return 'right';
  return spans.every(({ left }) => left >= pane.left + width) ? 'left' : null;
}

/** With `inspectorSide: 'left'`, the inspector's own column comes first. */
function placedColumns(open, { width, height, keepsDiagram, favorsEditor, sparesDiagram, inspectorSide }) {
  const columns = columnsOf(open, width, height, keepsDiagram, favorsEditor, sparesDiagram);
  const isLeft = inspectorSide === 'left' && columns.length === 2 && columns[1][0] === 'inspector';
  return isLeft ? columns.toReversed() : columns;
}

/** The one column of a narrow window. A tablet shows a command and its effect together. */
function rowsOf(open, { width, height }) {
  if (width < TABLET.width || height < TABLET.height) return [open.at(-1)];
  const middle = open.findLast((name) => name !== 'lesson' && name !== 'terminal');
  return ['lesson', middle, 'terminal'].filter((name) => open.includes(name));
}

function defaultSizes(columns, { width, height, isTabs, favorsTerminal, favorsLesson, keepsDiagram, questionWidth = 0 }) {
  if (isTabs) {
    const [rows] = columns;
    const terminal = rows.length > 2 || rows[0] !== 'lesson' ? 0.24 : 0.6;
    const other = rows.includes('terminal') ? 0.34 : 0.6;
    return Object.fromEntries(rows.map((name) => [`${name}.height`, height * (name === 'terminal' ? terminal : other)]));
  }
  const isTight = columns.length > 2 && width - lessonWidth(width) - inspectorWidth(width) < DIAGRAM_USABLE;
  const rest = width - (columns[0][0] === 'lesson' ? lessonWidth(width) : 0);
  const usualLessonWidth = favorsLesson && columns.length === 2 ? clamp(width - DIAGRAM_IN_DEBRIEF, lessonWidth(width), LESSON_WIDE) : lessonWidth(width);
  const isBelowEditor = columns.some((column) => column.includes('editor') && column.includes('terminal'));
  const wanted = Math.max(columns[0][0] === 'lesson' ? TERMINAL_USABLE : 0, favorsTerminal ? 0.48 * height : 0);
  const usual = Math.max(0.3 * height, Math.min(wanted, height - DIAGRAM_IN_LAB));
  return {
    'lesson.width': isTight ? inspectorWidth(width) : Math.max(usualLessonWidth, columns.length === 2 ? questionWidth : 0),
    'inspector.width': inspectorWidth(width),
    'browser.width': columns.length > 2 ? inspectorWidth(width) : browserWidth(width),
    'editor.width': clamp(rest - DIAGRAM_FULL, isTight ? EDITOR_NARROW : EDITOR_USABLE, EDITOR_FULL),
    'inspector.height': height * (columns[0].includes('inspector') ? 0.42 : 0.52),
    'diagram.height': height * 0.5,
    'editor.height': height * (keepsDiagram && !isBelowEditor ? 0.53 : 0.36),
    'terminal.height': clamp(isBelowEditor ? 0.23 * height : usual, 140, 480),
  };
}

/**
 * Divide `total` pixels among `names`. The one at index `flexible` gets what the others leave, and they shrink if that is less than
 * its minimum. Returns {start, end} for each, and for the others the separator that resizes them.
 */
function divide(names, flexible, dimension, total, sizes) {
  const squeeze = Math.min(1, total / sum(names.map((name) => MINIMUM[dimension][name])));
  const least = names.map((name) => MINIMUM[dimension][name] * squeeze);
  const extra = names.map((name, index) => (index === flexible ? 0 : Math.max(0, sizes[`${name}.${dimension}`] - least[index])));
  const spare = Math.max(0, total - sum(least));
  const granted = extra.map((pixels) => (sum(extra) > spare ? (pixels * spare) / sum(extra) : pixels));
  const left = spare - sum(granted);
  const lengths = least.map((pixels, index) => pixels + (index === flexible ? left : granted[index]));
  return names.map((pane, index) => {
    const [start, end] = [index, index + 1].map((count) => Math.round(sum(lengths.slice(0, count))));
    if (index === flexible) return { start, end };
    const edge = dimension === 'height' ? 'top' : index < flexible ? 'right' : 'left';
    const [min, size, max] = [least[index], lengths[index], lengths[index] + left].map(Math.round);
    return { start, end, separator: { pane, key: `${pane}.${dimension}`, edge, size, min, max } };
  });
}

/**
 * Returns {boxes, separators, hidesTimeline, hidesPlots}. `boxes` maps each visible pane to {left, top, right, bottom}. A separator is {pane, key,
 * edge, size, min, max, box}: it lies on that edge of `box` and changes `sizes[key]`.
 *
 * `space` is {width, height, isTabs, favorsTerminal, favorsLesson, favorsEditor, keepsDiagram, sparesDiagram, inspectorSide}. With `isTabs`, there is only
 * one column. With `favorsTerminal`, the terminal gets up to half of the height by default. With `favorsLesson`, the lesson gets
 * the width that the diagram can spare. `questionWidth`, one of `lessonWidths`, is its least default width beside one other column.
 */
export function arrange({ open, sizes }, space) {
  const { width, height, isTabs } = space;
  const columns = isTabs ? [rowsOf(open, space)] : placedColumns(open, space);
  const wanted = { ...defaultSizes(columns, space), ...sizes };
  const heads = columns.map(([name]) => name);
  const center = heads.findIndex((name) => name !== 'lesson' && (name !== 'inspector' || heads[0] === 'lesson'));
  const [boxes, separators] = [{}, []];
  divide(heads, Math.max(0, center), 'width', width, wanted).forEach(({ start: left, end: right, separator: beside }, index) => {
    if (beside) separators.push({ ...beside, box: { left, right, top: 0, bottom: Math.round(height) } });
    divide(columns[index], 0, 'height', height, wanted).forEach(({ start: top, end: bottom, separator: above }, row) => {
      boxes[columns[index][row]] = { left, right, top, bottom };
      if (above) separators.push({ ...above, box: { left, right, top, bottom } });
    });
  });
  const { top, bottom } = boxes.diagram ?? {};
  return { boxes, separators, hidesTimeline: bottom - top < Math.min(DIAGRAM_WITH_TIMELINE, Math.round(height)), hidesPlots: bottom - top < Math.min(DIAGRAM_WITH_PLOTS, Math.round(height)) };
}

/** A CSS grid with a line at every edge of `boxes`: {template, areaOf(box)}. Its tracks are fractions, so it always fills its element. */
export function gridOf(boxes) {
  const lines = (from, to) => [...new Set(boxes.flatMap((box) => [box[from], box[to]]))].sort((one, other) => one - other);
  const [rows, columns] = [lines('top', 'bottom'), lines('left', 'right')];
  const tracks = (edges) => edges.slice(1).map((edge, index) => `minmax(0, ${edge - edges[index]}fr)`).join(' ');
  return {
    template: `${tracks(rows)} / ${tracks(columns)}`,
    areaOf: ({ top, left, bottom, right }) => [rows.indexOf(top), columns.indexOf(left), rows.indexOf(bottom), columns.indexOf(right)].map((index) => index + 1).join(' / '),
  };
}
