"""Text files are read however they were saved, and output files are written whole or not at all."""

import gzip
import io
import os
import resource
import signal
import stat
import zipfile
from contextlib import contextmanager

import pytest
from django.core.management import CommandError, call_command
from django.urls import reverse

from core.management.commands import _command
from core.models import ChaosExperiment
from core.simulator.engine.files import BadText, decode_yaml, read_text, write_file
from core.simulator.engine.history.clusterfile import BadFile, container, read
from core.simulator.engine.lifecycle import kubeconfigs
from tests.support.simulator.engine.files import SAVED, UTF_16, full_disk
from tests.support.upgrade.clusters import FIXTURES
from tests.support.world import World


@pytest.mark.parametrize("save", SAVED.values(), ids=SAVED)
def test_text_is_read_alike(tmp_path, save):
    (tmp_path / "file").write_bytes(save("Grüße\n😀\n"))
    assert read_text(tmp_path / "file", 1024) == "Grüße\n😀\n"


@pytest.mark.parametrize(
    ("content", "message", "line"),
    [
        ("a\r\nb\r\nGrüße".encode("cp1252"), "save it with the UTF-8 encoding", 3),
        ("ab".encode("utf-16-le"), "save it with the UTF-8 encoding", 1),
        ("a\nb".encode("utf-16"), "save it with the UTF-8 encoding", 1),
        ("a\nb".encode("utf-32"), "save it with the UTF-8 encoding", 1),
        ("a\rb\rGrüße".encode("mac_roman"), "save it with the UTF-8 encoding", 3),
        ("a\nü".encode("utf-8-sig")[:-1], "save it with the UTF-8 encoding", 2),
        (b"a" * 1025, "larger than 1 KiB", 1),
    ],
    ids=["Windows-1252", "UTF-16 without a mark", "UTF-16", "UTF-32", "Mac OS Roman", "truncated", "too large"],
)
def test_unreadable_text_is_refused_with_its_line(tmp_path, content, message, line):
    (tmp_path / "file").write_bytes(content)
    with pytest.raises(BadText, match=message) as error:
        read_text(tmp_path / "file", 1024)
    assert error.value.line == line


@pytest.mark.parametrize("save", (SAVED | UTF_16).values(), ids=SAVED | UTF_16)
@pytest.mark.parametrize("text", ["", "a", "Grüße: \x7f\n😀\n"])
def test_a_manifest_is_read_alike(save, text):
    assert decode_yaml(save(text)) == text


@pytest.mark.parametrize(
    ("content", "line"),
    [
        ("a\r\nb\r\nGrüße".encode("cp1252"), 3),
        ("ab".encode("utf-16-le"), 1),
        ("a\r\nb".encode("utf-16")[:-1], 2),
        ("ab".encode("utf-32"), 1),
        (b"a\n\0", 2),
    ],
    ids=["Windows-1252", "UTF-16 without a mark", "truncated", "UTF-32", "a final NUL"],
)
def test_an_unreadable_manifest_is_refused_with_its_line(content, line):
    with pytest.raises(BadText, match="save it with the UTF-8 encoding") as error:
        decode_yaml(content)
    assert error.value.line == line


@pytest.mark.django_db
def test_a_chaos_file_is_read_however_it_was_saved(tmp_path):
    World(workers=0)
    for save in SAVED.values():
        (tmp_path / "chaos.txt").write_bytes(save("\ntitle Grüße\nat\u00a010s kill etcd-0 for 20s\n"))
        call_command("chaos", "test", "start", str(tmp_path / "chaos.txt"))
        assert ChaosExperiment.objects.get().title == "Grüße"
        ChaosExperiment.objects.all().delete()
    (tmp_path / "chaos.txt").write_text("title One\nat 10s kill\u200b etcd-0\n", encoding="utf-8")
    with pytest.raises(CommandError, match=r"line 2: remove the invisible character U\+200B"):
        call_command("chaos", "test", "start", str(tmp_path / "chaos.txt"))


@pytest.mark.django_db
def test_chaos_start_without_an_experiment_lists_the_built_in_ones():
    World(workers=0)
    with pytest.raises(CommandError, match=r"specify the experiment to start: .* rolling-members"):
        call_command("chaos", "test", "start")


