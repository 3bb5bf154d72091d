"""Reads the image descriptions that the server gives every new cluster (`up --images`)."""

from pathlib import Path

from core.kubernetes.runtime.descriptions.configmaps import SUFFIX, check_description, name_in
from core.lib.language import noted
from core.simulator.engine.files import decode_text
from core.simulator.engine.lifecycle.shape import BadCluster

DOUBLE_SUFFIXES = (".toml.txt", ".toml.toml")  # Windows hides the last one
DOUBLE_SUFFIX = noted("the name has two extensions; rename the file to {name}")


def read_descriptions(folder: Path | None) -> dict[str, str]:
    """Return the text of each file `image.NAME.toml` or `NAME.toml`, by its NAME. Raises BadCluster."""
    descriptions: dict[str, str] = {}
    for path in sorted(folder.glob("[!.]*")) if folder else ():
        file_name = path.name.lower()
        if file_name.endswith(DOUBLE_SUFFIXES):
            raise BadCluster(f"{path.name}: {DOUBLE_SUFFIX.format(name=path.stem)}")
        if not file_name.endswith(SUFFIX):
            continue
        name = name_in(file_name) or file_name.removesuffix(SUFFIX)
        try:
            text = decode_text(path.read_bytes())
            check_description(name, text, descriptions)
        except (OSError, ValueError) as error:
            raise BadCluster(f"{path.name}: {error}") from None
        descriptions[name] = text
    return descriptions
