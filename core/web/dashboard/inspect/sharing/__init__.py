"""The panel that shows who can open the cluster, and manages its read-only link. Start with: `panel.py`."""
