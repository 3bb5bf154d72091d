"""Keeps the import paths, names and folders of earlier releases working. This repository uses only the current ones.

An old path returns the module object of the new path. The first import of an old path also adds the old names to all
modules, including those that load later, so the product itself never pays for them.

Start with: `modules.py`.
"""

from core.moved.finder import MovedModuleFinder, OldFolderFinder, new_path
from core.moved.modules import MOVED
from core.moved.names import RENAMED
from core.moved.parameters import RENAMED_PARAMETERS

__all__ = ["MOVED", "RENAMED", "RENAMED_PARAMETERS", "MovedModuleFinder", "OldFolderFinder", "new_path"]
