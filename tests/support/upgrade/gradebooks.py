"""Helps to compare the gradebook with a released one."""

import csv
import io
import zipfile

from tests.support.upgrade.clusters import FIXTURES

ADDED = ["Total (%)", "Total by the due dates (%)"]


def released_columns(text):
    """Return the rows without the columns of 0.5.0, which must come last."""
    reader = csv.DictReader(io.StringIO(text))
    assert reader.fieldnames[-len(ADDED) :] == ADDED
    return [{name: value for name, value in row.items() if name not in ADDED} for row in reader]


def unpack_editions(release, data_folder):
    """Copy the pinned exercises from the release's backup, if it has one. The upgrade steps read them."""
    path = FIXTURES / f"{release.removesuffix('-backup.zip')}-backup.zip"
    if path.exists():
        with zipfile.ZipFile(path) as backup:
            backup.extractall(data_folder, [name for name in backup.namelist() if name.startswith("editions/")])
