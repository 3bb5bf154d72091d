"""A Kubernetes cluster in one Django application.

Most packages implement one component of the diagram. Imports only point downward: pyproject.toml lists the layers,
and import-linter enforces them. To start reading, see `core.kube` for the Kubernetes object helpers, `core.apiserver` for
the path of a request, and `core.engine.loop.drive` for the loop that runs the components.
"""

import sys

from core.moved import MovedModuleFinder

sys.meta_path.insert(0, MovedModuleFinder())
