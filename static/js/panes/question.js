// @ts-check
// Measures whether a step's question fits into the lesson pane.

const FOOTER_HEIGHT = 76; // pixels: one row of buttons, and *Read on*

/**
 * Returns whether the lesson, scrolled to its top, shows all of its question above the buttons. A step without one always fits.
 * @param {HTMLElement} lesson
 */
export function showsWholeQuestion(lesson) {
  const question = lesson.querySelector('article:not(.drill) > .question:not(.program)');
  if (!question) return true;
  const pane = lesson.getBoundingClientRect();
  const zoom = pane.height / lesson.offsetHeight;
  const bottom = question.getBoundingClientRect().bottom + lesson.scrollTop * zoom;
  return bottom <= pane.bottom - FOOTER_HEIGHT * zoom;
}
