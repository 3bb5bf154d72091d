"""Parts that several panels share: bars, counters, timelines, iptables chains, and highlighted YAML and JSON.

Start with: `bars.py`.
"""
