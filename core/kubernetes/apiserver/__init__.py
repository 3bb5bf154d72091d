"""The Kubernetes API server, as a stateless library that each process calls directly or through HTTP.

`ApiServer.execute` in `server.py` takes requests and returns their responses. A write passes through authentication,
authorization, decoding, mutating admission, defaulting, validation, validating admission, and an etcd transaction with a
precondition. Watchers are then notified. Each stage is one module, and adds a line to the request's trace. Reads and
watches are served from the watch cache in `store`.

Upstream: `cmd/kube-apiserver` and `k8s.io/apiserver`. `http` and `verbs` correspond to `pkg/endpoints`, `store` to
`pkg/storage/cacher`, `strategies` to Kubernetes' `pkg/registry`, and `admission` to `plugin/pkg/admission`. Here,
simulated components call the server without HTTP, objects are dicts in the wire format and are stored as JSON, and a
cluster's writes run in batches under one lock instead of concurrently.

Start with: `processing/pipeline.py`.
"""
