// @ts-check
// Decides which role the card shows, and which batches of the feed can change it. Pure.

const LEASES = 'leases.coordination.k8s.io';
const HEARTBEAT_CHECK = 2; // seconds

/**
 * Whether a batch can change your work. Leases are renewed all the time.
 * @type {(batch: { objects?: any[][], status?: Record<string, unknown> }) => boolean}
 */
export function isRelevant({ objects = [], status = {} }) {
  return 'gaps' in status || 'manual_roles' in status || objects.some(([resource]) => resource !== LEASES);
}

/**
 * A missing heartbeat changes no object, so the node lifecycle controller's work also changes as time passes.
 * @type {(roles: string[], seconds: number) => boolean} `seconds` have passed in the cluster since the last request.
 */
export const isOutdated = (roles, seconds) => roles.includes('node') && seconds >= HEARTBEAT_CHECK;

/**
 * Returns the role to show: the one that a link, a step or a tab names, or else the one that you have just taken over,
 * or else the one that is shown. Returns '' without a role.
 * @type {(roles: string[], choice: { chosen: string, shown: string, before: string[] }) => string}
 */
export function roleToShow(roles, { chosen, shown, before }) {
  const added = before.length ? roles.filter((role) => !before.includes(role)) : [];
  return [chosen, ...added, shown, ...roles].find((role) => roles.includes(role)) ?? '';
}
