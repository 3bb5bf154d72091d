// Plays recordings of the feed from stdin, [{snapshot, batches: [{ms, batch}]}], and prints what came of each: {picture, logs, broken, behind}.
import { readFileSync } from 'node:fs';
import { broken, play } from './playing.mjs';

function outcome(recording) {
  const played = play(recording);
  const { members, leader, quorum, verdict, faults, revision } = played.states.at(-1);
  const picture = { members: members.map(({ name, role, state, term }) => ({ name, role, state, term })), leader, quorum, say: verdict.say, faults: faults.length, revision };
  const logs = members.map(({ commit, last_index: last }) => [commit, last]);
  return { picture, logs, broken: broken(recording, played), behind: played.behind };
}

process.stdout.write(JSON.stringify(JSON.parse(readFileSync(0, 'utf8')).map(outcome)));
