// @ts-check
// Shows that the server is working on a slow form, and keeps a second click from starting over.
// htmx can add the form later.

/** @type {(form: Element | null, isBusy: boolean) => void} */
function showBusy(form, isBusy) {
  form?.querySelector('[role="status"]')?.toggleAttribute('hidden', !isBusy);
  form?.querySelector('button')?.toggleAttribute('disabled', isBusy);
}

const formOf = (/** @type {Event} */ { target }) => /** @type {Element} */ (target).closest('form[data-slow]');

addEventListener('submit', (event) => showBusy(formOf(event), true), true);
addEventListener('change', (event) => showBusy(formOf(event), false), true);
addEventListener('pageshow', () => showBusy(document.querySelector('form[data-slow]'), false));
