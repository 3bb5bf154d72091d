"""The files that the runtime adds to an image: /dev, /proc, /sys/fs/cgroup, the files in /etc, and volumes."""

import pytest

from core.kubernetes.runtime import quota
from core.kubernetes.runtime.records import User
from core.kubernetes.runtime.volume_mounts import DISK, EMPTY_DIR, HOST_PATH, NODE, VolumeMount, key_of
from tests.support.linux.kernel.node import Node, run

pytestmark = pytest.mark.quick

SCRATCH = VolumeMount("/data", "data", EMPTY_DIR, key_of("uid-pod-0", "data"))


def disk(**more):
    return VolumeMount("/data", "data", DISK, "disk-1", **more)


def on_node(path, folder, **more):
    return VolumeMount(path, "host", HOST_PATH, f"{NODE}worker-1", folder, **more)


@pytest.mark.parametrize(
    ("path", "content"),
    [
        ("/etc/hostname", "web\n"),
        ("/etc/hosts", "10.0.0.1\tweb\n"),
        ("/etc/resolv.conf", "nameserver 10.96.0.10\n"),
        ("/proc/1/cmdline", "sleep\0infinity\0"),
        ("/proc/self/cmdline", "cat\0/proc/self/cmdline\0"),
        ("/proc/sys/kernel/hostname", "web\n"),
        ("/sys/fs/cgroup/cpu.max", "25000 100000\n"),
        ("/sys/fs/cgroup/memory.max", "67108864\n"),
    ],
)
def test_a_file_has_this_content(path, content):
    config = {"hostname": "web", "hosts": "10.0.0.1\tweb\n", "resolv_conf": "nameserver 10.96.0.10\n"}
    assert run("cat", path, cpu_limit=250, memory_limit=64 << 20, **config) == (content, "", 0)


def test_proc_describes_the_processes_and_the_node():
    box = Node().idle(env={"COLOR": "blue"})
    assert "\0COLOR=blue\0" in box.exec("cat", "/proc/1/environ").out
    assert "CapEff:\t00000000a80425fb\n" in box.exec("cat", "/proc/1/status").out
    assert box.exec("cat", "/proc/cpuinfo").out.count("processor") == 4
    assert box.exec("cat", "/proc/meminfo").out.startswith("MemTotal:        8388608 kB\n")
    assert "shm /dev/shm tmpfs rw,relatime 0 0\n" in box.exec("cat", "/proc/mounts").out
    assert box.task.overlay.names("/proc")[:2] == ["1", "cpuinfo"]
    box.node.run(100)
    assert box.exec("cat", "/proc/uptime").out.startswith("120.00 ")
    assert "No such file" in box.exec("cat", "/proc/999/status").err


def test_a_command_writes_to_the_log_through_the_descriptor_of_pid_1():
    box = Node().idle()
    assert box.exec("tee", "/proc/1/fd/1", stdin="hello\n").status == 0
    assert box.log() == "hello\n"


def test_dev_tty_needs_a_terminal():
    assert "No such device or address" in run("cat", "/dev/tty").err


def test_a_container_that_changes_nothing_stores_nothing():
    box = Node().idle(volume_mounts=(SCRATCH, on_node("/host", "/")))
    assert box.exec("cat", "/etc/hosts", "/host/etc/hostname").out.endswith("worker-1\n")
    box.node.tasks.flush()
    assert (box.record.task.files, box.node.runtime.volumes.records) == ({}, {})


def test_a_change_to_etc_hosts_survives_the_worker():
    box = Node().idle(hosts="first\n")
    box.exec("tee", "-a", "/etc/hosts", stdin="second\n")
    box.node.restart()
    assert box.exec("cat", "/etc/hosts").out == "first\nsecond\n"


def test_the_termination_log_is_writable_at_any_path():
    box = Node().idle(message_path="/data/deep/why", read_only=True, user=User(1000), volume_mounts=(SCRATCH,))
    assert box.exec("tee", "/data/deep/why", stdin="no database").status == 0
    box.node.tasks.kill(box.record, box.node.now)
    assert box.record.message == "no database"


def test_containers_of_a_pod_share_dev_shm():
    node = Node()
    pod = node.pod()
    node.idle(pod=pod).exec("tee", "/dev/shm/x", stdin="shared")
    assert node.idle(pod=pod, name="d").exec("cat", "/dev/shm/x").out == "shared"
    assert node.idle().exec("cat", "/dev/shm/x").status == 1


def test_a_write_wakes_a_process_of_another_pod_that_waits_for_the_file():
    def waits(system):
        system.wait_for_file_change()
        system.write(system.read_file("/data/x"))

    node = Node({"cat": waits})
    reader = node.start("busybox", "cat", volume_mounts=(disk(),))
    node.idle(volume_mounts=(disk(),)).exec("tee", "/data/x", stdin="hello\n")
    assert reader.record.code == 0


