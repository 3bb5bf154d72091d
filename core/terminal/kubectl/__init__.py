"""The kubectl operations behind the browser's terminal, editor and buttons.

Nothing here bypasses the API server: `client.py` sends each request through the whole pipeline, in this process, as the
user of the page. `manifest/` parses, validates and applies manifests. `object_actions.py` has the operations that buttons
and commands share, such as scale and cordon. `cli/` is the terminal's kubectl, `helm/` its Helm, and `templates/` holds
the editor's examples.

Start with: `client.py`.
"""
