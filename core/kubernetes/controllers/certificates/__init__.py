"""Controllers that approve, sign and clean up CertificateSigningRequests.

Start with: `signing.py`.
"""
