// The diagram's level of detail. `body[data-level]` holds it, and the document gets the event `levelchange`.

export const MATRICES = ['connections', 'permissions'];
export const LEVELS = ['overview', 'components', 'internals', 'objects', 'traffic', 'application', ...MATRICES];

const OWN_VIEWS = {
  objects: { root: 'object-view', svg: 'object-graph' },
  traffic: { root: 'traffic-map', svg: 'traffic-graph' },
  application: { root: 'application', svg: 'application-graph' },
};

export const level = () => document.body.dataset.level ?? 'internals';

export const isMatrix = () => MATRICES.includes(level());

/** The ids of the current level's elements, if it does not draw in `#picture`. */
export const ownView = () => (isMatrix() ? { root: 'matrix' } : OWN_VIEWS[level()]);

/** Show another level. An unknown name changes nothing. */
export function setLevel(name) {
  if (!LEVELS.includes(name) || name === document.body.dataset.level) return;
  document.body.dataset.level = name;
  document.dispatchEvent(new Event('levelchange'));
}

/**
 * The level at which a page opens. `query` is its URLSearchParams. A link with `zoom` or `hide` but no level, and a lab or demo that
 * names none (`isScripted`), were made for Internals. Pure.
 */
export function initialLevel(query, remembered, isScripted) {
  if (LEVELS.includes(query.get('level'))) return query.get('level');
  if (query.has('parts') && !isScripted) return 'components';
  if (isScripted || query.has('zoom') || query.has('hide')) return 'internals';
  return LEVELS.includes(remembered) ? remembered : 'components';
}
