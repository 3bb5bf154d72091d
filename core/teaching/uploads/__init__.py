"""The page *Custom labs*, on which an instructor uploads, downloads and removes exercises and demos.

`core.teaching.authoring` unpacks, checks and installs an upload.

Start with: `views.py`.
"""
