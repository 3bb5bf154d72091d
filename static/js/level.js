// The diagram's level of detail. `body[data-level]` holds it, and the document gets the event `levelchange`.

export const MATRICES = ['connections', 'permissions'];
export const LEVELS = ['overview', 'components', 'internals', 'application', 'traffic', ...MATRICES];

/** Links, labs and demos can still name the level `objects`. */
export const canonicalLevel = (name) => (name === 'objects' ? 'application' : name);

export const CLUSTER_SUBJECT = /^(etcd|member|apiserver|controllers?|scheduler|node|component)\//;

/** The level that shows a step's highlights. At `objects`, they can include nodes and components. Pure. */
export const levelFor = (name, highlight) => (name === 'objects' && highlight.some((subject) => CLUSTER_SUBJECT.test(subject)) ? 'components' : name);

export const level = () => document.body.dataset.level ?? 'internals';

export const isMatrix = () => MATRICES.includes(level());

/** `traffic` is the Application view zoomed out. */
export const isApplication = (name = level()) => ['application', 'traffic'].includes(canonicalLevel(name));

/** The names in a step's `omit` that apply at a level. *Show the cluster* leads from another view to `components`. Pure. */
export function omittedAt(name, { omit = '', stepLevel = '' }) {
  const isOtherView = isApplication(stepLevel) || MATRICES.includes(stepLevel);
  const applies = !stepLevel || name === (isOtherView ? 'components' : stepLevel);
  return applies ? omit.split(' ').filter(Boolean) : [];
}

/** The ids of the current level's elements, if it does not draw in `#picture`. */
export const ownView = () => (isMatrix() ? { root: 'matrix' } : isApplication() ? { root: 'application', svg: 'application-graph' } : undefined);

/** Show another level. An unknown name changes nothing. */
export function setLevel(given) {
  const name = canonicalLevel(given);
  if (!LEVELS.includes(name) || name === document.body.dataset.level) return;
  document.body.dataset.level = name;
  document.dispatchEvent(new Event('levelchange'));
}

/**
 * The level at which a page opens. `query` is its URLSearchParams. A link with `zoom` or `hide` but no level, and a lab or demo that
 * names none (`isScripted`), were made for Internals. Pure.
 */
export function initialLevel(query, remembered, isScripted) {
  const [linked, last] = [query.get('level'), remembered].map(canonicalLevel);
  if (LEVELS.includes(linked)) return linked;
  if (query.has('parts') && !isScripted) return 'components';
  if (isScripted || query.has('zoom') || query.has('hide')) return 'internals';
  return LEVELS.includes(last) ? last : 'components';
}