def zipped(files):
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, content in files.items():
            archive.writestr(name, content)
    return buffer.getvalue()


RUN = (FIXTURES / "6d0b96d3-why-three-run.cvz").read_bytes()
REPACKED = {
    "unpacked": lambda: gzip.decompress(RUN),
    "zipped by Finder": lambda: zipped({"run.cvz": RUN, "__MACOSX/._run.cvz": "", ".DS_Store": ""}),
    "zipped with a note": lambda: zipped({"Übung\\RUN.CVZ": RUN, "Übung\\note.txt": "hello"}),
    "unpacked and zipped": lambda: zipped({"run": gzip.decompress(RUN)}),
}


@pytest.mark.parametrize("repack", REPACKED.values(), ids=REPACKED)
def test_a_repacked_cluster_file_is_read_alike(repack):
    (header, checkpoint), (expected_header, expected) = read(io.BytesIO(repack())), read(io.BytesIO(RUN))
    assert (header, checkpoint.parts) == (expected_header, expected.parts)


def test_an_unusable_zip_of_a_cluster_file_is_refused(monkeypatch):
    for content, message in (
        (zipped({"a.cvz": RUN, "b.cvz": RUN}), "exactly one cluster file, but it contains 2"),
        (zipped({"a.cvz": RUN})[:-30], "damaged"),
        (zipped({"a.zip": zipped({"a.cvz": RUN})}), "not a cluster-viz cluster file"),
    ):
        with pytest.raises(BadFile, match=message):
            read(io.BytesIO(content))
    monkeypatch.setattr(container, "PLAIN_MAX", 1024)
    with pytest.raises(BadFile, match="too large"):
        read(io.BytesIO(zipped({"a.cvz": RUN})))


@contextmanager
def writes_fail_after(size):
    """Let the kernel fail a write part of the way through, as it does on a full disk."""
    limits, handler = resource.getrlimit(resource.RLIMIT_FSIZE), signal.signal(signal.SIGXFSZ, signal.SIG_IGN)
    resource.setrlimit(resource.RLIMIT_FSIZE, (size, limits[1]))
    try:
        yield
    finally:
        resource.setrlimit(resource.RLIMIT_FSIZE, limits)
        signal.signal(signal.SIGXFSZ, handler)


@pytest.mark.django_db
@pytest.mark.parametrize("command", [("cluster", "export", "test"), ("kubeconfig", "test", "--output")], ids=" ".join)
def test_a_failed_output_leaves_no_partial_file(tmp_path, monkeypatch, command):
    def write_to_full_disk(*args, **options):
        with writes_fail_after(100):
            write_file(*args, **options)

    World(workers=0)
    call_command(*command, str(tmp_path / "old"))
    earlier = (tmp_path / "old").read_bytes()
    monkeypatch.setattr(_command, "write_file", write_to_full_disk)
    for name in ("old", "new"):
        with pytest.raises(CommandError, match=f"cannot write {tmp_path / name}: File too large"):
            call_command(*command, str(tmp_path / name))
    assert {path.name: path.read_bytes() for path in tmp_path.iterdir()} == {"old": earlier}


def test_writing_keeps_links_permissions_and_pipes(tmp_path):
    (tmp_path / "file").touch(mode=0o600)
    (tmp_path / "link").symlink_to("file")
    write_file(tmp_path / "link", b"new")
    assert (tmp_path / "file").read_bytes() == b"new"
    assert stat.S_IMODE((tmp_path / "file").stat().st_mode) == 0o600
    os.mkfifo(tmp_path / "pipe")
    with open(os.open(tmp_path / "pipe", os.O_RDONLY | os.O_NONBLOCK), "rb") as pipe:
        write_file(tmp_path / "pipe", b"streamed")
        assert pipe.read() == b"streamed"


@pytest.mark.django_db
def test_a_page_that_cannot_write_a_file_returns_503(client, monkeypatch):
    World(workers=0)
    kubeconfigs.drop("test")
    monkeypatch.setattr(kubeconfigs, "write_file", full_disk)
    response = client.get(reverse("kubeconfig", args=["test"]))
    assert (response.status_code, "disk is full" in response.text) == (503, True)
