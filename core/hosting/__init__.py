"""Support for hosting an instance for other people: reverse proxies, request size limits, backup and restore.

`forwarding.py` decides which forwarded requests to serve and which of their headers to trust. `bodies.py` reads a
request body up to its route's limit. `backup/` writes and restores backups. `clients.py` installs
kubectl and Helm, with a conda client that `python_packages.py` installs. `logins.py` and `local_work.py` keep an
instance usable once it has logins. `upgrades.py` upgrades the stored data at a start. See docs/deployment.md.

Start with:
`forwarding.py`.
"""
