"""Converts the exercises and classes that an earlier release stored. Each conversion runs once, before the server starts.

A migration requests a conversion by creating an `UpgradeStep`. The running product never imports this package.

Start with: `steps.py`.
"""
