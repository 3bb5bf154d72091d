"""The parts of the diagram that fill its pane when you open them. The text view and recordings show the same HTML.

names                       which parts exist, for links, lessons and demos
model, node_model           the cards, gauges and charts of a part, and what only a node has
workload, node, scheduler   read one kind of part from a `ClusterView`
by_hand                     the card of the roles that a user has taken over
load                        a workload's gauges and charts
subjects                    the part that a panel offers to open
rendering                   selects a part and renders it

Start with: `rendering.py`
"""
