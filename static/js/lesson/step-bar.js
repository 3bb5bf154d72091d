// @ts-check
// The bar of a lab's steps follows the ARIA toolbar pattern: Tab stops at the current step, and the arrow keys reach the others.

const bar = document.getElementById('step-bar');

bar?.addEventListener('keydown', (event) => {
  const steps = /** @type {HTMLElement[]} */ ([...bar.querySelectorAll('.steps > :enabled')]);
  const index = steps.indexOf(/** @type {HTMLElement} */ (event.target));
  const wanted = { ArrowLeft: index - 1, ArrowRight: index + 1, Home: 0, End: steps.length - 1 }[event.key];
  if (index < 0 || wanted === undefined) return;
  steps[wanted]?.focus();
  event.preventDefault();
  event.stopPropagation();
});
