"""Resilience reports in the dashboard, and as an HTML file.

`views.py` starts a job in `jobs.py`, which runs it in a child of `server.py` and stores its rows through `runs.py`.
`table.py` prepares a report for the templates, which the page and `document.py` share.

Start with: `views.py`.
"""
