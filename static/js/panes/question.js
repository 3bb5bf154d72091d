// @ts-check
// Measures whether a step's question fits into the lesson pane.

const FOOTER_HEIGHT = 76; // pixels: one row of buttons, and *Read on*

/**
 * Returns whether the lesson, scrolled to its top, shows an edge of its question above the buttons. Without a question, it is true.
 * @param {HTMLElement} lesson
 * @param {'top' | 'bottom'} edge
 */
export function showsQuestion(lesson, edge) {
  const question = lesson.querySelector('article:not(.drill) > .question:not(.program)');
  if (!question) return true;
  const pane = lesson.getBoundingClientRect();
  const zoom = pane.height / lesson.offsetHeight;
  const position = question.getBoundingClientRect()[edge] + lesson.scrollTop * zoom;
  return position <= pane.bottom - FOOTER_HEIGHT * zoom;
}
