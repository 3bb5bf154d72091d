// @ts-check
// What the current lab step asks of the editor.

export const stepFields = () =>
  /** @type {HTMLElement | null} */ (document.querySelector('#lab article'))?.dataset ?? {};
export const usesNano = () => stepFields().editor === 'nano';
