"""The dashboard: pages, htmx fragments, the live feed and the control API.

HTTP requests and WebSocket connections come in, and HTML, JSON and batches of changes go out. `static/js` draws the
diagram.

- `socket_guard.py` applies the permissions of `core.web.common` to WebSockets.
- `views/` serves pages and button commands, and `api/` serves the control API. Both call `actions.py`.
- `inspect/` builds the panels, and `matrices/` the access matrices.
- `feed/` sends a snapshot, and then the changes, to each open dashboard.
- `history/` reads the lanes and charts of the History view, and `recording/` writes a period as one HTML file.
- `terminal/` connects the browser terminal to `core.terminal.workstation`.
- `manual/` serves the pages of docs/.

Start with: `urls.py`.
"""
