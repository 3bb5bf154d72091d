// @ts-check
// Plays the frames of a scene, in a few seconds however long a live audience would wait.
/** @import {Frame} from './types.js' */
import { play, showFrame } from './screen.js';

const [TICK, LEAD, FRAMES_MAX, MESSAGES_MAX] = [100, 700, 5000, 3000]; // milliseconds

/**
 * Yields the milliseconds to wait before each further step.
 * @param {Frame[]} frames The first has a snapshot.
 */
export function* motion(frames) {
  const seconds = frames[frames.length - 1].wall - frames[0].wall;
  const haste = Math.max(1, (1000 * seconds) / FRAMES_MAX);
  showFrame({ ...frames[0], diagram: frames.find(({ diagram }) => diagram)?.diagram ?? null });
  yield LEAD;
  for (const [index, frame] of frames.slice(1).entries()) {
    const next = frames.at(index + 2);
    showFrame(frame, frame.speed * haste, (next?.batch ?? next?.snapshot)?.now);
    for (let left = (1000 * ((next ?? frame).wall - frame.wall)) / haste; left > 0; left -= TICK) {
      yield Math.min(left, TICK);
      play.tick();
    }
  }
  for (let left = MESSAGES_MAX; left > 0 && play.director.isBusy; left -= TICK) yield TICK;
}
