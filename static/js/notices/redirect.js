// @ts-check
// Stops a page's polls after a redirect. Each further redirect would restart the navigation, so a page that loads more
// slowly than the poll repeats would never arrive.
import { on } from '../dom.js';

let isLeaving = false;

on('htmx:after:request', ({ ctx }) => (isLeaving ||= Boolean(ctx.hx?.redirect)));
document.addEventListener('every', (event) => isLeaving && event.stopPropagation(), true);
window.addEventListener('pageshow', () => (isLeaving = false)); // Back can restore the page
