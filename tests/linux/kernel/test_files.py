"""The overlay and the file system: layers, mounts, permissions, links and limits."""

from dataclasses import replace

import pytest

from core.kubernetes.runtime.capabilities import DEFAULT_CAPABILITIES
from core.linux.kernel.errors import Errno, SystemCallError
from core.linux.kernel.filesystem import READ, WRITE, FileSystem
from core.linux.kernel.inodes import BLOCK, DIRECTORY, FILE, SYMLINK, WHITEOUT, Inode, Layer, with_parents
from core.linux.kernel.limits import CONTENT_MAX, DEPTH_MAX, INODES_MAX, STEPS_PER_UNIT
from core.linux.kernel.overlay import TOO_DEEP, TOO_MANY_FILES, TOO_MUCH_CONTENT, WRITABLE_LAYER, Overlay
from core.linux.kernel.spec import Mount, Spec
from tests.support.linux.kernel.node import Node

BASE = {"/etc/a": Inode(FILE, "base"), "/etc/conf/x": Inode(FILE, "x"), "/tmp": Inode(DIRECTORY, mode=0o1777)}


def root(**changes):
    """The files of a container, as root sees them."""
    data = {"/": Inode(DIRECTORY, mode=0o2777, gid=2000)}
    config = with_parents({"/key": Inode(FILE, "value")})
    closed = with_parents({"/f": Inode(FILE)})
    mounts = [
        Mount("/data", "data", lambda: data, capacity=3 * BLOCK),
        Mount("/srv/deep/closed", "closed", lambda: closed),
        Mount("/config", "config", lambda: config, read_only=True),
        Mount("/etc/key", "config", lambda: config, root="/key"),
    ]
    layers = [Layer("base", with_parents(BASE)), Layer("top", with_parents({"/etc/b": Inode(FILE, "top")}))]
    spec = Spec("c", "image", "busybox", "host", {}, layers, mounts, capabilities=frozenset(DEFAULT_CAPABILITIES))
    return FileSystem(Overlay(replace(spec, **changes), {}, lambda mount: None))


def user(files, uid=1000, groups=()):
    return replace(files, uid=uid, gid=uid, groups=groups)


def write(files, path, data="x", *, append=False):
    real, _ = files.open_for_writing(path, truncate=not append, exclusive=False, mode=0o666)
    files.write_at(real, None, data)


def read(files, path):
    return files.check(path, READ)[1].data


def failure(action, *args, **options):
    with pytest.raises(SystemCallError) as caught:
        action(*args, **options)
    return caught.value.notice or caught.value.errno


def test_writing_copies_a_file_up_and_leaves_the_image_alone():
    files = root()
    write(files, "/etc/a", "+", append=True)
    assert (read(files, "/etc/a"), BASE["/etc/a"].data, list(files.overlay.upper)) == ("base+", "base", ["/etc/a"])
    origins = [files.overlay.origin(path) for path in ("/etc/a", "/etc/b", "/etc/conf/x", "/config/key")]
    assert origins == [WRITABLE_LAYER, "top", "base", "config"]


def test_only_a_file_of_the_image_leaves_a_whiteout():
    files = root()
    write(files, "/tmp/new")
    for path in ("/tmp/new", "/etc/b"):
        files.remove(path, directory=False)
    assert files.overlay.upper == {"/etc/b": Inode(WHITEOUT)}
    assert files.listdir("/etc") == ["a", "conf", "key"]


@pytest.mark.parametrize("is_renamed", [False, True])
def test_a_directory_that_replaces_one_of_the_image_hides_its_files(is_renamed):
    files = root()
    files.remove("/etc/conf/x", directory=False)
    if is_renamed:
        files.mkdir("/tmp/new", 0o755)
        files.rename("/tmp/new", "/etc/conf")
    else:
        files.remove("/etc/conf", directory=True)
        files.mkdir("/etc/conf", 0o755)
    files.chmod("/etc/conf", 0o700)
    assert (files.listdir("/etc/conf"), failure(files.find, "/etc/conf/x")) == ([], Errno.ENOENT)
    files.rename("/etc/conf", "/tmp/moved")
    assert "conf" not in files.listdir("/etc")


