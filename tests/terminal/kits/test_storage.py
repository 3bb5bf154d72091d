"""A kit is stored once, a home directory stores only changes, and a kit goes when its last user does."""

import io

import pytest
from django.core.management import CommandError, call_command

from core.models import Cluster, HomeFile, StoredKit
from core.simulator.engine.history import forks
from core.terminal.kits import storage
from core.terminal.kits.attachment import attach_to_cluster, current_kit, delete_unused_kits
from core.terminal.workstation.limits import HOME_FILES
from tests.support.teaching.classroom.images import run_images
from tests.support.terminal.kits.course import COURSE, kit_of, with_kit, zipped
from tests.support.terminal.workstation.learner import learner_at
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

LISTING = "find . ! -name '.*' ! -path '*/many/*' | sort | xargs stat -c '%n %a %s'"


def stored_paths():
    return sorted(HomeFile.objects.exclude(path__startswith="/.").values_list("path", flat=True))


def kits_after_cleanup():
    StoredKit.objects.update(used=0)
    delete_unused_kits()
    return StoredKit.objects.count()


def test_a_clone_stores_only_its_changes_and_outlives_the_clusters_kit():
    world = with_kit(World(workers=0), COURSE | {f"many/{n}": "x" * 9000 for n in range(HOME_FILES + 1)})
    with learner_at(world) as shell:
        assert shell.run("git clone -q /kit") == ("", 0)
        assert stored_paths() == ["/course"]
        assert shell.run("cd course; echo x >> labs/one.yaml; rm -r labs/two.yaml base; chmod 600 kit.toml") == ("", 0)
        assert shell.run("mkdir base; mv charts ..; cd; mv course c") == ("", 0)
        changed = ("base", "charts", "kit.toml", "labs/one.yaml", "labs/two.yaml")
        assert stored_paths() == ["/c", *(f"/c/{path}" for path in changed), "/charts"]
        before = shell.run(LISTING)
    attach_to_cluster(world.cluster, None)
    assert kits_after_cleanup() == 1
    storage._loaded.clear()
    with learner_at(world) as shell:
        assert shell.run(LISTING) == before
        assert "No space left" in shell.run("truncate -s 3M c/many/1").out
        shell.run("rm -rf c charts")
    assert (stored_paths(), kits_after_cleanup()) == ([], 0)


def test_a_cluster_and_its_copies_have_the_kit_and_its_images(tmp_path):
    (path := tmp_path / "course.zip").write_bytes(zipped(COURSE).read())
    call_command("cluster", "create", "one", "--members=1", "--workers=1", "--kit", path, stdout=io.StringIO())
    cluster = Cluster.objects.get()
    copy, descriptions = run_images(cluster, "shop")
    assert "from the kit" in descriptions["shop"]
    assert current_kit(copy.cluster).folder == kit_of(COURSE).folder
    assert kits_after_cleanup() == 1
    StoredKit.objects.all().delete()
    assert current_kit(forks.unpack(io.BytesIO(forks.pack(cluster)), "elsewhere")) is None


def test_a_bad_kit_creates_no_cluster(tmp_path):
    with pytest.raises(CommandError, match="No such file"):
        call_command("cluster", "create", "one", "--kit", tmp_path / "missing")
    assert not Cluster.objects.exists()
