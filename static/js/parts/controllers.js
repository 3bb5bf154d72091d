// @ts-check
// The controllers in the open controller manager, each with its name and a dot that lights up while it works. Below
// them is the last work of as many as fit.
/** @import {Box, Pen, Plan, State} from '../layout/types.js' */
import { fit, width } from '../draw/letters.js';
import { STATES } from '../events.gen.js';
import { disabledLoops, gapTone, gapsAt } from '../gaps/words.js';
import { tr, trc } from '../language.js';
import { CORNER, inLines } from '../layout/rhythm.js';
import { actingState, failureOf } from '../model/components.js';
import { ageOf, lastWorkOf, recentWork } from '../model/last-work.js';

const [ROW, DENSE_ROW, INDENT, GAP, MORE] = [24, 17, 16, 6, 30];
const LINE = 17; // of the last work
const ONE_LINE_MIN = 620; // the width from which a name, an action and an age fit on one line

/**
 * Returns those that fail or are disabled first, then the pinned ones, those with a gap, and then those that worked last.
 * @type {(state: State, plan: Plan, room: number) => any[]}
 */
function rankedLoops(state, { isPinned }, room) {
  const open = gapsAt(state, 'controller-manager');
  const disabled = disabledLoops(state);
  const loops = [...state.loops].map(([name, loop], index) => {
    const failure = failureOf(state, 'controller-manager', '', name);
    const gaps = open.filter((gap) => gap.loop === name);
    const isDisabled = disabled.includes(name);
    const isBroken = isDisabled || Boolean(failure);
    const rank = 4 * Number(isBroken) + 2 * Number(Boolean(isPinned?.(`controller/${name}`))) + Math.sign(gaps.length);
    const problem = isDisabled ? tr('{loop} disabled', { loop: name }) : tr('{loop} failed', { loop: name });
    const label = fit(isBroken ? [problem, name] : name, room, 'small');
    const work = lastWorkOf(state, name);
    const isWorkload = loop.family === 'workloads';
    const time = loop.at || (isWorkload ? (work?.at ?? 1) : 0);
    const w = INDENT + width(label, 'small') + GAP;
    return { ...loop, work, name, index, failure, isDisabled, isBroken, gaps, rank, time, label, w };
  });
  return loops.sort((a, b) => b.rank - a.rank || b.time - a.time);
}

/** @type {(loop: any, time: number) => string} */
function actionOf({ failure, isDisabled, gaps, work }, time) {
  if (isDisabled) return trc('state of a controller', 'disabled');
  if (failure) return tr('failed: {error}', { error: failure.error });
  if (gaps.length) return gaps[0].text;
  if (!work) return tr('idle');
  const text = work.account ? tr('shared account {account}: {text}', work) : work.text;
  return `${text} · ${ageOf(work, time)}`;
}

/**
 * Draws the work of each controller that has done any, the newest first. In a narrow part, each takes two lines.
 * @type {(pen: Pen, state: State, area: Box, time: number) => void}
 */
export function drawLastWork(pen, state, { x, y, w, h }, time) {
  const isNarrow = w < ONE_LINE_MIN;
  const pitch = isNarrow ? 2 * LINE : LINE;
  const rows = recentWork(state).slice(0, Math.floor((h - GAP) / pitch));
  if (!rows.length) pen.text('no-work', x, y + LINE, tr('no activity recorded yet'), 'small');
  const nameColumn = Math.max(0, ...rows.map(({ name }) => width(name, 'small strong'))) + 2 * GAP;
  for (const [i, work] of rows.entries()) {
    const baseline = y + i * pitch + LINE;
    const age = ageOf(work, time);
    const beforeAge = w - width(age, 'small') - 2 * GAP;
    const [left, below, room] = isNarrow ? [0, LINE - 2, w] : [nameColumn, 0, beforeAge - nameColumn];
    const texts = work.key ? [`${work.key}: ${work.text}`, work.text] : [work.text, work.subject ?? work.text];
    pen.text(`work-name-${i}`, x, baseline, fit(work.name, beforeAge, 'small strong'), 'small strong');
    pen.text(
      `work-${i}`,
      x + left,
      baseline + below,
      fit(texts, room, 'small'),
      work.isRetried ? 'small tone-wait' : 'small',
    );
    pen.text(`work-age-${i}`, x + w, baseline, age, 'small mute end');
  }
}

/**
 * A count stands for the controllers that do not fit. Returns where their last line ends.
 * @type {(pen: Pen, state: State, area: Box, plan: Plan, now: {time: number, isLit: (loop: any) => boolean}) => number}
 */
export function drawLoops(pen, state, area, plan, { time, isLit }) {
  const pitch = area.h >= 3 * ROW ? ROW : DENSE_ROW;
  const kept = rankedLoops(state, plan, area.w - INDENT - GAP - MORE);
  const ordered = () => kept.toSorted((a, b) => a.index - b.index);
  const arrange = () => inLines([...ordered().map(({ w }) => w), MORE], area.w, 0);
  while (kept.length && (arrange()[kept.length].line + 1) * pitch > area.h) kept.pop();
  const places = arrange().map((/** @type {any} */ { x, line }) => [area.x + x, area.y + (line + 0.5) * pitch]);
  const down = actingState(state, 'controller-manager') === STATES.RUNNING ? '' : ' down';
  for (const [i, loop] of ordered().entries()) {
    const { name, isBroken, gaps } = loop;
    const working = gaps.length ? `small tone-${gapTone(gaps)}` : 'small';
    const [x, y] = places[i];
    const says = tr('{name} controller, {action}', { name, action: actionOf(loop, time) });
    const classes = `loop${isLit(loop) ? ' lit' : ''}${isBroken ? ' failed' : ''}${down}`;
    pen.button(`loop-${name}`, `controller/${name}`, says, classes, (/** @type {Pen} */ inside) => {
      inside.rect('area', x, y - pitch / 2, loop.w, pitch, CORNER.chip, 'area');
      inside.circle('dot', x + INDENT / 2, y, 3.6, 'dot');
      inside.text('name', x + INDENT, y + 4, loop.label, isBroken ? 'small tone-bad' : working);
    });
  }
  const [x, y] = places[kept.length];
  const end = y + pitch / 2 + GAP;
  if (kept.length === state.loops.size) return end;
  pen.rect('more-area', x, y - pitch / 2, MORE, pitch, CORNER.chip, 'area', { 'data-opens': 'controllers/' });
  pen.text('more', x + 3, y + 4, `+${state.loops.size - kept.length}`, 'small mute');
  return end;
}
