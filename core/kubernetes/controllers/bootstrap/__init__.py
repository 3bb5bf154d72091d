"""Controllers for bootstrap tokens, which authenticate a new node before it has a certificate.

Start with: `tokencleaner.py`.
"""
