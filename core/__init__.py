"""A Kubernetes cluster in one Django application.

Eight folders hold the code, and each imports only those after it: `teaching`, `web`, `analysis`, `terminal`,
`simulator`, `kubernetes`, `linux` and `lib`. To start reading, see docs/internals/architecture.md.
"""

import sys

from core.moved import MovedModuleFinder, OldFolderFinder

sys.meta_path.insert(0, MovedModuleFinder())
sys.meta_path.append(OldFolderFinder())
