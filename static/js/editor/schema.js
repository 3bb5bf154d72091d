// What the API server's schema says of a place in a manifest. Pure. A schema is `{root, types}`; see core/terminal/kubectl/schema.py.
import { tr } from '../language.js';

/** The fields that may stand below `path`; null when the schema does not tell. */
export function fieldsAt({ root, types }, path) {
  let fields = types[root];
  for (const step of path) {
    const { r: type } = fields?.[step] ?? {};
    if (!type) return null;
    fields = types[type];
  }
  return fields ?? null;
}

const LISTS = { array: '\n%- ', object: '\n%' };

/** Completions of a field's name: required ones first; those that stand there already are left out. */
export function completions(schema, { path, siblings }) {
  const there = new Set(siblings);
  return Object.entries(fieldsAt(schema, path) ?? {})
    .filter(([name]) => !there.has(name) && !(path.length === 0 && name === 'status'))
    .map(([name, field]) => ({
      label: name,
      detail: field.q ? tr('{type}, required', { type: field.t }) : field.t,
      info: field.d,
      boost: field.q ? 2 : 0,
      tail: LISTS[field.t] ?? ' ',
    }));
}

const VALUES = { boolean: ['true', 'false'] };

/** What may stand behind a field's name. */
export function values(schema, { path, key }) {
  const field = fieldsAt(schema, path)?.[key];
  return field ? (field.e ?? VALUES[field.t] ?? []).map(String) : [];
}

/** What is said of the field `key`: its type, and prose. */
export function told(schema, { path, key }) {
  const field = fieldsAt(schema, path)?.[key];
  return field ? { type: field.q ? tr('{type}, required', { type: field.t }) : field.t, prose: field.d } : null;
}
