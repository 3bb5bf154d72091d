"""Reads the image descriptions in a lab's folder, the files `image.NAME.toml`."""

import re
from pathlib import Path

from core.kubernetes.runtime.descriptions.configmaps import check_description, name_in
from core.teaching.parsing.fields import text_of
from core.teaching.parsing.problems import BadLab, Problems

LINE = re.compile(r"^line (\d+): |\(at line (\d+), column \d+\)$")


def description_files(folder: Path) -> list[Path]:
    """Return the files in the order of their names."""
    return sorted(path for path in folder.glob("*") if name_in(path.name))


def read_descriptions(folder: Path, problems: Problems) -> dict[str, str]:
    """Return the valid descriptions by the last part of the image's name, and add an error for each other one."""
    descriptions: dict[str, str] = {}
    for path in description_files(folder):
        with problems.collecting():
            name, text = name_in(path.name), text_of(path)
            try:
                check_description(name, text, descriptions)
            except ValueError as error:
                found = LINE.search(message := str(error))
                line = int(found[1] or found[2]) if found else 1
                raise BadLab(path.name, line, LINE.sub("", message).strip()) from None
            descriptions[name] = text
    return descriptions
