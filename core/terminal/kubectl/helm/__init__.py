"""The `helm` of the browser's terminal: the server's Helm in a sandbox, on copies of charts from the workstation.

`allowlist.py` leaves out plugins and post-renderers. `charts.py` checks what a chart itself could reach.
`references.py` finds charts in the course kit, in the place of repositories and registries. Start with: `main.py`.
"""

from core.terminal.kubectl.helm.main import helm

__all__ = ["helm"]
