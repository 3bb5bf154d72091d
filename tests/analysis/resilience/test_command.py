"""The `resilience` command, and the tutorial that uses it."""

import json
import os
import re
import shlex
import signal
import subprocess
import sys
from dataclasses import replace
from functools import partial
from pathlib import Path

import pytest
from django.core.management import CommandError, call_command

from bench.resilience import ROW
from core.analysis.resilience.baseline.model import Baseline
from core.analysis.resilience.cli.files import read_report
from core.analysis.resilience.cli.text import HEADER, comparison, table_row
from core.analysis.resilience.results import Assumption, Figures, Impact, Incident, Report, Row, StartFix, Verdict
from core.management.commands import resilience
from core.management.commands.resilience import Command
from tests.support.analysis.resilience.advice.examples import WEB
from tests.support.machine import ROOT
from tests.support.upgrade.clusters import FIXTURES
from tests.support.web.reports.samples import DIFF, SINGLE, WITH_FINDINGS

DRAIN = Row("drain", "Drain", Verdict.SURVIVED)
NODE = Row("node", "Node", Verdict.FAILED, figures=Figures(requests=1000, failed=100, outage_s=45))
SPIKE = Row("spike", "Spike", Verdict.NOT_JUDGED)


@pytest.fixture
def run(tmp_path, monkeypatch):
    """Return the exit code for a report with the given fields. Without fields, no fault may run."""
    monkeypatch.chdir(tmp_path)
    Path("web.yaml").write_text(WEB)

    def run(line, **fields):
        def run_faults(self, manifests, options, jobs):
            assert fields
            return Report(options, **fields)

        monkeypatch.setattr(Command, "run_faults", run_faults)
        try:
            call_command("resilience", "web.yaml", *line.split())
        except SystemExit as error:
            return error.code
        return 0

    return run


@pytest.mark.parametrize(
    ("line", "fields", "code"),
    [
        ("", {"rows": (NODE, SPIKE)}, 0),
        ("--max-outage 45s", {"rows": (NODE,)}, 0),
        ("--max-outage 44", {"rows": (NODE,)}, 1),
        ("--max-failed 9%", {"rows": (NODE,)}, 1),
        ("--max-failed 0 --max-failed node=10%", {"rows": (DRAIN, NODE)}, 0),
        ("--max-failed 0 --max-outage node=60", {"rows": (NODE,)}, 1),
        ("--max-outage 60", {"rows": (NODE, SPIKE)}, 1),
        ("--max-outage node=60", {"rows": (NODE, SPIKE)}, 0),
        ("--max-outage 60", {"rows": (DRAIN,), "untested": (Assumption("Kafka"),)}, 1),
        ("", {"rows": (DRAIN,), "problems": (Assumption("Service b is invalid"),)}, 1),
        ("", {"start_incident": Incident("web crashes")}, 1),
    ],
)
def test_the_exit_code_says_whether_the_objective_is_met(run, line, fields, code):
    assert run(line, **fields) == code


@pytest.mark.parametrize(
    ("line", "message"),
    [
        ("missing.yaml", "missing.yaml"),
        ("--html ./web.yaml", "is an input"),
        ("--html link.html", "is an input"),
        ("--html other.yaml", "is not a resilience report"),
        ("--html missing/report.html", "cannot write"),
        ("--html " + "a" * 300, "cannot write"),
        ("--html .", "is a folder"),
        ("--patches .", "not an empty folder"),
        ("--compare web.yaml", "pass the output of --json"),
        ("--compare missing.json", "cannot read"),
        ("--max-outage nodes=1", "unknown fault 'nodes'"),
        ("--fault drain --max-outage node=1", "add it to --fault"),
    ],
)
def test_bad_input_ends_the_command_before_the_run(run, capsys, line, message):
    Path("other.yaml").write_text(WEB)
    Path("link.html").symlink_to("web.yaml")
    assert run(line) == 2
    assert message in capsys.readouterr().err
    assert [path.read_text() for path in Path().iterdir()] == [WEB] * 3


@pytest.mark.parametrize(
    "line", ["--rate=0", "--nodes=1e9", "--max-outage=nan", "--max-outage=-3", "--max-failed=101%"]
)
def test_a_number_out_of_range_is_refused(run, line):
    with pytest.raises(CommandError, match="expected"):
        run(line)


@pytest.mark.parametrize("line", ["", "--json", "\x1b[2J\u202e\x9b.yaml"])
def test_control_characters_are_escaped(run, capsys, line):
    run(line, assumptions=(Assumption("a\x1b[2J\u202e\x9b\r", "b\x07"),))
    output = "".join(capsys.readouterr())
    assert "[2J" in output
    assert output.replace("\n", "").isprintable()