@pytest.mark.parametrize(
    ("uid", "changes", "path", "errno"),
    [
        (0, {}, "/x", None),
        (0, {}, "/data/x", None),
        (0, {}, "/srv/deep/closed/x", None),
        (0, {}, "/config/x", Errno.EROFS),
        (0, {}, "/absent/x", Errno.ENOENT),
        (0, {}, "/tmp", Errno.EISDIR),
        (0, {}, "/etc/a/x", Errno.ENOTDIR),
        (0, {}, "/" + "n" * 256, Errno.ENAMETOOLONG),
        (0, {"read_only": True}, "/tmp/x", Errno.EROFS),
        (0, {"read_only": True}, "/data/x", None),
        (1000, {}, "/x", Errno.EACCES),
        (1000, {}, "/etc/a", Errno.EACCES),
        (1000, {}, "/tmp/x", None),
        (1000, {}, "/data/x", None),
        (1000, {}, "/srv/deep/closed/x", Errno.EACCES),
        (1000, {"read_only": True}, "/x", Errno.EROFS),
    ],
)
def test_who_may_write_where(uid, changes, path, errno):
    files = user(root(**changes), uid)
    if errno is None:
        write(files, path)
        assert read(files, path) == "x"
    else:
        assert failure(write, files, path) == errno


def test_the_owner_the_group_and_others_have_their_own_bits():
    files = root()
    write(files, "/tmp/f")
    files.chown("/tmp/f", 1000, 2000, follow=True)
    files.chmod("/tmp/f", 0o460)
    inode = files.find("/tmp/f")[1]
    users = user(files, 1000, [2000]), user(files, 1001, [2000]), user(files, 1002), files
    assert [(each.allows(inode, READ), each.allows(inode, WRITE)) for each in users] == [
        (True, False),
        (True, True),
        (False, False),
        (True, True),
    ]
    assert not root(capabilities=frozenset()).allows(inode, READ)
    assert (
        failure(users[1].chmod, "/tmp/f", 0o777)
        == failure(users[0].chown, "/tmp/f", 0, None, follow=True)
        == Errno.EPERM
    )


def test_a_sticky_directory_protects_the_files_of_other_users():
    files = root()
    write(user(files), "/tmp/f")
    other = user(files, 1001)
    assert failure(other.remove, "/tmp/f", directory=False) == failure(other.rename, "/tmp/f", "/tmp/g") == Errno.EPERM
    user(files).remove("/tmp/f", directory=False)


def test_a_setgid_directory_passes_its_group_on():
    files = user(root())
    files.mkdir("/data/d", 0o777)
    write(files, "/data/d/f")
    found = [files.find(path)[1] for path in ("/data/d", "/data/d/f")]
    assert [(each.uid, each.gid, each.mode) for each in found] == [(1000, 2000, 0o2755), (1000, 2000, 0o644)]


def test_links_and_dots_stay_inside_the_container():
    files = replace(root(), cwd="/tmp")
    for target, path in (("../../../etc", "up"), ("/etc/conf", "conf"), ("loop", "loop"), ("new", "dangling")):
        files.symlink(target, path)
    assert [files.resolve(path)[0] for path in ("up/a", "conf/../b", "/../../tmp/./")] == ["/etc/a", "/etc/b", "/tmp"]
    assert failure(files.find, "loop") == Errno.ELOOP
    assert failure(files.open_for_writing, "dangling", truncate=False, exclusive=True, mode=0o600) == Errno.EEXIST
    write(files, "dangling")
    assert (read(files, "new"), files.find("dangling", follow=False)[1].kind) == ("x", SYMLINK)


def test_renaming_moves_a_tree_and_copies_a_file_of_the_image_up():
    files = root()
    files.mkdir("/tmp/a", 0o755)
    write(files, "/tmp/ab")
    files.rename("/etc/a", "/tmp/a/f")
    files.rename("/tmp/a", "/moved")
    files.rename("/tmp/ab", "/etc/b")
    assert (read(files, "/moved/f"), read(files, "/etc/b"), files.listdir("/tmp")) == ("base", "x", [])
    assert files.listdir("/etc") == ["b", "conf", "key"]


