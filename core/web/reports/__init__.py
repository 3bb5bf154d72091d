"""Resilience reports in the dashboard, and as an HTML file.

`views.py` starts a run in `jobs.py`, which submits it to the job service and stores its rows through `runs.py`.
`table.py` prepares a report for the templates, which the page and `document.py` share.

Start with: `views.py`.
"""
