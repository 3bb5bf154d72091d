"""Processes a batch of API requests in one transaction.

Requests go in, and responses and staged writes come out. `pipeline.py` runs the stages of one request, `batch.py` runs
a batch, and `trace.py` records the result of each stage.

Start with: `pipeline.py`.
"""
