"""Processes a batch of API requests in one transaction.

`pipeline.py` runs the stages of one request, `batch.py` stages the writes, `decisions.py` turns etcd's outcomes into
responses, and `trace.py` records the result of each stage.

Upstream: `pkg/endpoints/filters` and `pkg/endpoints/handlers` in `k8s.io/apiserver`. There, each request has a goroutine
that blocks on webhooks and on etcd. Here, requests share a transaction that must not block. So a request that needs a
webhook is rolled back and runs again with the result (`deferred.py`), and the caller polls a slow write
(`in_flight.py`).

Start with: `pipeline.py`.
"""
