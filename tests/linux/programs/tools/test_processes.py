"""The tools for processes, users and the system."""

import pytest

from core.kubernetes.runtime.records import User
from core.kubernetes.runtime.volume_mounts import EMPTY_DIR, VolumeMount, key_of
from core.linux.kernel import usage
from core.linux.kernel.errors import Signal
from core.linux.kernel.inodes import EXECUTABLE
from core.linux.kernel.processes import send_signal
from core.linux.kernel.version import KERNEL_VERSION
from tests.support.linux.kernel.node import START, Node
from tests.support.linux.programs.tools.container import BUSYBOX, GNU, container


@pytest.mark.parametrize(
    ("image", "command", "expected"),
    [
        (BUSYBOX, "ps", "PID   USER     TIME  COMMAND\n    1 root      0:00 sleep infinity\n    2 root      0:00 ps\n"),
        (BUSYBOX, "ps -o pid=,comm=,etime=", "    1 sleep             1:40\n    2 ps                0:00\n"),
        (GNU, "ps -fp 1", "UID          PID    PPID  C STIME TTY          TIME CMD\n"
                          "root           1       0  0 00:00 ?        00:00:00 sleep infinity\n"),
        (GNU, "ps aux --sort=-pid", "USER         PID %CPU %MEM    VSZ   RSS TTY      STAT START   TIME COMMAND\n"
                        "root           2  0.0  0.0   4480  1024 ?        Rs   00:01   0:00 ps aux --sort=-pid\n"
                        "root           1  0.0  0.0   4480  1024 ?        Ss   00:00   0:00 sleep infinity\n"),
        (GNU, "ps -C sleep -o etime= -o cmd=", "      01:40 sleep infinity\n"),
        (GNU, "pgrep -af inf", "1 sleep infinity\n"),
        (BUSYBOX, "pidof sleep", "1\n"),
        (BUSYBOX, "date", "Thu Jan  1 00:01:40 UTC 2026\n"),
        (GNU, "date -d yesterday +%F", "2025-12-31\n"),
        (BUSYBOX, "hostname", "web\n"),
        (BUSYBOX, "hostname -i", "10.0.0.7\n"),
        (GNU, "hostname -f", "web.app.default.svc.cluster.local\n"),
        (BUSYBOX, "uname -snr", f"Linux web {KERNEL_VERSION}\n"),
        (GNU, "id www-data", "uid=33(www-data) gid=33(www-data) groups=33(www-data)\n"),
        (GNU, "whoami", "root\n"),
        (BUSYBOX, "nproc", "4\n"),
        (GNU, "uptime -p", "up 2 minutes\n"),
        (BUSYBOX, "sysctl kernel.hostname", "kernel.hostname = web\n"),
        (BUSYBOX, "busybox basename /a/b", "b\n"),
        (GNU, "gosu www-data:0 id -un", "www-data\n"),
        (GNU, "su -s /bin/sh -c whoami nobody", "nobody\n"),
        (GNU, "tini -- nice -n 5 nohup setsid printenv HOSTNAME", "web\n"),
    ],
)  # fmt: skip
def test_a_command_prints_this(image, command, expected):
    box = container(image, hostname="web", hosts="10.0.0.7\tweb.app.default.svc.cluster.local\tweb\n")
    box.node.run(100)
    assert box.exec(*command.split()) == (expected, "", 0)


