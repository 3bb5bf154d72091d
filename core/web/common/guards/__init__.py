"""The permission checks and rate limits of the whole site: pages, commands, the control API and WebSockets.

A request comes in, and either goes on to its view with `request.visitor` set or gets a 401, 403, 409 or 429 response.
Each route has a policy (`core.web.common.policies`), and `core.web.common.access` has the permissions of each visitor.
`middleware.py` checks HTTP requests, and `drill_routes.py` closes routes during drills and exams.
`rate_limits.py` and `attempts.py` limit requests and login attempts.
`class_pause.py` enforces *Pause all clusters*.
`staff_routes.py` checks an instructor's role in a class, and `downloads.py` keeps the seed from students.
`exam_access.py` enforces the campus login of an exam, and records its browsers.
`team_routes.py` limits what teams and instructors can do to the clusters of a live drill.
`closed_book.py` closes a student's other work during an exam.

Start with: `middleware.py`.
"""
