// @ts-check
// Keeps the components of a node in their boxes while the pointer rests on one of them (decision 110).

/**
 * Returns the node whose component is under the pointer, and the kind of its widened component, if any.
 * @type {(svg: SVGElement) => { node: string, wide: string } | undefined}
 */
export function heldPartsIn(svg) {
  const node = svg.querySelector('.node-part:hover')?.getAttribute('data-inspect')?.split('/').at(-1);
  if (!node) return undefined;
  const widened = svg.querySelector(`[data-widened][data-inspect$="/${CSS.escape(node)}"]`);
  return { node, wide: widened?.getAttribute('data-widened') ?? '' };
}

/** @type {(target: EventTarget | null) => boolean} */
const isInPart = (target) => target instanceof Element && Boolean(target.closest('.node-part'));

/** @type {(svg: SVGElement, listener: () => void) => void} */
export function onLeavingParts(svg, listener) {
  svg.addEventListener('pointerout', ({ target, relatedTarget }) => {
    if (isInPart(target) && !isInPart(relatedTarget)) listener();
  });
}
