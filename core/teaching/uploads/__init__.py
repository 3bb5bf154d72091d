"""Uploading, downloading and removing zip files of exercises and demos, for the page *Your material*.

`core.teaching.authoring` unpacks, checks and installs an upload. `proofs.py` proves its exercises, and `usage.py` finds
the assignments that use it.

Start with: `views.py`.
"""
