"""Implements the API verbs for requests that have been authorized.

`reading.py` has get and list, `writing.py` has create, update and patch, and `deleting.py` has delete.
`repeated.py` has shorter paths for the most frequent writes of components. The other modules implement subresources
and shared steps.

Start with: `writing.py`.
"""
