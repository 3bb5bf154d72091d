"""tar and gzip against Python's implementations, as a stream, and with hostile archives."""

import gzip
import io
import random
import tarfile

import pytest

from core.linux.kernel.encoding import from_bytes, to_bytes
from core.linux.kernel.limits import CONTENT_MAX
from core.linux.programs.files import tar_format
from tests.support.linux.kernel.node import START, Node
from tests.support.linux.programs.tools.container import BUSYBOX, GNU

LONG = "/".join(["directory-with-a-long-name"] * 5) + "/file"
CONTENT = random.Random(1).randbytes(150_001)


def archive(*members, format=tarfile.PAX_FORMAT):
    """Each member is a name, its content, and other fields of its header."""
    stream = io.BytesIO()
    with tarfile.open(fileobj=stream, mode="w", format=format) as made:
        for name, content, fields in members:
            info = tarfile.TarInfo(name)
            for field, value in {"size": len(content), **fields}.items():
                setattr(info, field, value)
            made.addfile(info, io.BytesIO(content))
    return from_bytes(stream.getvalue())


@pytest.mark.parametrize("format", [tarfile.PAX_FORMAT, tarfile.USTAR_FORMAT, tarfile.GNU_FORMAT])
def test_tar_extracts_what_kubectl_cp_sends(format):
    box = Node().idle()
    data = archive((LONG, CONTENT, {"mode": 0o750, "uid": 501, "mtime": 5}), ("é", b"", {}), format=format)
    assert box.exec("tar", "-xmf", "-", "-C", "/tmp", stdin=data) == ("", "", 0)
    inode = box.task.overlay.get(f"/tmp/{LONG}")
    assert (inode.data + "\0" * inode.zeros, inode.mode, inode.uid, inode.mtime) == (
        from_bytes(CONTENT),
        0o750,
        501,
        START,
    )
    assert box.task.overlay.get("/tmp/\xc3\xa9")


def test_tar_extracts_each_file_as_it_arrives():
    box = Node().idle()
    data, command = archive(("a", b"first", {}), ("b", b"second", {})), box.command("tar", "xf", "-", "-C", "/tmp")
    for start in range(0, 1024, 100):
        command.stdin.write(data[start : min(start + 100, 1024)])
        box.node.run()
    assert (box.task.overlay.names("/tmp"), command.status) == (["a"], None)
    command.stdin.write(data[1024:3072])
    box.node.run()
    assert (box.task.overlay.get("/tmp/b").data, command.status) == ("second", 0)


@pytest.mark.parametrize(
    ("image", "flags", "notice"),
    [(BUSYBOX, "cf", "removing leading '/'"), (GNU, "czf", "Removing leading `/'")],
)
def test_tar_writes_what_kubectl_cp_reads(image, flags, notice):
    box = Node().idle(image, files={f"/tmp/{LONG}": from_bytes(CONTENT)})
    box.exec("ln", "-s", LONG, "/tmp/link")
    result = box.exec("tar", flags, "-", "/tmp")
    assert (result.err, result.status) == (f"tar: {notice} from member names\n", 0)
    with tarfile.open(fileobj=io.BytesIO(to_bytes(result.out))) as read:
        assert read.extractfile(f"tmp/{LONG}").read() == CONTENT
        assert (read.getmember("tmp/link").linkname, read.getmember("tmp").mode) == (LONG, 0o1777)


@pytest.mark.parametrize(("image", "names", "status"), [(BUSYBOX, ["absolute", "escaped"], 0), (GNU, ["absolute"], 2)])
def test_names_do_not_lead_out_of_the_directory(image, names, status):
    box, data = Node().idle(image), archive(("../../escaped", b"x", {}), ("/absolute", b"x", {}))
    assert box.exec("tar", "xf", "-", "-C", "/tmp", stdin=data).status == status
    assert sorted(box.task.state.files) == [f"/tmp/{name}" for name in names]


def test_a_member_is_not_written_through_a_link_of_the_archive():
    box = Node().idle()
    data = archive(("etc", b"", {"type": tarfile.SYMTYPE, "linkname": "/etc"}), ("etc/passwd", b"x", {}))
    assert box.exec("tar", "xf", "-", "-C", "/tmp", stdin=data).status == 1
    assert sorted(box.task.state.files) == ["/tmp/etc", "/tmp/etc/passwd"]


@pytest.mark.parametrize(
    ("flags", "data", "message"),
    [
        ("xf", archive(("f", b"x" * 2000, {}))[:1500], "tar: short read"),
        ("xf", "x" * 1024, "tar: invalid tar magic"),
        ("xf", tar_format.encode(tar_format.Member("f", "0", size=1 << 59)), "tar: short read"),
        ("xf", tar_format.encode(tar_format.Member("f", "x", size=1 << 30)), "cluster-viz: a tar header of more than"),
        ("xf", archive(("d/" * 3000 + "f", b"", {})), "cluster-viz: directories can be nested 64 levels deep"),
        ("xf", archive(("f", b"", {"type": tarfile.LNKTYPE})), "cluster-viz: f: a hard link is not simulated"),
        ("xf", archive(("f", b"x" * (CONTENT_MAX + 1), {})), "cluster-viz: a container or volume can store 4 MiB"),
        ("xzf", from_bytes(gzip.compress(bytes(20 << 20), 1)), "cluster-viz: unpacking more than 4 MiB with gzip"),
        ("xzf", from_bytes(gzip.compress(CONTENT))[:99], "tar: unexpected end of file"),
        ("xzf", "\x1f\x8b" + "x" * 99, "tar: corrupted data"),
    ],
    ids=lambda value: value[:30] if value.isprintable() else "",
)
def test_a_hostile_archive_fails_with_a_message(flags, data, message):
    result = Node(strict=False).idle().exec("tar", flags, "-", "-C", "/tmp", stdin=data)
    assert message in result.err
    assert result.status


def test_gzip_and_python_read_each_other():
    box = Node().idle()
    assert gzip.decompress(to_bytes(box.exec("gzip", stdin=from_bytes(CONTENT)).out)) == CONTENT
    assert box.exec("zcat", stdin=from_bytes(gzip.compress(b"one") + gzip.compress(b"two"))) == ("onetwo", "", 0)
