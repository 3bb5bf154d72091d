// @ts-check
// How every view marks a status. Each tone has its own sign, so color is never the only one. cards.css has the colors.

/** @type {Record<string, string>} */
export const SIGNS = { make: '○', wait: '○', bad: '✕' };

/** @type {(text: string, tone: string) => string} */
export const withSign = (text, tone) => `${SIGNS[tone] ?? ''} ${text}`.trim();

/** @type {(tone: string) => string} */
export const statusStyle = (tone) =>
  ['mute', 'ok', 'done'].includes(tone) ? 'small mute' : `small strong tone-${tone}`;
