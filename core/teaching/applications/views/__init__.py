"""The pages' side of an import: *Open your application*, *Open as a cluster*, and the assumptions panel.

Start with: `upload.py`.
"""
