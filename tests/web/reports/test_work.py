"""The functions of the report jobs, run in this process."""

import gzip
import json
import re
from base64 import b64decode, b64encode

import pytest

from core.analysis.resilience.results import Options
from core.lib.language import speaking
from core.web.reports import work
from core.web.reports.document import html
from core.web.reports.stored_baseline import StoredBaseline
from tests.support.lib.language.english import english_in
from tests.support.web.reports.samples import MANIFEST, PASSWORD

pytestmark = [pytest.mark.long, pytest.mark.django_db(transaction=True)]


def test_a_replay_has_the_failures_of_its_row_and_no_secret():
    *results, report = work.report({"web.yaml": MANIFEST}, Options(faults=("drain",), advice=False), 1)
    (stored,) = (result for result in results if isinstance(result, StoredBaseline))
    (row,) = report.rows
    (page,) = work.recording(stored, row.experiment, "en")
    payload = gzip.decompress(b64decode(re.findall(rb'id="payload">([^<]+)', page)[0])).decode()
    (chart,) = (each for each in json.loads(payload)["content"]["history"]["charts"] if each["metric"] == "requests")
    assert row.figures.failed
    assert round(sum((end - start) * rate for start, end, _, rate in chart["points"])) == row.figures.failed
    for value in (PASSWORD, b64encode(PASSWORD.encode()).decode()):
        assert value not in payload + html(report)


def test_an_incident_is_german_for_a_german_reader():
    crashing = MANIFEST.replace(
        b"example.com/acme/web:1", b"busybox:1.36\n          command: [sh, -c, 'echo $PASSWORD; exit 1']"
    )
    *_, report = work.report({"web.yaml": crashing}, Options(), 1)
    assert report.start_incident.explanation
    assert PASSWORD not in json.dumps(report.to_json())
    with speaking("de"):
        assert english_in(html(report)) == []


def test_bad_input_gives_its_file_and_line():
    *_, (problem,) = work.report({"web.yaml": b"apiVersion: v1\nkind: Pod\n\tname: x\n"}, Options(), 1)
    assert (problem.file, problem.line) == ("web.yaml", 3)
