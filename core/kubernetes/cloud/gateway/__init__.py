"""The simulated controller of the Gateway API add-on. `status.py` computes what `controller.py` writes.

Start with: `controller.py`.
"""
