"""Hatchling metadata hook: the wheel depends on the first paragraph of requirements.txt, so that there is one list."""

from pathlib import Path
from typing import Any

from hatchling.metadata.plugin.interface import MetadataHookInterface


class RunTimeDependencies(MetadataHookInterface):
    """Fills in `project.dependencies`."""

    def update(self, metadata: dict[str, Any]) -> None:
        """Add the run-time requirements to `metadata`."""
        paragraph = (Path(self.root) / "requirements.txt").read_text(encoding="utf-8").partition("\n\n")[0]
        metadata["dependencies"] = [line for line in paragraph.splitlines() if not line.startswith("#")]
