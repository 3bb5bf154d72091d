"""The editor panel, for applying a manifest or editing an object.

`core.terminal.kubectl.manifest` does the work. Start with: `panel.py`.
"""
