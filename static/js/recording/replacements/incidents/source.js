// @ts-check
// A recording has the report of each turning point.
import { ReportSource as ServerSource } from '../../../incidents/source.js';
import { explanationAt } from '../../content.js';

export class ReportSource extends ServerSource {
  /** @param {string | null} at */
  tick(at) {
    this.show(explanationAt(Number(at)).health, at);
  }
}
