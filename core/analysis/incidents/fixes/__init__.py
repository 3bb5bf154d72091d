"""Finds a fix for an incident, and tries it on copies of the cluster.

`restores.py` turns users' changes into the edits that revert them, and `proposals.py` proposes an edit for what never
worked. `operations.py` turns edits into API requests, and `kubectl.py` prints those. `verification.py` judges a copy.
`search.py` chooses what to try, and `client.py` runs it in a job.

Start with: `search.py`.
"""
