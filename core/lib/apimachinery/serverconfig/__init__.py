"""The configuration files of kube-apiserver: how to decode and validate each, and what it means for a request.

Start with: `decoding.py`.
"""
