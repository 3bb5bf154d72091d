// @ts-check
// The controllers in the open controller manager, each with its name and a dot that lights up while it works.
/** @import {Box, Pen, Plan, State} from '../layout/types.js' */
import { fit, width } from '../draw/letters.js';
import { STATES } from '../events.gen.js';
import { gapTone, gapsAt } from '../gaps/words.js';
import { tr } from '../language.js';
import { CORNER, inLines } from '../layout/rhythm.js';
import { actingState, failureOf } from '../model/components.js';

const [ROW, DENSE_ROW, INDENT, GAP, MORE] = [24, 17, 16, 6, 30];

/**
 * Returns those that fail first, then the pinned ones, those with a gap, and then those that worked last.
 * @type {(state: State, plan: Plan, room: number) => any[]}
 */
function rankedLoops(state, { isPinned }, room) {
  const open = gapsAt(state, 'controller-manager');
  const loops = [...state.loops].map(([name, loop], index) => {
    const failure = failureOf(state, 'controller-manager', '', name);
    const gaps = open.filter((gap) => gap.loop === name);
    const rank =
      4 * Number(Boolean(failure)) + 2 * Number(Boolean(isPinned?.(`controller/${name}`))) + Math.sign(gaps.length);
    const label = fit(failure ? [tr('{loop} failed', { loop: name }), name] : name, room, 'small');
    const time = loop.at || Number(loop.family === 'workloads');
    return { ...loop, name, index, failure, gaps, rank, time, label, w: INDENT + width(label, 'small') + GAP };
  });
  return loops.sort((a, b) => b.rank - a.rank || b.time - a.time);
}

/**
 * A count stands for the controllers that do not fit.
 * @type {(pen: Pen, state: State, area: Box, plan: Plan, isLit: (loop: any) => boolean) => void}
 */
export function drawLoops(pen, state, area, plan, isLit) {
  const pitch = area.h >= 3 * ROW ? ROW : DENSE_ROW;
  const kept = rankedLoops(state, plan, area.w - INDENT - GAP - MORE);
  const ordered = () => kept.toSorted((a, b) => a.index - b.index);
  const arrange = () => inLines([...ordered().map(({ w }) => w), MORE], area.w, 0);
  while (kept.length && (arrange()[kept.length].line + 1) * pitch > area.h) kept.pop();
  const places = arrange().map((/** @type {any} */ { x, line }) => [area.x + x, area.y + (line + 0.5) * pitch]);
  const down = actingState(state, 'controller-manager') === STATES.RUNNING ? '' : ' down';
  for (const [i, loop] of ordered().entries()) {
    const { name, failure, gaps } = loop;
    const working = gaps.length ? `small tone-${gapTone(gaps)}` : 'small';
    const [x, y] = places[i];
    const action = failure ? tr('failed: {error}', { error: failure.error }) : gaps[0]?.text || loop.note || tr('idle');
    const says = tr('{name} controller, {action}', { name, action });
    const classes = `loop${isLit(loop) ? ' lit' : ''}${failure ? ' failed' : ''}${down}`;
    pen.button(`loop-${name}`, `controller/${name}`, says, classes, (/** @type {Pen} */ inside) => {
      inside.rect('area', x, y - pitch / 2, loop.w, pitch, CORNER.chip, 'area');
      inside.circle('dot', x + INDENT / 2, y, 3.6, 'dot');
      inside.text('name', x + INDENT, y + 4, loop.label, failure ? 'small tone-bad' : working);
    });
  }
  if (kept.length === state.loops.size) return;
  const [x, y] = places[kept.length];
  pen.rect('more-area', x, y - pitch / 2, MORE, pitch, CORNER.chip, 'area', { 'data-opens': 'controllers/' });
  pen.text('more', x + 3, y + 4, `+${state.loops.size - kept.length}`, 'small mute');
}
