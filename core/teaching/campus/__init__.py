"""Campus logins through OpenID Connect, and launches from a learning platform through LTI 1.3, which gets the scores back.

Start with: `login_views.py`.
"""
