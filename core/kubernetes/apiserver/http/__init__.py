"""Serves the Kubernetes API over HTTPS, as an ASGI application outside Django's middleware.

A cluster's API is at `https://HOST:6443/clusters/NAME/`. `application.py` handles ASGI, and `router.py` identifies the
cluster, the user and the route. `resources.py` builds a `Request` for `core.kubernetes.apiserver.server`, `watching.py`
streams watches, and `endpoints.py` serves discovery, OpenAPI and health checks. `serve.py` runs the application under
uvicorn.

Start with: `router.py`.
"""
