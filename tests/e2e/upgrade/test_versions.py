"""A run that an earlier release opened has no changes until the learner makes one.

`cluster.cvz` is a kubeadm cluster with the objects of `tests/support/kinds.yaml` and two custom objects. `format-N.txt` is
what a run stores about it in format N. Never regenerate these files. `--rewrite` only adds the file of a new format.
"""

from collections.abc import Iterator

import pytest

from core.lib.kube.objects import clone, key_of
from core.lib.kube.requests import Request
from core.simulator.engine.history.clusterfile import read
from core.teaching.drills.changes.snapshot import FORMAT, decode_versions, encode_versions, format_of, snapshot_of
from core.teaching.scripts.virtual_cluster import VirtualCluster
from tests.support.kinds import STORED
from tests.support.upgrade.clusters import FIXTURES
from tests.support.volumes import make_claim

pytestmark = [pytest.mark.quick, pytest.mark.django_db(transaction=True)]

FOLDER = FIXTURES / "versions"
ADVICE = """Open runs and regraded submissions would count these differences as the learner's changes.
For a new default of the API server, add the value to DEFAULTS in core/teaching/drills/changes/fields.py.
For anything else, such as a new digest, field, bootstrap object or rule of a built-in role:
1. Increase FORMAT in core/teaching/drills/changes/snapshot.py.
2. Make `snapshot_of` return what it did before for the earlier formats.
3. Run this test with --rewrite, and commit the new file."""


def differences(cluster: VirtualCluster, stored: str) -> Iterator[str]:
    initial, current = decode_versions(stored), snapshot_of(cluster, format_number=format_of(stored))
    yield from initial.keys() ^ current.keys()
    for key in initial.keys() & current.keys():
        yield from (f"{key} {path}" for path, _ in (initial[key][0] or {}).items() ^ current[key].items())


def apply_current_defaults(cluster: VirtualCluster) -> None:
    updates = [
        Request("update", row.name, *key_of(obj), body=clone(obj))
        for row in STORED.values()
        if row.kind != "Event"
        for obj in cluster.all(row.name)
    ]
    assert cluster.send(updates) == []


def test_untouched_cluster_matches_its_versions_in_every_format(rewrite: bool) -> None:
    paths = [FOLDER / f"format-{number}.txt" for number in range(1, FORMAT + 1)]
    with (FOLDER / "cluster.cvz").open("rb") as file, VirtualCluster.restore(read(file)[1]) as cluster:
        cluster.run(1)  # the API server creates the bootstrap objects that are missing
        apply_current_defaults(cluster)
        if rewrite and not paths[-1].exists():
            paths[-1].write_text(f"{encode_versions({}, snapshot_of(cluster))}\n")
        found = {f"{path.name}: {each}" for path in paths for each in differences(cluster, path.read_text())}
    assert not found, "\n".join([ADVICE, *sorted(found)[:20]])


def test_the_provisioners_record_of_a_storage_class_is_no_change() -> None:
    claim = make_claim(storageClassName="local-path")
    with (FOLDER / "cluster.cvz").open("rb") as file, VirtualCluster.restore(read(file)[1]) as cluster:
        cluster.run(1)
        before = snapshot_of(cluster)
        assert cluster.send([Request("create", "persistentvolumeclaims", "default", body=claim)]) == []
        cluster.run(30)
        added = snapshot_of(cluster).keys() - before.keys()
        assert "known-storage-class.local-path" in [key_of(each).name for each in cluster.all("configmaps")]
    assert added == {"PersistentVolumeClaim/default/data", "StorageClass//local-path"}
