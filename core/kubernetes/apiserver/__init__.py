"""The Kubernetes API server, as a stateless library that each process calls directly or through HTTP.

`ApiServer.execute` in `server.py` takes a `Request` and returns a response. A write passes through authentication,
authorization, decoding, mutating admission, defaulting, validation, validating admission, and an etcd transaction with
a precondition. Watchers are then notified. Each stage is one module, and adds a line to the request's trace. Reads and
watches are served from the watch cache in `store`.

Start with: `processing/pipeline.py`.
"""
