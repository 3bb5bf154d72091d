"""Runs Chaos Mesh experiments: objects in the cluster (`controller.py`), and files that a user starts (`files.py`).

Both inject their faults through `injector.py`. Start with: `injector.py`.
"""