@pytest.fixture
def shell(tmp_path):
    """Return the arguments for a process in an empty folder. Afterward, check that it has left no data."""
    (scratch := tmp_path / "scratch").mkdir()
    (tmp_path / "docs").symlink_to(ROOT / "docs")
    environment = os.environ | {
        "TMPDIR": str(scratch),
        "CLUSTER_VIZ_DATA": str(scratch / "data"),
        "DATABASE_URL": f"sqlite:///{scratch}/database",
        "DJANGO_SETTINGS_MODULE": "cluster_viz.settings",
    }
    yield {"cwd": tmp_path, "env": environment, "text": True, "stdout": subprocess.PIPE, "stderr": subprocess.PIPE}
    assert list(scratch.iterdir()) == []


@pytest.mark.soak
@pytest.mark.system
def test_the_tutorial_prints_what_it_shows(shell):
    output = ""
    for language, block in re.findall(r"(?s)```(\w+)\n(.*?)```", (ROOT / "docs/first-report.md").read_text()):
        if language == "sh":
            script = block.replace("./manage.py", shlex.join([sys.executable, str(ROOT / "manage.py")]))
            result = subprocess.run(["sh", "-ec", script], **shell, check=False)
            assert result.returncode == 0, result.stderr
            output = result.stdout
        else:
            assert block in output
    assert "replicas" in (shell["cwd"] / "report.html").read_text()


def test_ctrl_c_after_the_first_row_ends_every_process(shell):
    number = signal.SIGINT
    command = [sys.executable, ROOT / "manage.py", "resilience", "docs/examples/web"]
    unignore = partial(signal.signal, number, signal.SIG_DFL)  # a background job ignores SIGINT
    with subprocess.Popen(command, start_new_session=True, preexec_fn=unignore, **shell) as process:
        assert any(line.startswith("FAULT") for line in process.stderr)
        os.killpg(process.pid, number)
        _, errors = process.communicate()  # it returns when no child has the pipes open
    unexpected = [line for line in errors.splitlines() if not re.match(r"\[\d+/\d+] |[a-z-]+  ", line)]
    assert (process.returncode, unexpected) == (128 + number, [])


SIGNAL_IN_FINALIZER = """
import signal, threading, weakref
from cluster_viz.standalone import temporary_data

with temporary_data():
    weakref.finalize(set(), signal.raise_signal, signal.SIGTERM)
    threading.Event().wait(30)
"""


def test_a_signal_in_a_finalizer_is_not_lost(shell):
    result = subprocess.run([sys.executable, "-c", SIGNAL_IN_FINALIZER], **(shell | {"cwd": ROOT}), check=False)
    assert (result.returncode, result.stderr) == (143, "")


def test_a_row_within_its_limit_says_why_it_misses_the_objective(run, capsys):
    assert run("--max-outage 60", rows=(replace(NODE, unjudged=("The run was cut short.",)),)) == 1
    assert "The run was cut short." in capsys.readouterr().out.partition("The objective is missed.")[2]


FINDINGS = f"""\
Not judged: spike.

StatefulSet shop/db:
  [no recovery] db is pinned.

Deployment web (patch 1):
  web.yaml:6: [outage] web has one replica. It stops for 350 s. Three help.
  web.yaml:6: [outage, worst placement] web is not spread. It stops for 350 s. Three help.

The least with this number of replicas:
  Deployment web: A third fails for 50 s.

Patch 1: Run more replicas.
{DIFF}
FAULT             FAILED  OUTAGE  RECOVERY  RESULT
node              17,469   350 s     350 s  A node fails: all requests fail
zone                   0  no end      none  Zone: does not recover
"""


def test_findings_come_first_and_share_their_patch(run, capsys):
    run("--patches out", rows=WITH_FINDINGS.rows, findings=WITH_FINDINGS.findings, extra_rows=WITH_FINDINGS.extra_rows)
    output = capsys.readouterr().out
    assert output.startswith("3 findings in 2 workloads.\n")
    assert FINDINGS in output
    assert "only if they lose data:\ndrain-all " in output
    assert {path.name: path.read_text() for path in Path("out").iterdir()} == {"1.patch": DIFF}


def test_an_outage_without_an_end_shows_no_seconds(run, capsys):
    report = read_report(FIXTURES / "4cfee4b9-report.json")
    figures = Figures(requests=1000, failed=100, outage_s=295, recovery_s=None, is_ongoing=True)
    endless = replace(NODE, fault="disk", figures=figures, incident=Incident("web is down"))
    Path("before.json").write_text(json.dumps(report.to_json()))
    run("--max-outage 0 --compare before.json", rows=(*report.rows, endless), findings=report.findings)
    lines = [" ".join(line.split()) for line in capsys.readouterr().out.splitlines()]
    assert [line for line in lines if line.startswith("disk")] == [
        "disk 100 no end none Node: does not recover",
        "disk not run -> 100 failed, no recovery",
        "disk: 100 failed, no recovery",
    ]


