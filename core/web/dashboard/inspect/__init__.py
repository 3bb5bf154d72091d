"""The inspector's panels, which show what a component or object is doing, and why.

A panel function takes a view of the cluster (`core.analysis.readmodel.cluster_view`) and a subject, and returns a
`Panel`. Each kind of panel has a row in `registry.py`, a template `templates/dashboard/inspect/KIND.html`, and a folder
with up to three main files:

- `facts.py` reads the view, and returns frozen dataclasses.
- `words.py` turns the facts into sentences.
- `panel.py` combines both for the template.

The modules next to the folders, and `widgets/`, are shared by several panels.

Start with: `registry.py`.
"""
