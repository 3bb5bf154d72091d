// @ts-check
// How every view marks a status. Each tone has its own sign, so color is never the only one. cards.css has the colors.

/** @type {Record<string, string>} */
export const SIGNS = { make: '○', wait: '○', bad: '✕' };

/** @type {(text: string, tone: string) => string} */
export const withSign = (text, tone) => `${SIGNS[tone] ?? ''} ${text}`.trim();

/** @typedef {(x: number, y: number, r: number) => string} Glyph */
/** @type {Glyph} */
const ring = (x, y, r) => `M${x - r} ${y}a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`;

/** @type {Record<string, Glyph | undefined>} The signs as paths, for sizes at which a letter is not legible. */
export const GLYPHS = {
  make: ring,
  wait: ring,
  bad: (x, y, r) => `M${x - r} ${y - r}l${2 * r} ${2 * r}M${x + r} ${y - r}l${-2 * r} ${2 * r}`,
  gone: (x, y, r) => `M${x - r} ${y}h${2 * r}`,
  done: (x, y, r) => `M${x - r} ${y}l${0.8 * r} ${0.8 * r}l${1.2 * r} ${-1.6 * r}`,
};

/** @type {(tone: string) => string} */
export const statusStyle = (tone) =>
  ['mute', 'ok', 'done'].includes(tone) ? 'small mute' : `small strong tone-${tone}`;
