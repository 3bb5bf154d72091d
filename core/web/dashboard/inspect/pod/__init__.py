"""The Pod panel: its lifecycle, its containers and the reason for its state. Start with: `facts.py`."""
