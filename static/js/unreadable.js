// @ts-check
// The notice below the diagram that names the objects which cluster-viz cannot read.
import { report } from './incidents/report.js';
import { tr } from './language.js';
import { serverErrorText } from './server-error.js';

const NAMED_MAX = 3;

/** @typedef {Record<string, Map<string, {unreadable?: string | null}>>} Tables */

/** Returns names such as `Pod default/web`, from the feed and from the report. @param {Tables} tables */
function unreadableNames(tables) {
  const names = new Set(report()?.unreadable);
  for (const table of Object.values(tables)) {
    table.forEach((row, key) => row.unreadable && names.add(`${row.unreadable} ${key}`));
  }
  return [...names];
}

/** @param {string[]} names */
function noticeOf(names) {
  if (!names.length) return report()?.hasFailed ? `${tr('Problems are not shown.')} ${serverErrorText()}` : '';
  const listed = [...names.slice(0, NAMED_MAX), ...(names.length > NAMED_MAX ? ['…'] : [])].join(', ');
  return `${listed}: ${tr('cluster-viz cannot read this object. This is a gap in the simulator, not your mistake.')}`;
}

/** @param {{tables: Tables}} state */
export function drawUnreadable({ tables }) {
  const element = document.getElementById('unreadable');
  const text = noticeOf(unreadableNames(tables));
  if (element && element.textContent !== text) element.textContent = text;
}
