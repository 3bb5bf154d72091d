// @ts-check
// Which EndpointSlices give a Service its endpoints. Pure.
/** @import {State} from '../layout/types.js' */
import { namespaceOf } from './subjects.js';

/**
 * Returns each slice that a Service uses, with the key of that Service. kube-proxy ignores a slice that offers none of
 * the ports that the Service needs. core/lib/kube/services.py computes both lists.
 *
 * @param {State} state
 */
export function usedSlices({ tables }) {
  return [...(tables['endpointslices.discovery.k8s.io'] ?? [])].flatMap(([key, slice]) => {
    const namespace = namespaceOf(key);
    const service = `${namespace}/${slice.service}`;
    /** @type {string[]} */
    const needs = tables.services?.get(service)?.needs ?? [];
    const isUsed = !needs.length || needs.some((port) => slice.offers.includes(port));
    return isUsed ? [{ namespace, service, slice }] : [];
  });
}
