"""Resilience reports in the dashboard, and as an HTML file.

`views.py` starts a run in `jobs.py`, which submits it to the job service and stores its rows through `runs.py`.
`table.py` prepares a report for the templates, which the page and `document.py` share.
`diagram.py` puts the findings on the cards of the Application view.

Start with: `views.py`.
"""
