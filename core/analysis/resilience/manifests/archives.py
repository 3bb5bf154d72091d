"""Unpacks a zip within the limits of a course kit, and a `.tgz` within those of a chart."""

from typing import IO

from core.analysis.resilience.manifests.charts import new_budget
from core.analysis.resilience.manifests.model import bad_input
from core.terminal.kits.entries import BadFiles
from core.terminal.kits.folders import ARCHIVES, Folder, read_zip
from core.terminal.kubectl.cli.files import BYTES_MAX
from core.terminal.kubectl.cli.line import Refused
from core.terminal.kubectl.helm.charts import unpack


def is_archive(path: str) -> bool:
    """Return whether a file has the name of an archive."""
    return path.lower().endswith((".zip", *ARCHIVES))


def unpacked(name: str, file: IO[bytes]) -> Folder:
    """Return the files of an archive, without a folder that holds all of them. Raises BadInput."""
    try:
        if name.lower().endswith(ARCHIVES):
            return Folder(unpack(new_budget(), name, file.read(BYTES_MAX + 1)))
        folder = read_zip(file)
    except (BadFiles, Refused) as error:
        raise bad_input(str(error), name) from None
    return folder.moved(f"{folder.top_directory}/", "") if folder.top_directory else folder
