"""Finds the one plausible edit for a clause whose advice names it. The search for a fix then tries that edit.

Each function returns its clause unchanged if another edit is plausible too. These rules run with every explanation, so
they read few objects. A rule that must compare all objects belongs in `core.analysis.incidents.fixes.proposals`.

Start with: `containers.py`.
"""
