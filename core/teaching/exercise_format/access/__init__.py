"""The goals `connections`, `permissions` and `routes`, which compare all required access with all actual access. Pure.

`connection_rules.py`, `permission_rules.py` and `route_rules.py` read the goals. `connections.py`, `permissions.py` and
`routes.py` compare, and describe the first difference in a sentence. `route_requests.py` lists the requests to route.
`snapshot.py` keeps the access with which an exercise opened.

Start with: `comparison.py`.
"""
