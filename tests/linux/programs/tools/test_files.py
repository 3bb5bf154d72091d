"""The file tools with what only a container has: volumes, users, limits, and the layers of an image."""

import re

import pytest

from core.kubernetes.runtime.records import User
from core.kubernetes.runtime.volume_mounts import DISK, VolumeMount
from core.linux.kernel.inodes import DIRECTORY, FILE, Inode
from tests.support.linux.kernel.node import START, Node
from tests.support.linux.programs.tools.container import BUSYBOX, GNU, container

DATA = VolumeMount("/data", "data", DISK, "disk-1", capacity=1 << 30)
SOMEBODY = User(1000, 3000, (2000, 3000))


@pytest.mark.parametrize(
    ("image", "script", "expected"),
    [
        (
            BUSYBOX,
            "fallocate -l 256M /data/f; df -h /data | tail -1 | tr -s ' ' | cut -d' ' -f2-",
            "1.0G 256.0M 768.0M 25% /data\n",
        ),
        (GNU, "df -h /data | tail -1 | tr -s ' ' | cut -d' ' -f2-", "1.0G 0 1.0G 0% /data\n"),
        (BUSYBOX, "df | head -1", "Filesystem           1K-blocks      Used Available Use% Mounted on\n"),
        (BUSYBOX, "df -P / | head -1", "Filesystem           1024-blocks    Used Available Capacity Mounted on\n"),
        (BUSYBOX, "mount | grep -c ' on /data type ext4 (rw'", "1\n"),
        (BUSYBOX, "mountpoint /data; mountpoint /tmp; echo $?", "/data is a mountpoint\n/tmp is not a mountpoint\n1\n"),
        (GNU, "findmnt -n -o TARGET,FSTYPE -T /data/lost+found; findmnt /tmp; echo $?", "/data ext4\n1\n"),
        (BUSYBOX, "mount -t tmpfs x /tmp", "mount: permission denied (are you root?)\n"),
        (GNU, "umount /data", "umount: /data: must be superuser to unmount.\n"),
        (BUSYBOX, "mkdir /d; echo x >/d/f; chown 7 /d/f; mv /d /data; ls /d; stat -c %u /data/d/f",
         "ls: /d: No such file or directory\n7\n"),
        (BUSYBOX, "mv /var /moved; ls -d /var /moved", "ls: /var: No such file or directory\n/moved\n"),
        (BUSYBOX, "touch /data/f; rm -rf /data; ls /data", "rm: can't remove '/data': Device or resource busy\n"),
        (BUSYBOX, "cp /etc/passwd /etc/hosts", "cp: can't create '/etc/hosts': File exists\n"),
        (GNU, "rm -rf /", "rm: it is dangerous to operate recursively on '/'\n"
                          "rm: use --no-preserve-root to override this failsafe\n"),
        (BUSYBOX, "cd /tmp; touch a b; echo y | rm -i a b; ls", "rm: remove 'a'? rm: remove 'b'? b\n"),
        (GNU, "mkdir /d; touch /d/f; chown -R www-data: /d; chgrp 5 /d; stat -c %U:%G /d /d/f",
         "www-data:tty\nwww-data:www-data\n"),
        (BUSYBOX, "touch /data/f; find / -xdev -path /data/f; find /data -user root -name f", "/data/f\n"),
        (BUSYBOX, "cd /tmp; ln -s . self; find -L .", ".\nfind: ./self: Too many levels of symbolic links\n"),
        (GNU, "echo x >/f; cat /f >>/f", "cat: /f: input file is output file\n"),
        (BUSYBOX, "echo x | less; echo y >/f; more /f; sync; which ls absent; echo $?", "x\ny\n/bin/ls\n1\n"),
        (BUSYBOX, "ln /etc/passwd /tmp/x", "cluster-viz: a hard link (ln without -s) is not simulated\n"),
        (BUSYBOX, "ls -Q", "cluster-viz: the option -Q of ls is not simulated\n"),
        (BUSYBOX, "ls -l /dev/null | cut -c-42", "crw-rw-rw-    1 root     root        1,   \n"),
        (BUSYBOX, "cd /tmp; mkdir -p a/b c; touch a/f .h; ln -s a z; tree",
         ".\n|-- a\n|   |-- b\n|   `-- f\n|-- c\n`-- z -> a\n\n5 directories, 1 file\n"),
        (BUSYBOX, "(echo a; dd if=/dev/zero bs=1M count=9 status=none) >/f; stat -c %s /f", "9437186\n"),
    ],
)  # fmt: skip
def test_a_script_prints_this(image, script, expected):
    assert container(image, volume_mounts=(DATA,)).sh(f"exec 2>&1; {script}").out == expected


