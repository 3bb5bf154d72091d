"""Admission webhooks: the API server sends an AdmissionReview to a server in a Pod, and acts on its response.

Start with: `invocation.py`.
"""
