"""What all pages share: route policies, logins, permissions, rate limits, error responses, forms and static files.

Start with: `policies.py`.
"""
