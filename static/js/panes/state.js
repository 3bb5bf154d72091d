// Which panes are open, and the sizes that the user gave them. Pure: each function returns a new state.
//
// `open` lists the panes in the order in which they were last opened. `temporary` lists those that are open only to show something,
// such as the inspector in a lab. `sizes` maps a key such as "lesson.width" to pixels.

export const PANES = ['lesson', 'chart', 'diagram', 'inspector', 'terminal', 'editor', 'browser'];
const CENTER = ['chart', 'diagram', 'terminal', 'editor'];

const without = (names, name) => names.filter((each) => each !== name);

export function opened(state, name, isTemporary = false) {
  const staysTemporary = isTemporary && (!state.open.includes(name) || state.temporary.includes(name));
  return { ...state, open: [...without(state.open, name), name], temporary: [...without(state.temporary, name), ...(staysTemporary ? [name] : [])] };
}

/** Open a pane behind the others, so that it displaces none. */
export const openedBehind = (state, name) => (state.open.includes(name) ? state : { ...state, open: [name, ...state.open] });

/** The diagram takes the place of the last pane in the center. The last pane of all cannot be closed. */
export function closed(state, name) {
  const open = without(state.open, name);
  const leavesGap = name !== 'diagram' && CENTER.includes(name) && !open.some((each) => CENTER.includes(each));
  return { ...state, open: leavesGap || !open.length ? ['diagram', ...open] : open, temporary: without(state.temporary, name) };
}

/** Undo a temporary opening. A pane that was open before stays open, behind the others. */
export function released(state, name) {
  if (state.temporary.includes(name)) return closed(state, name);
  return state.open.includes(name) ? { ...state, open: [name, ...without(state.open, name)] } : state;
}

/** Without `size`, the default applies again. */
export function resized(state, key, size) {
  const { [key]: _, ...sizes } = state.sizes;
  return { ...state, sizes: size === undefined ? sizes : { ...sizes, [key]: Math.round(size) } };
}

/**
 * The panes that a step opens and closes. A step that names no layout gets one from its content, and does not close the terminal,
 * whose output the step may ask about. The page itself chooses `chart` for a game day's run, and `debrief` for a drill's.
 */
export function panesOfStep({ layout, hasProgram = false, hasManifest = false, hasCommand = false }) {
  if (layout === 'ticket') return { open: ['terminal'], close: ['editor', 'inspector', 'diagram'] };
  if (layout === 'debrief') return { open: ['diagram'], close: ['editor', 'inspector', 'terminal'] };
  if (layout === 'chart') return { open: ['diagram', 'chart'], close: ['editor', 'inspector', 'terminal'] };
  if (layout === 'editor' || (!layout && (hasProgram || hasManifest))) {
    const beside = { diagram: !hasProgram, terminal: hasCommand || hasManifest, inspector: false }; // a program does not run in the cluster
    const names = (isOpen) => Object.keys(beside).filter((name) => beside[name] === isOpen);
    return { open: [...names(true), 'editor'], close: names(false) };
  }
  if (layout === 'terminal' || (!layout && hasCommand)) return { open: ['terminal', 'diagram'], close: ['editor'] };
  return { open: ['diagram'], close: layout ? ['editor', 'terminal'] : ['editor'] };
}

/** The sizes in stored text, which may be missing or damaged. */
export function parseSizes(text) {
  return Object.fromEntries(Object.entries(parse(text)).filter(([, size]) => Number.isFinite(size) && size > 0));
}

/** {open, step} from stored text. `open` has only panes that are `available`. */
export function parseOpen(text, available) {
  const { open, step } = parse(text);
  return { open: Array.isArray(open) ? [...new Set(open)].filter((name) => available.includes(name)) : [], step };
}

function parse(text) {
  try {
    return JSON.parse(text) ?? {};
  } catch {
    return {};
  }
}