def test_a_mount_follows_the_links_of_the_image_and_hides_its_files():
    mounts = (
        VolumeMount("/var/run/app", "a", EMPTY_DIR, "pod/u/a"),
        VolumeMount("/etc/nginx", "b", EMPTY_DIR, "pod/u/b"),
    )
    overlay = Node().idle("nginx", volume_mounts=mounts).task.overlay
    assert (overlay.origin("/run/app"), overlay.names("/etc/nginx")) == ("volume a (emptyDir)", [])


def test_nested_mounts_keep_their_own_files():
    inner = VolumeMount("/data/a/b", "inner", EMPTY_DIR, "pod/u/inner")
    box = Node().idle(volume_mounts=(inner, SCRATCH))
    box.exec("tee", "/data/a/b/x", stdin="1")
    assert box.task.overlay.names("/data") == ["a"]
    assert [box.node.runtime.volumes.get(key) is not None for key in (inner.key, SCRATCH.key)] == [True, False]


@pytest.mark.parametrize(
    "mount", [VolumeMount("/etc/passwd", "v", EMPTY_DIR, "pod/u/v"), on_node("/etc", "/etc/hosts")]
)
def test_a_directory_and_a_file_cannot_replace_each_other(mount):
    record = Node().idle("alpine:3.20", volume_mounts=(mount,)).record
    assert (record.code, record.reason) == (128, "StartError")
    assert f'to rootfs at "{mount.path}"' in record.message
    assert record.message.endswith("not a directory: unknown")


def test_a_new_disk_belongs_to_root_unless_the_pod_has_an_fs_group():
    user = User(1000, 1000, (1000, 2000))
    assert "Permission denied" in run("tee", "/data/x", user=user, volume_mounts=(disk(),)).err
    box = Node().idle(user=user, volume_mounts=(disk(group=2000),))
    assert box.exec("tee", "/data/x").status == 0
    found = {path: (inode.mode, inode.gid) for path, inode in box.task.overlay.walk("/data")}
    assert found == {"/data": (0o2775, 2000), "/data/lost+found": (0o2770, 2000), "/data/x": (0o644, 2000)}


@pytest.mark.parametrize(("is_lenient", "mode"), [(False, 0o660), (True, 0o600)])
def test_the_fs_group_is_applied_once_for_each_pod(is_lenient, mode):
    node, mounts = Node(), (disk(group=2000, group_if_mismatch=is_lenient),)
    pod = node.pod()
    node.idle(pod=pod, volume_mounts=mounts).write("/data/key", "x", 0o600)
    assert node.idle(pod=pod, name="d", volume_mounts=mounts).task.overlay.get("/data/key").mode == 0o600
    assert node.idle(volume_mounts=mounts).task.overlay.get("/data/key").mode == mode


def test_a_disk_is_full_at_its_capacity_until_it_is_resized():
    box = Node().idle(volume_mounts=(disk(capacity=8192),))
    assert "No space left on device" in box.exec("tee", "/data/x", stdin="x" * 9000).err
    box.node.runtime.resize_volume("disk-1", 1 << 20, box.node.now)
    assert box.exec("tee", "/data/x", stdin="x" * 9000).status == 0


def test_a_disk_that_another_node_has_taken_fails_to_write():
    box = Node().idle(volume_mounts=(disk(),))
    box.exec("tee", "/data/x", stdin="before")
    volumes = box.node.runtime.volumes
    volumes.disks["worker-2"] = type(box.node.disk)("worker-2")
    volumes.mount(box.record, "worker-2", box.node.now, lambda key: None)
    assert "Input/output error" in box.exec("tee", "/data/x", stdin="after").err
    assert volumes.get("disk-1").files["/x"].data == "before"


def test_the_files_of_all_containers_and_volumes_have_one_limit(monkeypatch):
    monkeypatch.setattr(quota, "CLUSTER_CONTENT_MAX", 25_000)
    node, data = Node(), "x" * 10_000
    first, second = node.idle(), node.idle(volume_mounts=(disk(),))
    assert first.exec("tee", "/tmp/x", stdin=data).status == second.exec("tee", "/data/x", stdin=data).status == 0
    refused = second.exec("tee", "/tmp/y", stdin=data).err
    assert "cluster-viz: a cluster can store 32 MiB of files" in refused
    assert "No space left on device" in refused
    node.runtime.remove_container(first.record, node.now)
    assert second.exec("tee", "/tmp/y", stdin=data).status == 0
