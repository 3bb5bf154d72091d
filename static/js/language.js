// What the page says, in its reader's language: core/lib/language for scripts. A page that is not English has loaded its
// catalogue (static/locale, written by `make messages`) before any module, so a table may be translated where it is made.

const ENGLISH = { code: 'en', form: (count) => Number(count !== 1), messages: {} };
const { code, form, messages } = globalThis.catalogue ?? ENGLISH;
const known = new Map(Object.entries(messages));

export const language = code;

const filled = (message, values) => (values ? message.replace(/\{(\w+)\}/g, (_, place) => values[place]) : message);

/** A whole sentence with named places, translated and filled in. */
export const tr = (message, values) => filled(known.get(message) ?? message, values);

/** A message that means several things in English. */
export const trc = (context, message, values) => filled(known.get(`${context}\u0004${message}`) ?? message, values);

/** The form that the language has for `count`, which is the value `{count}`, too. */
export const trn = (one, many, count, values) => filled(known.get(one)?.[form(count)] ?? (count === 1 ? one : many), { count, ...values });

const POINT = trc('between a number and its tenths', '.');

/** A number as the language writes it, with so many digits after the point if that is said: "1,5". */
export const decimal = (number, digits) => (digits === undefined ? String(number) : number.toFixed(digits)).replace('.', POINT);
