"""`kit check`: finds which pages of a course will not work and why, without running any of them.

`pages.py` reads a page with `markdown.py` or `asciidoc.py`, and `shell.py` finds its commands. `commands.py`,
`refusals.py`, `manifests.py`, `images.py`, `aliases.py` and `remotes.py` ask the simulator's own tables about them.
`references.py` finds the files that a page uses, and `verdicts.py` decides which of their findings stop a learner.
`draft.py` turns the findings into a `kit.toml`, and `summary.py` prints the verdicts.

Start with: `report.py`.
"""
