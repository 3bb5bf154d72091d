// @ts-check
// Whether the user aims at the diagram, which must then keep its layout (decision 110).

const stage = () => /** @type {HTMLElement} */ (document.getElementById('stage'));

/** A touch screen keeps `:hover` on what was tapped last. */
export const isPointerOnDiagram = () => stage().matches(':hover');

/** The pointer rests on the diagram, or the keyboard's focus is in it. */
export const aimsAtDiagram = () => isPointerOnDiagram() || Boolean(stage().querySelector(':focus-visible'));

/** @param {() => void} listener Called when the pointer or the keyboard's focus has left the diagram. */
export function onLeavingDiagram(listener) {
  stage().addEventListener('mouseleave', listener);
  stage().addEventListener('focusout', ({ relatedTarget }) => {
    if (!stage().contains(/** @type {Node | null} */ (relatedTarget))) listener();
  });
}
