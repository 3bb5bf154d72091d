"""What all pages share: logins, permissions, rate limits, error responses, forms and static files.

Start with: `guards/middleware.py`.
"""
