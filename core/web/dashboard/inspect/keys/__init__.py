"""The panel for browsing etcd's keys and the versions of each key. Start with: `facts.py`."""
