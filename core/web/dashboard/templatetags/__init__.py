"""The dashboard's template filters and tags.

The settings register these modules as built-ins, so templates use them without `{% load %}`. `formatting.py` formats
durations and values, `translation.py` translates text, `addresses.py` builds links, and `extensions.py` exposes
`core.web.common.hooks`.

Start with: `formatting.py`.
"""
