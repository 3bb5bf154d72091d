"""The data of the History view: lanes, markers and charts for a period, from revisions and journal events.

`static/js/history` draws it. All times are seconds on the cluster's clock, as in `?at=`.

Start with: `document.py`.
"""