def test_a_start_failure_has_its_location_and_its_fix(run, capsys):
    incident = Incident("web waits", advice="Check the key.", file="web.yaml", line=9)
    fix = StartFix((Assumption("Use the key HOST.", "web.yaml", 12),), "The Pod starts.")
    run("--html report.html", start_incident=incident, start_fix=fix)
    for output in (capsys.readouterr().out, Path("report.html").read_text()):
        assert re.search(r"(?s)web.yaml:9.*Check the key.*web.yaml:12.*Use the key HOST.*The Pod starts", output)


@pytest.mark.parametrize("line", ["", "-v2"])
def test_incidents_are_printed_on_request(run, capsys, line):
    run(line, rows=(replace(NODE, incident=Incident("web is down")),))
    assert ("web is down" in capsys.readouterr().out) == bool(line)


@pytest.mark.parametrize(("verbosity", "count"), [(0, 0), (1, 1)])
def test_a_row_is_progress_as_soon_as_it_is_known(monkeypatch, capsys, verbosity, count):
    def analyze(manifests, options, workers):
        assert workers == 3
        yield from (Baseline(checkpoint=None), NODE, NODE)
        output, errors = capsys.readouterr()
        assert (output, errors.count("45 s")) == ("", count)
        yield Report(options)

    monkeypatch.setattr(resilience, "analyze", analyze)
    monkeypatch.setattr(resilience, "set_up_django", lambda: None)
    call_command("resilience", ROOT / "docs/examples/web", "--jobs=3", verbosity=verbosity)


def test_the_command_finds_the_kubectl_in_the_data_folder(shell, tmp_path):
    kubectl = tmp_path / "bin/kubectl"
    kubectl.parent.mkdir()
    kubectl.touch(0o700)
    script = """
from cluster_viz.standalone import temporary_data
with temporary_data():
    from cluster_viz.settings import KUBECTL
print(KUBECTL)
"""
    environment = {"CLUSTER_VIZ_DATA": str(tmp_path), "TMPDIR": shell["env"]["TMPDIR"]}
    result = subprocess.run([sys.executable, "-c", script], **(shell | {"cwd": ROOT, "env": environment}), check=True)
    assert result.stdout == f"{kubectl}\n"


def test_the_benchmark_recognizes_every_row_and_no_progress():
    assert all(ROW.search(table_row(replace(NODE, verdict=verdict))) for verdict in Verdict)
    assert not ROW.search(f"[1/2] Starting the application\n{HEADER}\n")


def test_a_row_leaves_out_a_figure_that_understates_another_target():
    uncounted = replace(NODE, figures=Figures(outage_s=360, uncounted_s=360), targets={"node/a": NODE.figures})
    blocked = replace(NODE, verdict=Verdict.BLOCKED, blockers=("Pod db",))
    assert table_row(uncounted).split()[1:4] == ["-", "360", "s"]
    assert table_row(blocked).split()[1:5] == ["100", "45", "s", "-"]
    report = replace(WITH_FINDINGS, rows=(uncounted,))
    assert list(comparison(report, report)) == ["node             outage of 360 s (unchanged)"]


LOSS = replace(NODE, lost_data=("Deployment/default/db",))


@pytest.mark.parametrize("line", ["--max-outage 60", "--max-failed 500", "--max-failed 50%", "--max-outage drain=0"])
@pytest.mark.parametrize("fields", [{"rows": (DRAIN, LOSS)}, {"rows": (DRAIN,), "extra_rows": (LOSS,)}])
def test_lost_data_misses_every_objective(run, capsys, line, fields):
    assert run(line, **fields) == 1
    assert "The objective is missed.\n  node: data loss, 100 failed in 45 s\n" in capsys.readouterr().out


def test_every_format_names_lost_data(run, capsys):
    Path("earlier.json").write_text(json.dumps(replace(WITH_FINDINGS, rows=(NODE,)).to_json()))
    assert run("--max-outage 60 --json --html report.html --compare earlier.json", rows=(LOSS,)) == 1
    output = capsys.readouterr()
    assert json.loads(output.out)["rows"][0]["lost_data"] == ["Deployment/default/db"]
    assert "100 failed in 45 s -> data loss, 100 failed in 45 s" in output.err
    assert "data loss in Deployment db" in Path("report.html").read_text()
    assert "data loss in Deployment db" in table_row(LOSS)


def test_a_report_of_an_earlier_release_has_its_lost_data_in_the_findings():
    finding = replace(SINGLE, workload="Deployment/default/db", impact=Impact.DATA_LOSS, faults=("node",))
    stored = replace(WITH_FINDINGS, rows=(DRAIN, NODE), findings=(finding,)).to_json()
    for row in stored["rows"]:
        del row["lost_data"]
    assert Report.from_json(stored).rows == (DRAIN, LOSS)
