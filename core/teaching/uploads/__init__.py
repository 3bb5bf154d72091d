"""The page *Custom labs*, on which an instructor uploads, downloads and removes exercises and demos.

`core.teaching.authoring` unpacks, checks and installs an upload. `proofs.py` proves its exercises, and `usage.py` finds
the assignments that use it.

Start with: `views.py`.
"""