@pytest.mark.parametrize(
    ("image", "script", "expected", "seconds"),
    [
        (BUSYBOX, "timeout 2 sleep 9 2>&-; echo $?", "143\n", 2),
        (GNU, "timeout 2 sh -c 'sleep 9; echo late'; echo $?; pgrep -c sleep", "124\n1\n", 2),
        (GNU, "timeout -k 3 2 sh -c 'trap \"\" TERM; sleep 9'; echo $?", "137\n", 5),
        (GNU, "timeout 9 sh -c 'exit 3'; echo $?", "3\n", 0),
        (BUSYBOX, "/bin/time sleep 62 2>&1 | head -1", "real\t1m 2.00s\n", 62),
        (BUSYBOX, "sleep 1m 0.5; usleep 500000", "", 61),
        (BUSYBOX, "sleep 9 & pkill -9 -f '^sleep 9'; wait $!; echo $?; pkill absent; echo $?", "137\n1\n", 0),
        (BUSYBOX, "sleep 9 & usleep 1; killall -HUP sleep; wait $!; echo $?; pidof sleep", "129\n1\n", 0),
        (BUSYBOX, "nohup sleep 3 & sleep 1; kill -HUP $!; wait $!; echo $?", "0\n", 3),
        (BUSYBOX, "seq 4 | xargs -n 1 -P 4 sleep", "", 4),
        (BUSYBOX, "flock /l sleep 2.9 & sleep 1; flock -n /l true; echo $?; flock /l echo free", "1\nfree\n", 3),
        (GNU, "exec 9>/l; flock -s 9; flock -sn /l echo both; flock -w 2 /l true; echo $?", "both\n1\n", 2),
        (BUSYBOX, "timeout 3 watch -t echo x", "\x1b[H\x1b[Jx\n" * 2, 3),
        (BUSYBOX, "top -b -n 2 -d 1 | grep -c 'infinit[y]'", "2\n", 1),
        (GNU, "top -bn1 | grep -c '^Tasks:'; free -m | awk '/Mem/ {print $2}'", "1\n8192\n", 0),
        (BUSYBOX, "echo '$A ${A}x $B $' | A=1 envsubst; echo '$A $B' | A=1 B=2 envsubst '$B'", "1 1x  $\n$A 2\n", 0),
        (BUSYBOX, "addgroup -g 70 app; adduser -D -G app bob; su bob -c 'id; echo $HOME'",
         "uid=1000(bob) gid=70(app) groups=70(app)\n/home/bob\n", 0),
        (GNU, "useradd -m -u 1234 bob; stat -c %U:%g /home/bob; useradd bob; echo $?", "bob:1234\n9\n", 0),
        (BUSYBOX, "echo 'echo ran' >/s; chmod +x /s; env /s; env -i sh -c 'echo ${HOME-unset}'", "ran\nunset\n", 0),
    ],
)  # fmt: skip
def test_a_script_prints_this_in_this_time(image, script, expected, seconds):
    box = container(image)
    assert box.sh(script).out == expected
    assert box.node.now - START == pytest.approx(seconds, abs=0.1)


@pytest.mark.parametrize(
    ("image", "command", "err", "status"),
    [
        (GNU, "date -s 2030-01-01", "date: cannot set date: Operation not permitted\n", 1),
        (BUSYBOX, "hostname other", "hostname: sethostname: Operation not permitted\n", 1),
        (
            BUSYBOX,
            "sysctl -w kernel.hostname=x",
            "sysctl: error setting key 'kernel.hostname': Read-only file system\n",
            1,
        ),
        (BUSYBOX, "whoami", "whoami: unknown uid 1000\n", 1),
        (BUSYBOX, "su", "su: must be suid to work properly\n", 1),
        (GNU, "gosu root id", 'error: failed switching to "root": operation not permitted\n', 1),
        (BUSYBOX, "killall absent", "killall: absent: no process killed\n", 1),
        (BUSYBOX, "killall", "killall: you need to specify whom to kill\n", 1),
        (BUSYBOX, "busybox absent", "absent: applet not found\n", 127),
        (GNU, "top", "top: failed tty get\n", 1),
        (BUSYBOX, "tini absent", "[FATAL tini (3)] exec absent failed: No such file or directory\n", 127),
    ],
)
def test_a_command_fails_like_this(image, command, err, status):
    box = Node().idle(image, user=User(1000, 3000, (3000,)))
    name = command.split()[0]
    box.write(f"/usr/local/bin/{name}", EXECUTABLE + name, 0o755)
    assert box.exec(*command.split())[1:] == (err, status)


def test_id_shows_the_numbers_of_a_security_context():
    assert Node().idle(user=User(1000, 3000, (2000, 3000))).exec("id").out == "uid=1000 gid=3000 groups=2000,3000\n"


