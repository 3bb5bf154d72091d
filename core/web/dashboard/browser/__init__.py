"""The Browser pane: loads one address through the simulated network, and prepares the response for a sandboxed frame.

`entry_points.py` lists the addresses to offer, and `names.py` finds where a host leads. `loading.py` follows redirects,
and sends each request with a function of `transport.py`. `results.py` decides what the visitor sees, and `documents.py`
turns a body into HTML that can do nothing. docs/internals/web.md has the reasons.

Start with: `loading.py`.
"""
