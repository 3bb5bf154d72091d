"""`kit check`: finds what in a course's Markdown and manifests will not work, without running any of it.

`markdown.py` and `shell.py` find the code and the commands. `commands.py`, `manifests.py` and `remotes.py` ask the
simulator's own registries about them, and `draft.py` turns the findings into a `kit.toml`.

Start with: `report.py`.
"""
