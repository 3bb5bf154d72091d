// How wide words are as they are drawn: what fits is not cut, and what does not fit runs into nothing. Pure.
//
// The widths are those of the fonts in static/vendor, in thousandths of the type size; neighbours that move closer are not
// reckoned with, so a text is at most as wide as told. The styles are those of `svg text` in diagram.css.

const FIRST = 32; // the letter the table begins with, a space
const INTER = [
  281, 288, 466, 633, 642, 982, 644, 300, 365, 365, 501, 662, 288, 460, 288, 360, // ␣!"#$%&'()*+,-./
  631, 407, 610, 618, 646, 593, 620, 584, 619, 620, 288, 302, 662, 662, 662, 511, // 0–9:;<=>?
  966, 704, 654, 730, 722, 601, 590, 746, 743, 269, 571, 672, 565, 903, 753, 765, // @A–O
  639, 765, 644, 642, 646, 744, 704, 1009, 682, 679, 629, 365, 314, 365, 471, 456, // P–Z[\]^_
  323, 562, 612, 571, 612, 583, 333, 613, 591, 242, 242, 549, 242, 876, 591, 600, // `a–o
  612, 612, 391, 528, 327, 591, 562, 818, 546, 562, 552, 426, 333, 426, 662, // p–z{|}~
];
const SIGNS = { '·': 288, '…': 864, '–': 500, ä: 562, ö: 600, ü: 591, Ä: 704, Ö: 765, Ü: 744, ß: 616, '„': 421, '“': 440 };
const SIGN = 840; // any other: arrows, crosses, letters of other scripts

export const SMALLEST = 12; // nothing is written smaller
export const SIZES = { big: 16, small: SMALLEST };
const SIZE = 13;
const STRONG = 1.04; // bold letters are as much wider
const MONO = 0.58;

const KNOWN_MAX = 20_000;
const known = new Map(); // style → text → pixels: a picture writes the same words again and again

/** Pixels that `text` takes in the style of these classes: "small strong", "mono small". */
export function width(text, classes = '') {
  const cached = known.get(classes)?.get(text);
  if (cached !== undefined) return cached;
  if (!known.has(classes)) known.set(classes, new Map());
  const widths = known.get(classes);
  if (widths.size > KNOWN_MAX) widths.clear();
  widths.set(text, measured(text, classes));
  return widths.get(text);
}

function measured(text, classes) {
  const named = classes.split(' ');
  const size = SIZES[named.find((name) => SIZES[name])] ?? SIZE;
  if (named.includes('mono')) return text.length * MONO * size;
  let sum = 0;
  for (const letter of text) sum += INTER[letter.codePointAt(0) - FIRST] ?? SIGNS[letter] ?? SIGN;
  return (sum / 1000) * size * (named.includes('strong') ? STRONG : 1);
}

/** The first of `texts`, the longest first, that fits into `room` pixels; the last one cut to it when none does. */
export function fit(texts, room, classes = '') {
  const list = Array.isArray(texts) ? texts : [texts];
  const whole = list.find((text) => width(text, classes) <= room);
  if (whole !== undefined) return whole;
  const last = list.at(-1);
  let [least, most] = [1, last.length]; // letters to keep
  while (least < most) {
    const middle = Math.ceil((least + most) / 2);
    if (width(`${last.slice(0, middle)}…`, classes) > room) most = middle - 1;
    else least = middle;
  }
  return `${last.slice(0, least).trimEnd()}…`;
}

/** The width of the widest of these texts. */
export const widest = (texts, classes = '') => texts.reduce((most, text) => Math.max(most, width(text, classes)), 0);
