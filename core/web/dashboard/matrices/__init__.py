"""The two access matrices: who can reach whom (`connections.py`), and who may do what (`permissions.py`).

Each turns a `ClusterView` into a `Matrix`, which `static/js/matrix` draws. Start with: `model.py`.
"""
