// @ts-check
// A recording stores the traces of some writes (core/web/dashboard/recording/reconciliations.py).
/** @import {Query, Reconciliation} from '../../../reconciliations/types.js' */
import { tr } from '../../../language.js';
import { recording } from '../../content.js';

/** @type {(query: Query) => Promise<Reconciliation | { error: string }>} */
export async function loadReconciliation({ follow, index = 0 }) {
  const trace = recording.traces[String(follow)];
  return (
    trace?.[Math.min(index, trace.length - 1)] ?? {
      error: tr('The recording does not include what this write caused.'),
    }
  );
}
