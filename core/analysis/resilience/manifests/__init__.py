"""Reads the input of a report from files, folders, kustomizations or standard input.

`sources.py` provides the files, `reading.py` selects among them, and `parsing.py` finds their objects.

Start with: `reading.py`.
"""

from core.analysis.resilience.manifests.model import STDIN, BadInput, Document, Manifests
from core.analysis.resilience.manifests.reading import read_files, read_paths

__all__ = ["STDIN", "BadInput", "Document", "Manifests", "read_files", "read_paths"]
