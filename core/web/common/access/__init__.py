"""Identity and roles: who sent a request, and which permissions that visitor has.

`visitor.py` turns a login, a student session (`student_sessions.py`) or a share link (`links.py`) into a role, either
site-wide or in one cluster. `rights.py` maps roles to permissions. `staff.py` has the roles in a class.
`core.web.common.guards` enforces the permissions.

Start with: `rights.py`.
"""
