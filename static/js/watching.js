// @ts-check
// Sends the diagram's level with a student's consent to projecting, so that the room sees the same view as the student.
import { on } from './dom.js';
import { level } from './level.js';

on('htmx:config:request', ({ ctx }) => {
  if (ctx.sourceElement.closest('.consent')) ctx.request.body.set('level', level());
});
