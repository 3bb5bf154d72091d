// @ts-check
// The caption of a recording: the stored line about the most urgent problem, or else the last action.
import { timeText } from '../../history/markup.js';
import { tr } from '../../language.js';
import { OutlookLine as ServerLine } from '../../outlook.js';
import { explanationAt, recording } from '../content.js';

export { hidesOutlook } from '../../outlook.js';

const INTRODUCTION = tr('This is a recording of a simulated Kubernetes cluster. Press Space to play or pause it.');

export class OutlookLine extends ServerLine {
  /** @type {(state: any, now: number, at?: string | null) => void} */
  tick(state, now, at) {
    const { caption } = explanationAt(Number(at));
    const marker = recording.history.markers.findLast(
      (each) => each.at > recording.history.start && each.at <= Number(at),
    );
    this.outlook = caption.subject
      ? caption
      : { detail: marker ? `${timeText(marker.at)} ${marker.text}` : INTRODUCTION };
    this.draw(now);
  }
}
