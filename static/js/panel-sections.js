// @ts-check
// Shows one section of a panel: the place of a concept that Find has matched (core/web/dashboard/concepts).

/**
 * Unfolds the section with this name, scrolls to it and gives it the focus. A panel without it stays as it is.
 * @type {(panel: HTMLElement, name: string) => void}
 */
export function showSection(panel, name) {
  const heading = /** @type {HTMLElement | null} */ (panel.querySelector(`[data-section="${CSS.escape(name)}"]`));
  if (!heading) return;
  const details = heading.closest('details');
  if (details) details.open = true;
  heading.focus({ preventScroll: true });
  heading.scrollIntoView({ block: 'start' });
}
