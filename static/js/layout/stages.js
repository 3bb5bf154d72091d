// The boxes of the API server, through which each request goes. Pure.
import { width } from '../draw/letters.js';
import { STAGES } from '../events.gen.js';
import { trc } from '../language.js';
import { HEAD } from './rhythm.js';

/** A word (and a shorter one), and the stages of a request's way that each stands for; the rest is storing. */
const BEFORE = [
  [trc('a box of the API server', 'authenticate'), [STAGES.AUTHENTICATION], 'authn'],
  [trc('a box of the API server', 'authorize'), [STAGES.AUTHORIZATION], 'authz'],
  [trc('a box of the API server', 'decode'), [STAGES.DECODE]],
  [trc('a box of the API server', 'mutate'), [STAGES.MUTATING, STAGES.DEFAULTING]],
  [trc('a box of the API server', 'validate'), [STAGES.VALIDATION]],
  [trc('a box of the API server', 'admit'), [STAGES.VALIDATING]],
];
const BOXES = [...BEFORE, [trc('a box of the API server', 'store'), Object.values(STAGES).filter((stage) => !BEFORE.some(([, stages]) => stages.includes(stage)))]];
const AIRY = 8; // pixels around a word, at least, or it is said shorter
const LINK = 6; // from box to box

/** Boxes as wide as their words need, in one row. */
export function layoutStages(room) {
  const spareOf = (words) => (room.w - 28 - LINK * (words.length - 1) - words.reduce((sum, word) => sum + width(word, 'small'), 0)) / words.length;
  const whole = BOXES.map(([word]) => word);
  const words = spareOf(whole) < AIRY ? BOXES.map(([word, , short]) => short ?? word) : whole;
  const spare = spareOf(words);
  let x = room.x + 14;
  return BOXES.map(([, names], i) => {
    const stage = { names, word: words[i], x, y: room.y + HEAD, w: width(words[i], 'small') + spare, h: 32 };
    x += stage.w + LINK;
    return stage;
  });
}