@pytest.mark.parametrize(
    ("image", "command", "message"),
    [
        (BUSYBOX, "touch /x", "touch: /x: Permission denied"),
        (GNU, "mkdir -p /x/y", "mkdir: cannot create directory '/x': Permission denied"),
        (BUSYBOX, "ls /root", "ls: can't open '/root': Permission denied"),
        (GNU, "find /root", "find: '/root': Permission denied"),
        (GNU, "du /root", "du: cannot read directory '/root': Permission denied"),
        (BUSYBOX, "chown 1000 /tmp", "chown: /tmp: Operation not permitted"),
        (GNU, "chmod 777 /etc", "chmod: changing permissions of '/etc': Operation not permitted"),
        (GNU, "rm /etc/passwd", "rm: cannot remove '/etc/passwd': Permission denied"),
    ],
)
def test_a_user_is_refused(image, command, message):
    assert Node().idle(image, user=SOMEBODY).exec(*command.split())[1:] in ((f"{message}\n", 1), (f"{message}\n", 2))


def test_mktemp_creates_private_files_with_different_names():
    box = Node().idle()
    paths = [box.exec("mktemp", *flags).out[:-1] for flags in ([], [], ["-d"])]
    assert len({path for path in paths if re.fullmatch(r"/tmp/tmp\.\w{6}", path)}) == 3
    assert [box.task.overlay.get(path).mode for path in paths] == [0o600, 0o600, 0o700]


def test_dd_writes_gigabytes_that_cost_the_host_nothing():
    box = Node().idle(GNU)
    result = box.sh("dd if=/dev/zero of=/f bs=1M count=2000 && cp /f /g")
    assert result.err.split("\n")[1:3] == [
        "2000+0 records out",
        "2097152000 bytes (2.1 GB, 2.0 GiB) copied, 4.1943 s, 500 MB/s",
    ]
    assert [(inode.data, inode.size) for inode in box.task.state.files.values()] == [("", 2000 << 20)] * 2
    assert 4 <= box.node.now - START < 5


@pytest.mark.parametrize(
    "command",
    ["dd if=/dev/zero of=/data/f bs=1M", "dd if=/dev/urandom of=/data/f bs=1G count=2", "fallocate -l 2G /data/f"],
)
def test_a_command_fills_a_volume(command):
    box = Node().idle(volume_mounts=(DATA,))
    result = box.exec(*command.split())
    assert ("No space left on device" in result.err, result.status) == (True, 1)
    assert box.task.overlay.usage("/data") == (1 << 30, 1 << 30)


@pytest.mark.parametrize("command", ["dd if=/dev/zero of=/dev/shm/f bs=1M count=50", "fallocate -l 50M /dev/shm/f"])
def test_a_file_in_memory_trips_the_memory_limit(command):
    box = Node().start(BUSYBOX, *command.split(), memory_limit=32 << 20)
    box.node.run(1)
    assert (box.record.code, box.record.reason, box.log()) == (137, "OOMKilled", "")


def test_dd_from_zero_to_null_keeps_a_core_busy_without_a_timer():
    box = Node().start(BUSYBOX, "dd", "if=/dev/zero", "of=/dev/null")
    assert ([each.cpu_millis for each in box.task.state.processes], box.node.kernel.next_due()) == ([1000], None)


def test_recursive_tools_handle_the_deepest_tree():
    box = Node(strict=False).idle()
    tree = {"/t" + "/d" * depth: Inode(DIRECTORY, mode=0o755) for depth in range(64)}
    box.task.state.files.update(tree | {f"/t/{number}": Inode(FILE) for number in range(36)})
    script = "cp -a /t /u && chmod -R 700 /u && tar c /u 2>/dev/null | tar t | wc -l && find /u | wc -l && rm -r /t /u"
    assert box.sh(script, seconds=3600) == ("100\n100\n", "", 0)
    assert box.task.state.files == {}


@pytest.mark.parametrize(
    ("argv", "message"),
    [
        (["find", ".", *["("] * 500, "-true"], "nested more than 50 levels"),
        (["find", ".", *["-true"] * 5000], "more than 2000 arguments"),
        (["find", "/tmp", "-name", "*" * 100_000], "a pattern of more than"),
        (["mkdir", "-p", "a/" * 100_000], "directories can be nested"),
        (["cp", "/dev/urandom", "/tmp/f"], "can store 4 MiB"),
        (["truncate", "-s", "9" * 30, "/tmp/f"], "invalid number"),
        (["dd", "if=/dev/zero", "of=/tmp/f", "bs=1P", "seek=1P", "count=1P"], "No space left on device"),
        (["date", "-d", "@" + "9" * 30], "invalid date"),
        (["date", "+" + "%99c" * 5000], "a format of more than 4096 bytes"),
        (["xargs", "-0"], "argument line too long"),
    ],
    ids=lambda value: value[0] if isinstance(value, list) else "",
)
def test_huge_input_fails_with_a_message(argv, message):
    result = Node(strict=False).idle().exec(*argv, stdin="x" * 200_000, seconds=3600)
    assert message in result.err
    assert result.status
