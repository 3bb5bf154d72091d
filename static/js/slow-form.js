// @ts-check
// Shows that the server is working on a slow form, and keeps a second click from starting over.
const form = document.querySelector('form[data-slow]');

/** @param {boolean} isBusy */
function showBusy(isBusy) {
  form?.querySelector('[role="status"]')?.toggleAttribute('hidden', !isBusy);
  form?.querySelector('button')?.toggleAttribute('disabled', isBusy);
}

form?.addEventListener('submit', () => showBusy(true));
form?.addEventListener('change', () => showBusy(false));
addEventListener('pageshow', () => showBusy(false));
