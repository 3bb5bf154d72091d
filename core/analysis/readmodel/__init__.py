"""Read-only views of a cluster at one point in time, for the dashboard, the labs and the command line.

`cluster_view.py` takes a cluster and a time, and returns its objects, components and status. `history.py` and
`fault_records.py` read earlier versions and faults. `packets.py` sends simulated packets.
`hidden_components.py` removes what a lab or a blind drill hides.
`known_secrets.py` collects a cluster's confidential values, which `secret_filter.py` and `exports.py` hide.

Start with: `cluster_view.py`.
"""
