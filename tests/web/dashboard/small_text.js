// Each visible text that is drawn smaller than `least` pixels, after any zoom and any scaling of its SVG.
(least) => {
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const found = new Set();
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    const element = node.parentElement;
    if (!node.data.trim() || element.closest('.visually-hidden, title, option')) continue;
    if (!element.checkVisibility({ visibilityProperty: true, opacityProperty: true })) continue;
    const text = element.closest('text');
    const scale = text ? text.getBoundingClientRect().width / text.getBBox().width : element.currentCSSZoom;
    const size = parseFloat(getComputedStyle(element).fontSize) * scale;
    if (size < least - 0.1) found.add(`"${node.data.trim().slice(0, 30)}" in #${element.closest('[id]')?.id} has ${size.toFixed(1)} px`);
  }
  return [...found];
}