@pytest.mark.parametrize(
    ("old", "new", "errno"),
    [
        ("/etc/a", "/data/a", Errno.EXDEV),
        ("/config/key", "/tmp/key", Errno.EXDEV),
        ("/etc/conf", "/etc/other", Errno.EXDEV),
        ("/config/key", "/config/other", Errno.EROFS),
        ("/data", "/other", Errno.EBUSY),
        ("/etc/a", "/etc/key", Errno.EBUSY),
        ("/etc/conf", "/etc/conf/inner", Errno.EINVAL),
        ("/etc/a", "/tmp", Errno.EISDIR),
        ("/tmp", "/etc/a", Errno.ENOTDIR),
        ("/etc/a", "/absent/", Errno.ENOTDIR),
        ("/tmp", "/etc/conf", Errno.ENOTEMPTY),
    ],
)
def test_a_rename_that_fails_changes_nothing(old, new, errno):
    files = root()
    assert (failure(files.rename, old, new), files.overlay.upper) == (errno, {})


def test_mounts_appear_in_their_parents_and_cannot_be_removed():
    files = root()
    assert (files.listdir("/"), files.listdir("/srv")) == (["config", "data", "etc", "srv", "tmp"], ["deep"])
    assert read(files, "/etc/key") == "value"
    assert (
        failure(files.remove, "/data", directory=True)
        == failure(files.remove, "/etc/key", directory=False)
        == Errno.EBUSY
    )
    assert failure(files.remove, "/tmp/.", directory=True) == Errno.EINVAL


def test_a_full_volume_still_lets_you_rename_and_overwrite():
    files = root()
    write(files, "/data/f")
    files.truncate("/data/f", 3 * BLOCK)
    assert (failure(write, files, "/data/g"), files.overlay.usage("/data")) == (Errno.ENOSPC, (3 * BLOCK, 3 * BLOCK))
    files.rename("/data/f", "/data/g")
    files.write_at("/data/g", 5, "y")
    assert read(files, "/data/g") == "x\0\0\0\0y"


def test_zeros_at_the_end_of_a_file_are_not_stored():
    files = root()
    write(files, "/tmp/f", "abcd")
    assert files.write_at("/tmp/f", 2, "", zeros=1 << 30) == (1 << 30) + 2
    inode = files.find("/tmp/f")[1]
    assert (inode.data, inode.size) == ("ab", (1 << 30) + 2)


def test_overwriting_zeros_counts_toward_the_limit_of_content():
    files = root()
    for path in ("/tmp/f", "/tmp/g"):
        write(files, path)
        files.truncate(path, CONTENT_MAX)
    files.write_at("/tmp/f", CONTENT_MAX - 10, "y")
    assert failure(files.write_at, "/tmp/g", 100, "y") == TOO_MUCH_CONTENT


def test_the_number_of_files_is_limited_and_renaming_them_all_is_cheap():
    files = root()
    files.mkdir("/d", 0o755)
    files.overlay.upper.update({f"/d/{number}": Inode(DIRECTORY) for number in range(INODES_MAX - 1)})
    assert failure(files.mkdir, "/more", 0o755) == TOO_MANY_FILES
    files.rename("/d", "/e")
    assert files.overlay.steps < 10 * INODES_MAX
    assert len(files.listdir("/e")) == INODES_MAX - 1


def test_the_depth_of_directories_and_the_length_of_a_lookup_are_limited():
    files = root()
    for depth in range(1, DEPTH_MAX + 1):
        files.mkdir("/d" * depth, 0o755)
    assert failure(files.mkdir, "/d" * (DEPTH_MAX + 1), 0o755) == failure(files.rename, "/d", "/tmp/d") == TOO_DEEP
    files.symlink("/d/.." * 300 + "/link", "/link")
    assert "1024 names" in failure(files.find, "/link")


def test_a_process_pays_for_the_inodes_that_a_call_passes_over():
    box = Node().idle()
    costs = []
    for count in (0, 3200):
        box.task.state.files.update({f"/home/{number}": Inode(FILE) for number in range(count)})
        before = box.task.state.unmeasured
        box.exec("ls", "/tmp")
        costs.append(box.task.state.unmeasured - before)
    assert costs[1] - costs[0] == 3200 // STEPS_PER_UNIT
