"""Parses, validates, applies and edits manifests, and reports each error with its line number.

`documents.py` parses the text, and `checking.py` validates it against the schema without contacting the API server.
`applying.py` applies it or does a dry run. `editing.py` saves an edited object and merges concurrent changes.
`resources.py` finds the resource of each object.

Start with: `documents.py`.
"""
