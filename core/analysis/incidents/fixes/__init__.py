"""Finds a fix for an incident or another explanation, and tries it on copies of the cluster.

`proposals/` corrects a mistake or applies a row of `remedies.py`, which resilience reports also use. `restores.py` rolls
back users' changes. `operations.py` turns edits into API requests, and `kubectl.py` prints those. `verification.py`
judges a copy, also by one of the `goals.py`, and `repeats/` repeats a typed call there. `first_steps.py`
recognizes a right edit that leaves another mistake. `search.py` chooses what to try, and `client.py` runs it in a job.

Start with: `search.py`.
"""
