// @ts-check
// Vim's `:set`, and the lines of ~/.vimrc. Pure.

/** @typedef {Record<string, boolean | number>} Options */

/** @type {[string, string, boolean | number][]} name, abbreviation and default. The indentation is Vim's for YAML. */
const OPTIONS = [
  ['autoindent', 'ai', true],
  ['cursorline', 'cul', true],
  ['expandtab', 'et', true],
  ['hlsearch', 'hls', true],
  ['ignorecase', 'ic', false],
  ['list', 'list', false],
  ['number', 'nu', true],
  ['paste', 'paste', false],
  ['relativenumber', 'rnu', false],
  ['shiftwidth', 'sw', 2],
  ['smartcase', 'scs', false],
  ['softtabstop', 'sts', 0],
  ['tabstop', 'ts', 2],
  ['wrap', 'wrap', true],
];
/** Settings that ask for what the editor does anyway. */
const ALWAYS =
  /^(nocompatible|nocp|smartindent|si|smarttab|sta|incsearch|is|showmatch|sm|showcmd|sc|showmode|smd|noswapfile|nobackup|mouse=a|(backspace|bs)=(2|indent,eol,start)|(encoding|enc)=utf-?8)$/;
const ALWAYS_ON = /^(syn(tax)? (on|enable)|filetype( plugin| indent)* on)$/;
const NUMBER_MAX = 32;

/** @type {Options} */
export const DEFAULTS = Object.fromEntries(OPTIONS.map(([name, , value]) => [name, value]));

/** @param {string} word */
const nameOf = (word) => OPTIONS.find((row) => row.includes(word))?.[0];

/**
 * Apply the arguments of `:set`. `shown` has the values that were asked for and the errors.
 * @param {Options} before
 * @param {string} text
 */
export function set(before, text) {
  const options = { ...before };
  const [shown, unknown] = /** @type {string[][]} */ ([[], []]);
  for (const word of text.replace(/".*/, '').match(/\S+/g) ?? []) {
    const [, prefix, given, suffix] = /^(no|inv|)([a-z]*)(.*)$/.exec(word) ?? [];
    const name = nameOf(given);
    const isNumber = name && typeof options[name] === 'number';
    const number = /^[=:]-?\d+$/.test(suffix) ? Number(suffix.slice(1)) : NaN;
    if (ALWAYS.test(word)) continue;
    if (!name) unknown.push(word);
    else if (isNumber && ['', '?'].includes(suffix)) shown.push(`${name}=${options[name]}`);
    else if (suffix === '?') shown.push(options[name] ? name : `no${name}`);
    else if (isNumber && number >= minimumOf(name) && number <= NUMBER_MAX) options[name] = number;
    else if (isNumber || !['', '!'].includes(suffix)) shown.push(`E474: Invalid argument: ${word}`);
    else options[name] = prefix === 'inv' || suffix ? !options[name] : !prefix;
  }
  return { options, shown, unknown };
}

/** @param {string} name */
const minimumOf = (name) => ({ tabstop: 1, softtabstop: -1 })[name] ?? 0;

/** @param {Options} options */
export const shiftWidth = (options) => Number(options.shiftwidth || options.tabstop);

/**
 * What Tab inserts in a column. As in Vim, `paste` turns `expandtab` off.
 * @param {Options} options
 * @param {number} column
 */
export function tabAt(options, column) {
  const width = options.softtabstop === -1 ? shiftWidth(options) : Number(options.softtabstop || options.tabstop);
  return options.expandtab && !options.paste ? ' '.repeat(width - (column % width)) : '\t';
}

/**
 * The commands among the lines of ~/.vimrc that apply to a file.
 * @param {string[]} lines
 * @param {string} path
 */
export function commandsFor(lines, path) {
  const extension = path.split('.').at(-1);
  const types = ['*', `*.${extension}`, extension === 'yml' ? 'yaml' : extension];
  return lines.flatMap((line) => {
    const command = line.replace(/^[\s:]+/, '').trimEnd();
    const [, patterns, action] =
      /^au(?:tocmd)?!? +(?:FileType|BufRead|BufNew|BufEnter)\S* +(\S+) +(.*)/i.exec(command) ?? [];
    if (patterns) return patterns.split(',').some((each) => types.includes(each)) ? [action] : [];
    if (!command || command.startsWith('"') || ALWAYS_ON.test(command.replace(/\s+".*/, ''))) return [];
    return command.startsWith('se') ? command.split(/\s*\|\s*/) : [command];
  });
}
