// Shows the definition of a marked glossary term (core/lib/glossary/markup.py) on hover, on keyboard focus and on the first tap.
// The listeners are on the window, so they also cover terms that htmx swaps in. The tooltip is a popover: the browser draws
// it in the top layer, where no pane can clip it.
const TERM = '.glossary-term';
const GAP = 6; // pixels between the tooltip and its term, or the edge of the window
const GRACE = 200; // milliseconds for the pointer to get from the term to the tooltip

const tooltip = Object.assign(document.createElement('div'), { id: 'glossary-tooltip', role: 'tooltip', popover: 'manual' });
const name = document.createElement('strong');
const definition = Object.assign(document.createElement('span'), { id: 'glossary-definition' });
tooltip.append(name, definition);

let current = null; // the term whose definition is shown
let frame = 0;
let leaving = 0;
let isFirstTap = false;

const termOf = (event) => event.target.closest?.(TERM);

function show(term) {
  clearTimeout(leaving);
  if (term === current) return;
  hide();
  current = term;
  name.textContent = term.dataset.term;
  definition.textContent = term.getAttribute('aria-description');
  term.setAttribute('aria-describedby', definition.id);
  (document.querySelector('main') ?? document.body).append(tooltip); // content outside a landmark is hard to find with a screen reader
  tooltip.showPopover();
  follow();
}

function hide() {
  clearTimeout(leaving);
  cancelAnimationFrame(frame);
  current?.removeAttribute('aria-describedby');
  current = null;
  tooltip.remove();
}

/** Keep the tooltip next to its term, which can scroll away or be replaced by an update at any time. */
function follow() {
  const [box] = current.getClientRects();
  if (!box || current.dataset.term !== name.textContent) return hide();
  const { clientWidth, clientHeight } = document.documentElement;
  const { offsetWidth: width, offsetHeight: height } = tooltip;
  const below = current.getBoundingClientRect().bottom + GAP;
  tooltip.style.left = `${Math.max(GAP, Math.min(box.left, clientWidth - width - GAP))}px`;
  tooltip.style.top = `${below + height + GAP <= clientHeight ? below : box.top - height - GAP}px`;
  frame = requestAnimationFrame(follow);
}

addEventListener('pointerover', (event) => {
  if (event.pointerType === 'touch') return;
  if (termOf(event)) show(termOf(event));
  else if (tooltip.contains(event.target)) clearTimeout(leaving);
});

addEventListener('pointerout', (event) => {
  if (event.pointerType === 'touch' || !current || current.matches(':focus-visible')) return;
  if (termOf(event) === current || tooltip.contains(event.target)) leaving = setTimeout(hide, GRACE);
});

addEventListener('focusin', (event) => termOf(event)?.matches(':focus-visible') && show(termOf(event)));
addEventListener('focusout', (event) => event.target === current && !tooltip.matches(':hover') && hide());

// A touch screen has no hover. The first tap shows the definition, and the second follows the link to the glossary.
addEventListener('pointerdown', (event) => {
  isFirstTap = event.pointerType === 'touch' && termOf(event) !== current;
  if (termOf(event) !== current && !tooltip.contains(event.target)) hide();
}, true);

addEventListener('click', (event) => {
  if (isFirstTap && termOf(event)) {
    event.preventDefault();
    show(termOf(event));
  }
  isFirstTap = false;
});

// Escape closes only the tooltip, not the panel that contains the term.
addEventListener('keydown', (event) => {
  if (event.key !== 'Escape' || !current) return;
  event.stopPropagation();
  hide();
}, true);
