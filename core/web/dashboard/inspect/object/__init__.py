"""The panel for any object: its state, owners, dependents, Events and YAML. Start with: `facts.py`."""
