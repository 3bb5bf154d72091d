"""What a container's process and the commands beside it find: variables, files, programs; and what is refused or told."""

import pytest

from core.kubernetes.kubelet.serving import container_id, read_log
from core.lib.kube.podlogs import LogOptions
from tests.support.kubernetes.kubelet.pods import container, events, make_pod, messages, ready, sh, status
from tests.support.soak import in_soak
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

NEVER = {"restartPolicy": "Never"}


def printed(world: World, name: str = "web") -> list[str]:
    pod = world.get("pods", "default", name)
    disk = world.host.disks["worker-1"]
    return read_log(disk, container_id(pod, pod["spec"]["containers"][0]["name"]), LogOptions(), world.now).text.split(
        "\n"
    )


def played(**more) -> World:
    world = World(workers=1)
    world.create("pods", make_pod(**more))
    world.run(8)
    return world


@pytest.mark.soak
@pytest.mark.parametrize(
    ("image", "command", "code", "words"),
    [
        pytest.param("busybox", ["notexist"], 128, 'exec: "notexist": executable file not found in $PATH', id="name"),
        pytest.param("nginx", ["/bin/nosuch"], 128, 'exec: "/bin/nosuch": stat /bin/nosuch: no such file', id="path"),
        pytest.param("busybox", ["sleeep", "1000"], 128, 'exec: "sleeep"', id="typo"),
        pytest.param("registry.k8s.io/pause:3.10", sh("echo a"), 128, 'exec: "sh"', id="image-without-a-shell"),
    ],
)
def test_program_that_the_image_lacks_cannot_be_started(image: str, command: list[str], code: int, words: str) -> None:
    world = played(image=image, command=command, spec=NEVER)
    ended = container(world)["state"]["terminated"]
    assert (ended["exitCode"], ended["reason"], status(world)["phase"]) == (code, "StartError", "Failed")
    assert words in ended["message"]
    assert any(text.startswith("Error: failed to create containerd task") for text in messages(world))
    assert "Started" not in events(world)


def test_arguments_pass_through_the_entry_point() -> None:
    world = played(image="nginx:1.27", args=sh("echo out; exit 3"), spec=NEVER)
    assert container(world)["state"]["terminated"]["exitCode"] == 3
    assert printed(world) == ["out", ""]


def test_environment_is_printed_whole() -> None:
    world = played(image="busybox", command=["printenv"], env=[{"name": "FOO", "value": "x y"}], spec=NEVER)
    lines = printed(world)
    assert {"FOO=x y", "HOSTNAME=web", "HOME=/root", "KUBERNETES_SERVICE_PORT=443"} <= set(lines)


def test_api_server_is_known_in_every_namespace() -> None:
    world = World(workers=1)
    world.create("namespaces", {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "other"}})
    world.run(1)
    pod = make_pod(image="busybox", command=sh('test -n "$KUBERNETES_SERVICE_HOST"'), spec=NEVER)
    pod["metadata"]["namespace"] = "other"
    pod["spec"]["enableServiceLinks"] = False
    world.create("pods", pod)
    world.run(2)
    assert world.get("pods", "other", "web")["status"]["phase"] == "Succeeded"


def test_exec_probe_sees_the_container_s_variables() -> None:
    probe = {"exec": {"command": sh('test -n "$FOO"')}, "periodSeconds": 2, "failureThreshold": 1}
    world = played(env=[{"name": "FOO", "value": "x"}], livenessProbe=probe, readinessProbe=probe)
    world.run(30)
    assert (ready(world), container(world)["restartCount"]) == (True, 0)


def test_exec_probe_sees_what_post_start_wrote() -> None:
    hook = {"postStart": {"exec": {"command": sh("echo hi > /tmp/started")}}}
    probe = {"exec": {"command": ["cat", "/tmp/started"]}, "periodSeconds": 2}
    assert ready(played(lifecycle=hook, readinessProbe=probe))


def test_failing_post_start_hook_kills_the_container() -> None:
    world = played(lifecycle={"postStart": {"exec": {"command": sh("exit 9")}}})
    assert {"FailedPostStartHook", "Killing"} <= set(events(world))
    assert container(world)["restartCount"] > 0
    assert "PostStartHook failed" in messages(world)


@pytest.mark.soak
@pytest.mark.parametrize(
    ("script", "more", "message"),
    [
        pytest.param("echo bye > /dev/termination-log; exit 4", {}, "bye\n", id="file"),
        pytest.param("echo ok > /x; exit 0", {"terminationMessagePath": "/x"}, "ok\n", id="path"),
        pytest.param(
            "echo a; echo b; exit 1", {"terminationMessagePolicy": "FallbackToLogsOnError"}, "a\nb\n", id="log-on-error"
        ),
        pytest.param("echo a", {"terminationMessagePolicy": "FallbackToLogsOnError"}, None, id="no-log-on-success"),
        pytest.param("echo a; exit 1", {}, None, id="none"),
    ],
)
def test_termination_message_is_told(script: str, more: dict, message: str | None) -> None:
    world = played(image="busybox", command=sh(script), spec=NEVER, **more)
    assert container(world)["state"]["terminated"].get("message") == message


