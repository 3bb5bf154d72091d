"""A node's files, as the kubelet and the engine read, write and watch them."""

import pytest

from core.kubernetes.runtime import Disk
from core.kubernetes.runtime.node_files import NodeFiles
from core.kubernetes.runtime.volumes import volumes_of

pytestmark = pytest.mark.quick


@pytest.fixture
def files() -> NodeFiles:
    return NodeFiles(volumes_of(Disk("worker-1")), "worker-1")


def test_files_are_written_with_their_directories_and_deleted_with_their_contents(files: NodeFiles) -> None:
    files.write({"/var/run/a/b.txt": "grüß", "/etc/kubernetes/pki/ca.key": "secret"}, 5.0)
    assert (files.read("/run/a/b.txt"), files.names("/var/run/a")) == ("grüß", ["b.txt"])
    assert files.tree["/etc/kubernetes/pki/ca.key"].mode == 0o600
    files.write({"/run/a": None}, 6.0)
    assert (files.read("/run/a/b.txt"), files.stat("/run/a")) == (None, None)


@pytest.mark.parametrize("path", ["/etc", "/etc/hostname/below"])
def test_a_write_that_fails_changes_nothing(files: NodeFiles, path: str) -> None:
    with pytest.raises(OSError, match="directory"):
        files.write({"/tmp/first": "1", path: "2"}, 5.0)
    assert files.read("/tmp/first") is None


def test_a_watch_reports_changes_until_it_ends(files: NodeFiles) -> None:
    calls: list[None] = []
    end = files.watch(lambda: calls.append(None))
    files.write({"/tmp/a": "1"}, 5.0)
    end()
    files.write({"/tmp/a": "2"}, 6.0)
    assert len(calls) == 1
