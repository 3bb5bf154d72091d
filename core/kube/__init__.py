"""The vocabulary of Kubernetes: pure functions on objects, which are plain JSON dicts in the wire format.

Does no I/O, but for reading the schema of a package once. May import: `language`. Start with: `resources.py` (the table
of kinds), then `requests.py` (what one asks an API server).

What is done with them: `names`, `quantities`, `selectors`, `conditions`, `taints`, `pods`, `times`, `objects`.
"""
