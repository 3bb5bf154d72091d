// @ts-check
// Decides which stages of a failure are new. core/web/dashboard/failure_stages.py words them. Pure.
import { tr } from '../language.js';

/** @typedef {{subject: string, text: string, end?: string, is_summary?: boolean}} Stage */

export class AnnouncedStages {
  /** @type {Stage[]} A stage stays here until its subject has recovered, so that a state that comes and goes is not repeated. */
  announced = [];
  awaitsRecovery = false;

  /**
   * Returns the messages to announce.
   * @param {Stage[]} stages the current ones
   * @param {string[]} failing the subjects that have a problem
   */
  update(stages, failing) {
    const subjects = new Set([...failing, ...stages.map(({ subject }) => subject)]);
    const ended = this.announced.filter(({ subject }) => !subjects.has(subject));
    this.announced = this.announced.filter(({ subject }) => subjects.has(subject));
    const messages = [...new Set(ended.flatMap(({ end }) => end ?? []))];
    for (const stage of stages) {
      if (this.isKnown(stage)) continue;
      this.announced.push(stage);
      messages.push(stage.text);
    }
    this.awaitsRecovery ||= stages.length > 0;
    if (this.awaitsRecovery && !subjects.size) {
      this.awaitsRecovery = false;
      messages.push(tr('No problems remain.'));
    }
    return messages;
  }

  /** @param {Stage} stage */
  isKnown({ subject, text, is_summary: isSummary }) {
    return this.announced.some((each) => each.text === text || (isSummary && each.subject === subject));
  }
}
