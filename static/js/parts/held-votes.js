// @ts-check
// The election messages that wait for delivery while Raft messages are held.
import { MESSAGES } from '../events.gen.js';
import { tr } from '../language.js';

/** @typedef {{type: string, from: string, to: string, reject: boolean}} Message */

/** @type {Record<string, string[]>} The label of each type, and that of its rejection. */
const LABELS = {
  [MESSAGES.PRE_VOTE]: [tr('pre-vote request')],
  [MESSAGES.PRE_VOTE_RESP]: [tr('pre-vote: yes'), tr('pre-vote: no')],
  [MESSAGES.VOTE]: [tr('vote request')],
  [MESSAGES.VOTE_RESP]: [tr('vote: yes'), tr('vote: no')],
};

/**
 * Returns the held vote requests and responses, each with a label and a sign.
 * @param {{held?: boolean, in_flight?: Message[]}} status
 */
export function heldVotes({ held, in_flight: messages = [] }) {
  const votes = held ? messages.filter(({ type }) => type in LABELS) : [];
  return votes.map((vote) => {
    const labels = LABELS[vote.type];
    const signs = labels.length > 1 ? ['✓', '✕'] : ['?'];
    const index = Number(vote.reject);
    return { ...vote, label: `${vote.from} → ${vote.to} ${labels[index]}`, sign: signs[index] };
  });
}
