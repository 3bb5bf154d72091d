"""What an API server does to objects: pure functions over plain objects and the published schema.

As upstream's apimachinery and `pkg/apis`, and hardly anybody but the API server needs it; the vocabulary that everybody
speaks is `core.kube`. May import: `kube`. Start with: `decode.py`. What a body goes through, in this order:

    decode      bytes → JSON value, within the limits on what a stranger may send
    conversion  a view of a stored object → the object as it is stored
    schema      JSON value → well-formed object: right types, no unknown fields, no nulls
    patches     an object and a patch → another object
    defaults    what was left out is filled in
    validation  every rule it breaks becomes a cause (`causes`) of an Invalid answer (`core.kube.errors`)
    warnings    what is valid, but deprecated or probably a mistake
"""