@pytest.mark.parametrize(
    ("image", "context", "why"),
    [
        pytest.param(
            "nginx", {"runAsNonRoot": True}, "container has runAsNonRoot and image will run as root", id="root"
        ),
        pytest.param(
            "busybox",
            {"runAsNonRoot": True, "runAsUser": 0},
            "container's runAsUser breaks non-root policy",
            id="root-asked-for",
        ),
        pytest.param("busybox", {"runAsNonRoot": True, "runAsUser": 1000}, None, id="somebody"),
        pytest.param("registry.k8s.io/pause:3.10", {"runAsNonRoot": True}, None, id="user-of-the-image"),
    ],
)
def test_container_must_not_run_as_root_if_it_says_so(image: str, context: dict, why: str | None) -> None:
    world = played(image=image, command=["/pause"] if "pause" in image else ["sleep", "60"], securityContext=context)
    if why is None:
        assert ready(world)
        return
    waiting = container(world)["state"]["waiting"]
    assert waiting["reason"] == "CreateContainerConfigError"
    assert waiting["message"].startswith(why)
    assert any(text.startswith(f"Error: {why}") for text in messages(world))


@pytest.mark.parametrize(
    ("more", "reason", "words"),
    [
        pytest.param(
            {"securityContext": {"seccompProfile": {"type": "Localhost", "localhostProfile": "p/a.json"}}},
            "CreateContainerError",
            'cannot load seccomp profile "/var/lib/kubelet/seccomp/p/a.json": open /var/lib/kubelet/seccomp/',
            id="seccomp",
        ),
        pytest.param(
            {"securityContext": {"appArmorProfile": {"type": "Localhost", "localhostProfile": "deny"}}},
            "CreateContainerError",
            "apparmor profile not found deny",
            id="apparmor",
        ),
        *(
            pytest.param(
                {
                    "env": [{"name": "X", "value": value}],
                    "volumeMounts": [{"name": "v", "mountPath": "/v", "subPathExpr": expression}],
                    "spec": {"volumes": [{"name": "v", "emptyDir": {}}]},
                },
                "CreateContainerConfigError",
                words,
                id=name,
            )
            for name, value, expression, words in (
                ("absolute", "/tmp", "$(X)", "error SubPath `/tmp` must not be an absolute path"),
                ("upwards", "..", "$(X)", "unable to provision SubPath `..`: must not contain '..'"),
                ("missing", "a", "$(Y)", "missing value for Y"),
            )
        ),
    ],
)
def test_container_that_cannot_be_created_says_why(more: dict, reason: str, words: str) -> None:
    world = played(**more)
    waiting = container(world)["state"]["waiting"]
    assert waiting["reason"] == reason
    assert words in waiting["message"]
    assert any(words in text for text in messages(world) if text.startswith("Error: "))


@pytest.mark.soak
@pytest.mark.parametrize(
    ("more", "told"),
    [
        pytest.param(
            {"image": "python:3.12", "command": ["python3", "-c", "sys.exit(1)"]},
            "running code in python3 is not simulated",
            id="interpreter",
        ),
        pytest.param({"image": "python:3.12", "command": ["gunicorn"]}, "the program gunicorn is not", id="program"),
        pytest.param({"readinessProbe": {"exec": {"command": ["perl", "-e", "1"]}}}, "perl", id="probe"),
        pytest.param({"lifecycle": {"postStart": {"exec": {"command": ["perl", "-e", "1"]}}}}, "perl", id="hook"),
    ],
)
def test_what_is_not_simulated_is_told(more: dict, told: str) -> None:
    found = [each["message"] for each in played(**more).all("events") if each["reason"] == "NotSimulated"]
    assert len(found) == 1
    assert told in found[0]


def test_files_of_a_volume_are_not_guessed() -> None:
    volume = {"volumes": [{"name": "v", "hostPath": {"path": "/srv"}}]}
    mounts = [{"name": "v", "mountPath": "/data"}]
    world = played(image="busybox", command=sh("cat /data/key"), volumeMounts=mounts, spec=volume | NEVER)
    assert printed(world) == ["cat: can't open '/data/key': No such file or directory", ""]
    assert status(world)["phase"] == "Failed"


def test_read_only_root_is_not_written_to() -> None:
    context = {"readOnlyRootFilesystem": True}
    world = played(image="busybox", command=sh("touch /x && echo wrote"), securityContext=context, spec=NEVER)
    assert container(world)["state"]["terminated"]["exitCode"] == 1
    assert printed(world) == ["touch: /x: Read-only file system", ""]


