"""The panel for an etcd member: its role, its log, its peers and its faults. Start with: `facts.py`."""
