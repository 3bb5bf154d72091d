// A row of a panel that plays on the diagram: its sentence, and its acts one after the other (`data-play`, made by
// core/web/dashboard/inspect/widgets/animation.py). How long each is to be seen, and where its dots are then. Pure.

export const FLIGHT = 620; // milliseconds that dots are under way
const LETTER = 42; // milliseconds it takes to read one
const REST = 700; // after the last act

/** {say, acts: [{say, light, flights}]}; a flight is dots that fly together, each {kind, from, to, words}. */
export function parse(text) {
  const [say, acts] = JSON.parse(text);
  return { say, acts: acts.map(([how, light, flights]) => ({ say: how, light, flights: flights.map((dots) => dots.map(dotOf)) })) };
}

const dotOf = ([kind, from, to, word]) => ({ kind, from, to, words: word ? [word] : [] });

/** How long an act is seen: until its dots have arrived, and what is said of it can be read. */
const lengthOf = ({ say, flights }) => Math.max(flights.length * FLIGHT, say.length * LETTER);

/** What is seen of a stop after `ms`: {act, dots, isOver}; its last act stays. */
export function seen({ say, acts }, ms) {
  let begun = 0;
  let i = 0;
  for (; i < acts.length - 1 && begun + lengthOf(acts[i]) <= ms; i += 1) begun += lengthOf(acts[i]);
  const act = acts[i] ?? null;
  const end = Math.max(act ? begun + lengthOf(act) : 0, say.length * LETTER) + REST;
  return { act, dots: act ? flying(act.flights, ms - begun) : [], isOver: i >= acts.length - 1 && ms >= end };
}

/** Each flight begins when the one before has arrived, whose dots then fade. */
const flying = (flights, ms) => flights.flatMap((dots, i) => {
  const progress = ms / FLIGHT - i;
  return progress < 0 ? [] : dots.filter(({ kind }) => progress < FADED || kind === STAYS).map((dot) => ({ ...dot, progress: dot.kind === STAYS ? Math.min(1, progress) : progress }));
});

const FADED = 1.3; // of the way
const STAYS = 'packet'; // until it moves on

/** The same without movement: all dots of a stop where they arrive, and all that is said of it. */
export function still({ acts }) {
  return {
    light: [...new Set(acts.flatMap(({ light }) => light))], say: acts.map(({ say }) => say).filter(Boolean).join('; '),
    dots: acts.flatMap(({ flights }) => flights.flat()).map((dot) => ({ ...dot, progress: 1 })),
  };
}
