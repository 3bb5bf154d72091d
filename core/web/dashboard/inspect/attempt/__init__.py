"""The panel for one scheduling decision, by plugin and node.

You can change an input, and the real scheduler code then repeats the decision. Start with: `facts.py`.
"""
