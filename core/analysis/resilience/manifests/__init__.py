"""Reads the input of a report or an import: files, folders, archives, kustomizations, charts or standard input.

`sources.py` and `archives.py` provide the files, `folders.py` selects among them, and `parsing.py` finds their objects.
`contents.py` collects the result. Only an input above a limit, or one without any object, is refused as a whole.

Start with: `reading.py`.
"""

from core.analysis.resilience.manifests.model import STDIN, BadInput, Document, Manifests
from core.analysis.resilience.manifests.reading import read_files, read_paths

__all__ = ["STDIN", "BadInput", "Document", "Manifests", "read_files", "read_paths"]
