// @ts-check
// The commands that you entered in each step of a lab. Pure.

/** @typedef {Record<string, string[]>} Entered The newest commands, by the place of the step. */

const COMMANDS_MAX = 15; // of one step

/**
 * Returns `entered` with one more line. A continuation line belongs to the newest command.
 * @param {Entered} entered
 * @param {string} place
 * @param {string} text
 * @param {boolean} isContinuation
 * @returns {Entered}
 */
export function withCommand(entered, place, text, isContinuation) {
  const commands = entered[place] ?? [];
  if (isContinuation) {
    if (!commands.length) return entered;
    return { ...entered, [place]: [...commands.slice(0, -1), `${commands.at(-1)}\n${text}`] };
  }
  const command = text.trim();
  if (!command) return entered;
  const others = commands.filter((each) => each !== command);
  return { ...entered, [place]: [...others, command].slice(-COMMANDS_MAX) };
}
