// Completion and explanations while a manifest is written, from the schema that the API server publishes.
import { hoverTooltip } from '../../vendor/codemirror.js';
import { html } from '../dom.js';
import { placeAt } from './place.js';
import { completions, told, values } from './schema.js';

const WORD = /[\w./-]*$/;

/** `base`: where the schemas are. Each is asked for once. */
export function helpFrom(base) {
  const known = new Map();
  const ask = (path) => {
    if (!known.has(path)) known.set(path, fetch(`${base}${path}`).then((answer) => (answer.ok ? answer.json() : null)).catch(() => null));
    return known.get(path);
  };
  const schemaOf = ({ version, kind }) => (version && kind ? ask(`${version}/${kind}`) : null);

  /** `kind` and `apiVersion` belong together: whoever chooses one gets the other, if it is not there yet. */
  async function kinds(place) {
    const all = await ask('');
    if (place.key === 'apiVersion') return [...new Set((all ?? []).map(([version]) => version))].map((label) => ({ label }));
    const missing = place.siblings.includes('apiVersion') ? null : 'apiVersion';
    return (all ?? []).map(([version, kind]) => ({ label: kind, detail: version, apply: missing ? `${kind}\napiVersion: ${version}` : kind }));
  }

  async function complete(context) {
    const { doc } = context.state;
    const word = context.matchBefore(WORD) ?? { from: context.pos, text: '' };
    if (!word.text && !context.explicit) return null;
    const place = placeAt(doc.toString(), context.pos);
    const isTop = place.path.length === 0;
    if (isTop && place.isValue && ['kind', 'apiVersion'].includes(place.key)) return { from: word.from, options: await kinds(place) };
    const schema = await schemaOf(place);
    if (!schema) return isTop && !place.isValue ? { from: word.from, options: [{ label: 'kind', apply: 'kind: ' }, { label: 'apiVersion', apply: 'apiVersion: ' }] } : null;
    if (place.isValue) return { from: word.from, options: values(schema, place).map((label) => ({ label })) };
    const indent = ' '.repeat(word.from - doc.lineAt(word.from).from + 2);
    const options = completions(schema, place).map(({ tail, ...option }) => ({ ...option, apply: `${option.label}:${tail.replace('%', indent)}` }));
    return { from: word.from, options, validFor: /^\w*$/ };
  }

  const explain = hoverTooltip(async (view, pos) => {
    const place = placeAt(view.state.doc.toString(), pos);
    const schema = place.isValue ? null : await schemaOf(place);
    const found = schema && told(schema, place);
    if (!found?.prose) return null;
    return { pos, create: () => ({ dom: explained(place.key, found) }) };
  });
  return { complete, explain };
}

function explained(name, { type, prose }) {
  const text = html('p', { lang: 'en' }, prose ?? ''); // Kubernetes' own words
  return html('div', { class: 'explained' }, html('b', {}, `${name} `), html('span', { class: 'mute' }, type), text);
}
