"""The live feed: a snapshot of the cluster, followed by numbered batches of changes.

`snapshot.py` builds the snapshot. `compact.py` and `telling.py` reduce objects and journal events to what the diagram
needs. `reader.py` reads the batches of one cluster, `broadcast.py` sends each to all open dashboards as often as
`pacing.py` allows, and `consumers.py` handles one WebSocket.

Start with: `broadcast.py`.
"""
