"""The *Checkpoints* panel, from which you restore or fork a checkpoint. Start with: `panel.py`."""
