"""The web interface: the dashboard, the pages of reports, and the access rules of all pages.

Start with: `dashboard/urls.py`.
"""
