"""You are told when a cluster lacks its kit, or Helm lacks some of the kit's charts."""

import io

import pytest
from django.core.management import call_command

from core.models import StoredKit
from core.simulator.engine.history import forks
from core.teaching.kit_check.report import check_kit
from core.terminal.kits import charts
from tests.support.terminal.kits.course import CHARTS, COURSE, kit_of, with_kit
from tests.support.terminal.workstation.learner import learner_at
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.mark.parametrize("is_missing", [False, True])
def test_an_import_without_its_kit(tmp_path, is_missing):
    world, file, output = with_kit(World(workers=0)), tmp_path / "a.cvz", io.StringIO()
    file.write_bytes(forks.pack(world.cluster))
    if is_missing:
        StoredKit.objects.all().delete()
    call_command("cluster", "import", str(file), "--as", "copy", stdout=output)
    with learner_at(world) as shell:
        assert ["kit attach" in text for text in (output.getvalue(), shell.greeting)] == [is_missing] * 2


def test_a_chart_listing_that_stops(monkeypatch, settings):
    monkeypatch.setattr(charts, "LISTING_MAX", 10)
    settings.HELM = "helm"  # these commands do not start it
    files = COURSE | {"many": "charts"}
    assert "too many charts" in "".join(check_kit(kit_of(files)).notices)
    with learner_at(with_kit(World(workers=0), files)) as shell:
        for line in (f"helm repo add course {CHARTS}", "helm search repo web"):
            assert "too many charts" in shell.run(line).out
