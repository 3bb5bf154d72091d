// @ts-check
// The content of a recording, which loader.js has unpacked. core/web/dashboard/recording/page.py writes it.

/**
 * @typedef {{question: string, reasons: {verdict: string, text: string}[]}} Answer
 * @typedef {import('../incidents/report.js').Health} Health
 * @typedef {import('../application/types.js').Document} Document
 * @typedef {{application: Document, traffic: Document, details: Record<string, import('../application/types.js').Row[]>}} Documents
 * @typedef {{at: number, caption: import('../outlook.js').Outlook, health: Health, answers: Record<string, Answer>, documents: Documents}} Explanation
 */

/** @type {{snapshot: any, batches: any[], timeline: any, history: import('../history/types.js').History, explanations: Explanation[], parts: {at: number, html: Record<string, string>}[], traces: Record<string, import('../reconciliations/types.js').Reconciliation[]>}} */
export const recording = Reflect.get(globalThis, 'recording');

/** @param {number} seconds on the cluster's clock */
export const explanationAt = (seconds) =>
  recording.explanations.findLast(({ at }) => at <= seconds) ?? recording.explanations[0];
