"""Structural schemas: what the `openAPIV3Schema` of a CustomResourceDefinition does to objects, and what it may contain.

For objects, `nodes.py` compiles a schema, which `pruning.py`, `defaulting.py`, `values.py` and `extensions.py` apply.
`ownership.py` translates it for server-side apply. For definitions, `decoding.py` checks the types of a schema's keywords,
and `schemachecks.py` validates it with `keywords.py` and `structure.py`. `limits.py` bounds the work of a validation.
`rules.py` evaluates CEL rules on the values of `celtypes.py`, and `rulechecks.py` validates the rules of a definition.

Reference: apiextensions-apiserver `pkg/apiserver/schema`. Start with: `nodes.py`.
"""
