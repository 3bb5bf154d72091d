"""The values of the diagram's marks, read from the components' own state. `static/js/marks` draws them.

model                          the types
pods                           the name and the shape of a Pod
slots, gauges, ticks, timers   one function for each use
table                          which object gets which marks
words, text_rows               their values as text

Start with: `table.py`
"""
