"""The table of references: which field of one object must match which field of another, and whether it does.

`table.py` takes a `ClusterView` and returns its references, which `model.py` defines. The other modules find them with
the components' own matching functions. Pages get them through `core.web.dashboard.inspect.disclosure`.

Start with: `table.py`.
"""
