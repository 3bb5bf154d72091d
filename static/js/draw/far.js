// The far view: what the canvas shows of very many nodes, each a tile with its name, its number of pods, and a square for each. Pure.
// Without a GPU, a changed canvas is composited as a whole, so callers must not repaint an unchanged one.
import { SIGNS } from '../cards/status.js';
import { trn } from '../language.js';
import { COLORS, colorClass } from '../marks/pod.js';
import { nameOf } from '../model/replicas.js';
import { beliefOf, podTone } from './nodes.js';
import { width } from './letters.js';

const SIDE = 4; // from a tile's edge to its words

/** The tiles of a far plan, in the coordinates of its detail: their words, and the tones of their pods with where these begin. */
export function farTiles(state, plan, now) {
  const { head, edge } = plan.squares;
  return plan.nodes.map(({ name, room: { x, y, w, h }, keys }) => {
    const belief = beliefOf(state, name, now);
    const tones = keys.map((key) => {
      const tone = podTone(state, key, belief);
      return tone === 'ok' ? colorClass(nameOf(key, state.tables.pods.get(key))[0]) : tone;
    });
    const said = head > edge ? tileWords(name, belief.tone === 'ok' ? keys.length : SIGNS[belief.tone], w) : { name: '', count: '' };
    return { x, y, w, h, tone: belief.isBroken ? 'bad' : belief.tone, tones, left: x + edge, top: y + head, ...said, nameAt: x + SIDE, countAt: x + w - SIDE, line: y + 13 };
  });
}

/** What is written on a tile so wide: the node's name, at least its number, then the count of its pods if there is room. */
export function tileWords(name, pods, w) {
  const room = w - 2 * SIDE;
  const fits = (text) => width(text, 'small') <= room;
  const names = [name, name.split('-').at(-1)].filter(fits);
  for (const one of names) {
    const count = [typeof pods === 'number' ? trn('{count} Pod', '{count} Pods', pods) : pods, String(pods)].find((text) => fits(`${one} ${text}`));
    if (count) return { name: one, count };
  }
  return { name: names[0] ?? '', count: '' };
}

export const TONES = [...Array.from({ length: COLORS }, (_, index) => `workload-${index}`), 'make', 'wait', 'bad', 'gone', 'done'];
const BIG = 5; // pixels from which a square shows its phase by its form too

/** Paint `tiles` with a canvas' context; `squares` of the plan are all alike; `colours` by tone, and of panel, line, ink and mute. */
export function paintTiles(context, tiles, squares, colours) {
  for (const { x, y, w, h, tone } of tiles) {
    context.fillStyle = colours.panel;
    context.strokeStyle = tone === 'ok' ? colours.line : colours[tone];
    context.beginPath();
    context.roundRect(x, y, w, h, Math.min(6, h / 4));
    context.fill();
    context.stroke();
  }
  for (const tone of TONES) paintSquares(context, tiles, squares, tone, colours[tone]);
  context.font = '12px Inter, system-ui, sans-serif';
  for (const { name, count, tone, nameAt, countAt, line } of tiles) {
    if (!name) continue;
    Object.assign(context, { fillStyle: colours.ink, textAlign: 'left' });
    context.fillText(name, nameAt, line);
    Object.assign(context, { fillStyle: tone === 'ok' ? colours.mute : colours[tone], textAlign: 'right' });
    if (count) context.fillText(count, countAt, line);
  }
}

/** All squares of one phase: filled when their pods are well or done, hollow while these are on their way, crossed when they fail. */
function paintSquares(context, tiles, { size, step, per }, tone, colour) {
  const isHollow = ['make', 'wait', 'gone'].includes(tone);
  context.beginPath();
  const line = size * 0.22;
  for (const { tones, left, top } of tiles) {
    for (let i = tones.indexOf(tone); i >= 0; i = tones.indexOf(tone, i + 1)) {
      const [x, y] = [left + (i % per) * step, top + Math.floor(i / per) * step];
      context.rect(x, y, size, size);
      if (size < BIG) continue;
      if (isHollow) context.rect(x + size - line, y + line, 2 * line - size, size - 2 * line); // the other way round: a hole
      if (tone === 'bad') context.rect(x + size - line, y + (size - line) / 2, 2 * line - size, line);
    }
  }
  context.fillStyle = colour;
  context.fill();
}
