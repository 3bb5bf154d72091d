"""The terminal's programs report a full disk."""

import pytest

from core.models.refusals import FULL, NotWritable
from core.terminal.workstation import programs
from tests.support.simulator.engine.streams.inline import with_pods
from tests.support.terminal.workstation.learner import learner_at

pytestmark = [pytest.mark.quick, pytest.mark.django_db(transaction=True)]


def test_kubectl_reports_a_full_disk_without_a_traceback(monkeypatch, caplog):
    async def refuse(_process):
        raise NotWritable(FULL)

    monkeypatch.setattr(programs, "builtin_kubectl", refuse)
    with learner_at(with_pods()) as shell:
        result = shell.run("builtin kubectl create namespace a")
    assert FULL in result.out
    assert result.status == 1
    assert "Traceback" not in caplog.text
