"""The panel for the etcd cluster: its members, quorum, failure tolerance and watchers. Start with: `facts.py`."""
