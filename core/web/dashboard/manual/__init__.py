"""The manual at /manual/, rendered from the Markdown files in docs/.

- `files.py` lists the files that the manual serves, and gives each an address.
- `rendering.py` turns Markdown into HTML, and `links.py` rewrites its links.
- `pages.py` caches the rendered pages, and reads the table of contents from the README.
- `search.py` ranks sections for the terms that `query.py` takes from a question. `fulltext.py` wraps SQLite's FTS5.

Start with: `views.py`.
"""
