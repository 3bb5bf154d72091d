"""nginx. `syntax`, `directives` and `config` read its configuration, `main` runs it, and `connection` serves a request.

Start with: `main.py`.
"""
