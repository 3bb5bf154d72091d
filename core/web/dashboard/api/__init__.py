"""The control API under `/api/`, which stays available while a cluster's Kubernetes API is down.

It takes and returns JSON. The routes, the OpenAPI document and the reference page are all generated from the table in
`operations.py`. Messages are in the language of the request. Names, states and impact reports are data, and are not
translated.

Start with: `operations.py`.
"""
