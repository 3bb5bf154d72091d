"""The card of the roles that a user does by hand. `core.analysis.by_hand` computes its work.

card        the card of a role, with its tabs and its version
items       selects the items that fit on it
shapes      an item's shape, and the bar of a Pod's request
rendering   renders the card for the diagram and for recordings

Start with: `card.py`
"""
