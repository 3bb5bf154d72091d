"""The values of the diagram's marks, read from the components' own state. `static/js/marks` draws them.

model   slots, gauges, ticks and timers

Start with: `model.py`
"""
