"""Authentication and authorization for the Kubernetes API.

Authentication turns a token or a client certificate into a user. Authorization decides whether that user may make a
request, by RBAC and the Node authorizer. `bootstrap/` has the roles that a cluster starts with.
`permissions.py` lists everything that RBAC allows.

Start with: `authentication.py`.
"""