def test_random_numbers_stay_what_they_were() -> None:
    world = played(image="busybox", command=sh("echo $RANDOM; exit $((RANDOM % 2))"), spec=NEVER)
    assert printed(world) == printed(world)
    assert printed(world)[0].isdecimal()


@pytest.mark.parametrize(
    "command",
    [
        [""],
        in_soak(["sh", "-c", ""]),
        in_soak(["sh", "-c"]),
        ["sh", "-c", "("],
        in_soak(["sh", "-c", "if " * 3000]),
        ["sleep", "1e999"],
        in_soak(["é"]),
    ],
    ids=lambda command: " ".join(command)[:12],
)
def test_no_command_stops_the_kubelet(command: list[str]) -> None:
    world = World(workers=1)
    probe = {"exec": {"command": command}}
    world.create("pods", make_pod("odd", image="busybox", command=command))
    world.create("pods", make_pod("probed", readinessProbe=probe, lifecycle={"preStop": probe, "postStart": probe}))
    world.run(3)
    world.create("pods", make_pod())
    world.run(3)
    assert ready(world)


CACHE = {"volumes": [{"name": "cache", "emptyDir": {}}, {"name": "run", "emptyDir": {}}]}


@pytest.mark.soak
@pytest.mark.parametrize(
    ("context", "folders", "says"),
    [
        pytest.param(
            {"readOnlyRootFilesystem": True}, [], 'client_temp" failed (30: Read-only file system)', id="cache"
        ),
        pytest.param(
            {"readOnlyRootFilesystem": True},
            ["/var/cache/nginx"],
            'nginx.pid" failed (30: Read-only file system)',
            id="pid",
        ),
        pytest.param(
            {"readOnlyRootFilesystem": True}, ["/var/cache/nginx", "/var/run"], "", id="with-volumes-for-both"
        ),
        pytest.param({"runAsUser": 1000}, [], 'client_temp" failed (13: Permission denied)', id="not-root"),
        pytest.param(
            {"capabilities": {"drop": ["ALL"]}},
            ["/var/cache/nginx"],
            'chown("/var/cache/nginx/client_temp", 101) failed (1: Operation not permitted)',
            id="root-without-its-rights",
        ),
        pytest.param(
            {"capabilities": {"drop": ["ALL"], "add": ["CHOWN", "SETUID", "SETGID"]}}, [], "", id="some-rights"
        ),
    ],
)
def test_a_server_that_cannot_write_where_it_must_ends(context: dict, folders: list[str], says: str) -> None:
    mounts = [{"name": name, "mountPath": path} for name, path in zip(("cache", "run"), folders, strict=False)]
    world = played(image="nginx:1.27", securityContext=context, volumeMounts=mounts, spec=CACHE)
    assert ready(world) is not bool(says)
    assert says in "\n".join(printed(world))
    assert (container(world)["restartCount"] > 0) is bool(says)


def test_a_program_that_cannot_be_started_waits_with_its_error_and_then_backs_off() -> None:
    world = World(workers=1)
    world.run()
    world.create("pods", make_pod(image="busybox", command=["/no/such"]))
    world.run(0.5)
    waiting = container(world)["state"]["waiting"]
    assert waiting["reason"] == "RunContainerError"
    assert waiting["message"].endswith('exec: "/no/such": stat /no/such: no such file or directory: unknown')
    world.run(2)
    now = container(world)
    assert now["state"]["waiting"]["reason"] == "CrashLoopBackOff"
    assert now["lastState"]["terminated"]["reason"] == "StartError"


@pytest.mark.soak
@pytest.mark.parametrize(
    ("context", "script", "says"),
    [
        pytest.param(
            {"runAsUser": 1000, "runAsGroup": 3000, "fsGroup": 2000, "supplementalGroups": [4000]},
            "id",
            ["uid=1000 gid=3000 groups=2000,3000,4000"],
            id="who-it-is",
        ),
        pytest.param(
            {"runAsUser": 1000}, "touch /host/x", ["touch: /host/x: Permission denied"], id="the-host-s-files"
        ),
        pytest.param({"runAsUser": 1000}, "echo a > /tmp/x && cat /tmp/x", ["a"], id="its-own"),
    ],
)
def test_a_pod_says_who_its_processes_are(context: dict, script: str, says: list[str]) -> None:
    volume = {"volumes": [{"name": "v", "hostPath": {"path": "/srv"}}], "securityContext": context}
    mounts = [{"name": "v", "mountPath": "/host"}]
    world = played(image="busybox", command=sh(script), volumeMounts=mounts, spec=volume | NEVER)
    assert printed(world) == [*says, ""]


def test_a_working_directory_that_is_missing_is_made() -> None:
    """As runc does, so nothing refuses to start for it."""
    world = played(image="busybox", command=sh("pwd; touch x && echo made"), workingDir="/work/here", spec=NEVER)
    assert printed(world) == ["/work/here", "made", ""]
