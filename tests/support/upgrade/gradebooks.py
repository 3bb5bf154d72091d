"""Helps to compare the gradebook with a released one."""

import csv
import io

ADDED = ["Total (%)", "Total by the due dates (%)"]


def released_columns(text):
    """Return the rows without the columns of 0.5.0, which must come last."""
    reader = csv.DictReader(io.StringIO(text))
    assert reader.fieldnames[-len(ADDED) :] == ADDED
    return [{name: value for name, value in row.items() if name not in ADDED} for row in reader]
