"""The API server: a stateless library that every process calls in-process; HTTP is one door to it, not another path.

A request's way: authentication → authorization → decode → mutating admission → defaulting → validation → validating
admission → etcd transaction with precondition → answer → watchers. Each stage is one module with one entry point and
leaves a line in the request's trace. Reads and watches are answered from the watch cache in `store`.

May import: `apimachinery`, `etcd`, `journal`, `kube`, `language`, `models`. Start with: `section/pipeline.py`, which
`server.py` (`ApiServer.execute`) runs.
"""
