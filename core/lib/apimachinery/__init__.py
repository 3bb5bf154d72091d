"""Pure functions that an API server applies to objects: decoding, defaulting, patching and validation.

The package corresponds to apimachinery and `pkg/apis` in Kubernetes. It takes plain objects and the published schema,
and returns objects or errors. Helpers that every component needs are in `core.lib.kube`. A request body passes through
these steps:

1. `decode`: bytes → JSON value, within size and nesting limits
2. `conversion`: another view of an object → its stored form
3. `schema`: JSON value → object with correct types, and no unknown fields or nulls
4. `patches`: object and patch → new object
5. `defaults`: fills in omitted fields
6. `validation`: reports each violated rule as a cause of an Invalid error (`causes`, `core.lib.kube.errors`)
7. `warnings`: reports what is valid but deprecated or probably a mistake

`cel` and `re2` evaluate users' expressions and patterns, within the limit of `steps`.

Start with: `decode.py`.
"""
