// @ts-check
// A recording stores some parts of the diagram at some times (core/web/dashboard/recording/parts.py).
import { html } from '../../../dom.js';
import { timeText } from '../../../history/markup.js';
import { tr } from '../../../language.js';
import { recording } from '../../content.js';

/** @param {string} text */
const note = (text) => html('p', { class: 'part-note' }, text).outerHTML;

/** @type {(part: string, at: string | null, query: string[][]) => Promise<string>} */
export async function loadPart(part, at) {
  const stored = recording.parts.findLast((each) => each.at <= Number(at)) ?? recording.parts[0];
  if (!stored.html[part]) return note(tr('The recording has no explanation for this item at this time.'));
  return note(tr('This explanation is from {time}.', { time: timeText(stored.at) })) + stored.html[part];
}