@pytest.mark.parametrize(
    ("command", "advice"),
    [("pip install x", "Describing an image"), ("nano f", "sed -i")],
)
def test_package_managers_and_editors_say_what_to_use(command, advice):
    box = container(GNU)
    result = box.exec(*command.split())
    assert (result.err, result.status) == (f"cluster-viz: {box.task.state.notices[0]}\n", 125)
    assert advice in result.err


def test_date_prints_utc_and_warns_if_it_does_not_know_the_time_zone():
    box = Node().idle(GNU, env={"TZ": "Europe/Berlin"})
    assert box.exec("date", "+%R %Z") == ("00:00 UTC\n", "", 0)
    assert box.task.state.notices == ["the time zone Europe/Berlin is not simulated, so date prints UTC"]


def test_date_and_hostname_change_nothing():
    box = Node().idle()
    before = box.task.state.changes
    assert [box.exec(*argv).status for argv in (["date"], ["hostname", "-i"])] == [0, 0]
    assert box.task.state.changes == before


def test_a_lock_on_a_volume_holds_across_containers():
    node = Node()
    pod, mounts = node.pod(), (VolumeMount("/data", "data", EMPTY_DIR, key_of("uid-pod-0", "data")),)
    node.start(BUSYBOX, "flock", "/data/l", "sleep", "5", pod=pod, volume_mounts=mounts)
    other = node.idle(pod=pod, name="other", volume_mounts=mounts)
    node.restart()
    assert (other.exec("flock", "/data/l", "true").status, node.now - START) == (0, pytest.approx(5, abs=0.5))


@pytest.mark.parametrize("init", ["tini", "dumb-init"])
def test_an_init_passes_sigterm_on_to_a_program_that_would_ignore_it_as_pid_1(init):
    box = Node().start(
        BUSYBOX, "sh", "-c", f"sleep 1; exec /{init} -- sleep 999", files={f"/{init}": EXECUTABLE + init}
    )
    box.exec("chmod", "+x", f"/{init}")
    box.node.run(2)
    send_signal(box.node.kernel, box.task, box.task.processes[1], Signal.TERM, from_outside=True)
    box.node.run()
    assert box.record.code == 143


@pytest.mark.parametrize(
    ("arguments", "millis", "mib"),
    [
        ("--cpu 2", 2000, 0),
        ("-c 1 --vm 1 --vm-bytes 250M", 2000, 250),
        ("--vm 2 --vm-bytes 1G --vm-hang 1", 666, 2048),
        ("--vm 1 --vm-bytes 512K --vm-hang 0", 0, 0.5),
        ("--cpu 99999999999", 1e9, 0),
        ("-cpus 2 -mem-total 1100Mi -mem-alloc-size 100Mi", 2000, 1100),
        ("--vm-bytes much --cpu -1", 0, 0),
        ("-mem-total much", 0, 0),
        ("", 0, 0),
    ],
)
def test_stress_uses_what_its_arguments_say_when_a_shell_starts_it(arguments, millis, mib):
    box = Node().start("polinux/stress", "sh", "-c", f"stress {arguments}; sleep infinity")
    box.node.run(5)
    state = box.task.state
    assert (usage.declared_millis(state), usage.memory_mib(state), box.node.kernel.next_due()) == (millis, mib, None)


def test_stress_ends_after_its_timeout():
    box = Node().start("polinux/stress", "stress", "--cpu", "1", "--timeout", "10s")
    box.node.run(20)
    assert (box.record.exits_at, box.record.code) == (START + 10, 0)
    assert box.log() == (
        "stress: info: [1] dispatching hogs: 1 cpu, 0 io, 0 vm, 0 hdd\n"
        "stress: info: [1] successful run completed in 10s\n"
    )


@pytest.mark.parametrize(
    ("image", "arguments", "seconds"),
    [
        ("polinux/stress", "stress --vm 1 --vm-bytes 250M --vm-hang 1", 0),
        ("vish/stress", "/stress -mem-total 500Mi -mem-alloc-size 30Mi -mem-alloc-sleep 1s", 3),
    ],
)
def test_stress_is_killed_at_the_memory_limit(image, arguments, seconds):
    box = Node().start(image, *arguments.split(), memory_limit=100 << 20)
    box.node.run(60)
    assert (box.record.reason, box.record.exits_at) == ("OOMKilled", START + seconds)
