// Reads the feed's tables from stdin, and prints the note on the first Service's card and the Pods that it highlights.
import { readFileSync } from 'node:fs';
import { serviceCards } from '../../../../static/js/layout/service-cards.js';
import { related } from '../../../../static/js/model/relations.js';
import { fromSnapshot } from '../../../../static/js/model/state.js';
import { snapshot } from '../js/pictures.mjs';

const first = snapshot();
Object.assign(first.objects, JSON.parse(readFileSync(0, 'utf8')));
const state = fromSnapshot(first, 0);
const [{ note, subject }] = serviceCards(state, {});
process.stdout.write(JSON.stringify([note, [...related(state, subject)].filter((each) => each.startsWith('pod/'))]));
