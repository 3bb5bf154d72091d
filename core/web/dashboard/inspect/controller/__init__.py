"""The panels for the two controller managers and their controllers: purpose, last reconciliation, queue and failures.

Start with: `facts.py`.
"""
