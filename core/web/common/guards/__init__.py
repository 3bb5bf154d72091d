"""The permission checks and rate limits of the whole site: pages, commands, the control API and WebSockets.

A request comes in, and either goes on to its view with `request.visitor` set or gets a 401, 403, 409 or 429 response.
`permissions.py` maps each route to the permission that it needs; `core.web.common.access` decides which visitors have it.
`middleware.py` checks HTTP requests. `rate_limits.py` and
`attempts.py` limit requests and login attempts. `class_pause.py` enforces *Pause all clusters*.
`staff_routes.py` checks an instructor's role in a class, and `downloads.py` keeps the seed from students.
`exam_access.py` enforces the campus login of an exam, and records its browsers.

Start with: `permissions.py`.
"""
