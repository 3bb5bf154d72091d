"""Reads the image descriptions that the server gives every new cluster (`up --images`)."""

from pathlib import Path

from core.engine.lifecycle.shape import BadCluster
from core.runtime.descriptions.configmaps import SUFFIX, check_description, name_in


def read_descriptions(folder: Path | None) -> dict[str, str]:
    """Return the text of each file `image.NAME.toml` or `NAME.toml`, by its NAME. Raises BadCluster."""
    descriptions: dict[str, str] = {}
    for path in sorted(folder.glob(f"[!.]*{SUFFIX}")) if folder else ():
        name = name_in(path.name) or path.stem
        try:
            text = path.read_text(encoding="utf-8")
            check_description(name, text, descriptions)
        except (OSError, ValueError) as error:
            raise BadCluster(f"{path.name}: {error}") from None
        descriptions[name] = text
    return descriptions
