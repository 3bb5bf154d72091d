"""Reads the image descriptions that the server gives every new cluster (`up --images`)."""

from pathlib import Path

from core.kubernetes.runtime.descriptions.configmaps import SUFFIX, check_description, name_in
from core.simulator.engine.files import decode_text, intended_name
from core.simulator.engine.lifecycle.shape import BadCluster


def read_descriptions(folder: Path | None) -> dict[str, str]:
    """Return the text of each file `image.NAME.toml` or `NAME.toml`, by its NAME. Raises BadCluster."""
    descriptions: dict[str, str] = {}
    for path in sorted(folder.glob("[!.]*")) if folder else ():
        file_name = intended_name(path.name)
        if not file_name.endswith(SUFFIX):
            continue
        name = name_in(file_name) or file_name.removesuffix(SUFFIX)
        try:
            text = decode_text(path.read_bytes())
            check_description(name, text, descriptions)
        except (OSError, ValueError) as error:
            raise BadCluster(f"{path.name}: {error}") from None
        if file_name == path.name or name not in descriptions:
            descriptions[name] = text
    return descriptions
