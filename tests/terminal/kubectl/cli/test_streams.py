"""The verbs that connect to containers, as a learner uses them in the workstation's shell."""

import io
import shlex
import tarfile

import pytest

from tests.support.linux.programs.node.shell import on_workstation
from tests.support.simulator.engine.streams.inline import with_pods
from tests.support.terminal.kubectl.process import HOME
from tests.support.terminal.kubectl.virtual import run_kubectl
from tests.support.terminal.workstation.learner import learner_at

pytestmark = pytest.mark.django_db(transaction=True)

NO_REAL_KUBECTL = "/nonexistent/kubectl"
"""The server has a kubectl, and the commands fail if they try to run it."""


def names_of_pods(world) -> set[str]:
    return {pod["metadata"]["name"] for pod in world.api("list", "pods", "default")["items"]}


def test_terminal_sessions_end_with_the_status_of_the_remote_shell() -> None:
    world = with_pods()
    with learner_at(world, kubectl=NO_REAL_KUBECTL) as shell:
        assert shell.run("kubectl exec -it box -- sh").out.endswith("/ # ")
        assert shell.run("hostname").out == "box\r\n/ # "
        assert shell.run("exit 7", until="exit code 7\n").status is None
        assert shell.wait().status == 7
        assert shell.run("echo one two | kubectl exec -i box -- wc -w | sed s/2/two/") == ("two\n", 0)

        assert "pressing enter." in shell.run("kubectl attach -it tty").out
        assert shell.run("hostname").out == "tty\r\n/ # "
        shell.end_input()

        shell.run("kubectl run tmp -it --rm --restart=Never --image=busybox:1.36 -- sh", until="pressing enter.")
        assert "Welcome to nginx" in shell.run("wget -qO- web:8080", until="</html>").out
        shell.run("exit", until='pod "tmp" deleted\n')
        assert shell.wait().status == 0
    assert "tmp" not in names_of_pods(world)


def test_ctrl_c_deletes_the_pod_of_run_rm_and_no_other() -> None:
    world = with_pods()
    with learner_at(world) as shell:
        shell.run("kubectl run tmp -i --rm --restart=Never --image=busybox:1.36 -- sleep 1000", until="pressing enter.")
        assert shell.interrupt().status == 130
        assert shell.run("kubectl wait pod/tmp --for=delete --timeout=1m").status == 0
    assert run_kubectl(world, shlex.split("run slow -i --rm --image=nothing.example/none"), steps=2).status is None
    assert "AlreadyExists" in run_kubectl(world, shlex.split("run box -i --rm --image=busybox")).stderr
    assert run_kubectl(world, shlex.split("run kept -i --image=nothing.example/none"), steps=1).status is None
    world.run(40)
    assert names_of_pods(world) & {"tmp", "slow", "box", "kept"} == {"box", "kept"}


def test_port_forward_serves_curl_until_the_pod_refuses_a_connection() -> None:
    with learner_at(with_pods(), kubectl=NO_REAL_KUBECTL) as shell:
        other = shell.new_tab()
        shell.run("kubectl port-forward service/web 8080", until="Forwarding from 127.0.0.1:8080 -> 80\n")
        assert "Welcome to nginx" in other.run("curl -s localhost:8080").out
        assert (
            "unable to listen on any of the requested ports: [{8080 80}]"
            in other.run("kubectl port-forward web 8080:80").out
        )
        shell.wait(until="Handling connection for 8080\n")
        assert shell.interrupt().status == 130
        assert other.run("curl -s localhost:8080").status == 7

        shell.run("kubectl port-forward pod/web 9000:81", until="Forwarding from 127.0.0.1:9000 -> 81\n")
        assert other.run("curl -s localhost:9000").status != 0
        out, status = shell.wait()
        assert ("connection refused" in out, out.endswith("error: lost connection to pod\n"), status) == (True, True, 1)


def test_cp_copies_files_and_directories_in_both_directions() -> None:
    world, binary = with_pods(), bytes(range(256)) * 600
    files = {f"{HOME}/site/index.html": b"hello\n", f"{HOME}/site/img/logo": binary}

    def kubectl(line: str):
        return run_kubectl(world, shlex.split(line), files=files)

    assert kubectl("cp site box:/tmp")[2:] == ("", 0)
    assert kubectl("cp site/index.html default/box:/tmp/site/other.html")[2:] == ("", 0)
    kubectl("exec box -- ln -s /etc/passwd /tmp/site/link")
    assert 'skipping symlink: "back/link" -> "/etc/passwd"' in kubectl("cp box:/tmp/site back").stderr
    assert kubectl("cp box:tmp/site/index.html one")[2:] == ("", 0)
    assert {path.removeprefix(f"{HOME}/"): data for path, data in files.items() if "/site/" not in path} == {
        "back/index.html": b"hello\n",
        "back/other.html": b"hello\n",
        "back/img/logo": binary,
        "one": b"hello\n",
    }
    assert kubectl("cp none box:/tmp")[2:] == ("error: none doesn't exist in local filesystem\n", 1)
    assert "No such file or directory" in kubectl("cp box:/none none").stderr

    archive = io.BytesIO()
    with tarfile.open(fileobj=archive, mode="w") as made:
        made.addfile(tarfile.TarInfo("data/../../.bashrc"))
    files[f"{HOME}/archive"] = archive.getvalue()
    kubectl("cp archive box:/tmp")
    kubectl("""exec box -- sh -c 'rm /bin/tar; printf "#!/bin/sh\\ncat /tmp/archive" > /bin/tar; chmod +x /bin/tar'""")
    assert "outside target destination" in kubectl("cp box:/data out").stderr
    assert not any(path.endswith(".bashrc") for path in files)


def test_streams_pass_authorization_and_admission() -> None:
    world = with_pods()

    def kubectl(line: str):
        return run_kubectl(world, shlex.split(line), files={f"{HOME}/a": b""})

    kubectl("create role reader --verb=get,list --resource=pods,pods/exec,pods/attach,pods/portforward")
    kubectl("create rolebinding reads --role=reader --user=ada")
    for line, needed in {
        "exec box -- true": 'create resource "pods/exec"',
        "cp a box:/tmp": 'create resource "pods/exec"',
        "attach echo": 'create resource "pods/attach"',
        "port-forward web 80": 'create resource "pods/portforward"',
        "debug box --image=busybox": 'patch resource "pods/ephemeralcontainers"',
    }.items():
        result = kubectl(f"--as=ada {line}")
        assert (f'User "ada" cannot {needed}' in result.stderr, result.status) == (True, 1), line
    kubectl("create quota full --hard=pods=1")
    world.run(2)
    for line in ("run more -i --rm --image=busybox", "debug box -i --image=busybox --copy-to=more"):
        assert "exceeded quota: full" in kubectl(line).stderr


@pytest.mark.parametrize("command", ["port-forward web 8001:80", "proxy"])
def test_a_listener_on_all_addresses_says_who_can_connect(command) -> None:
    output = on_workstation(with_pods(), f"kubectl {command} --address 0.0.0.0 & sleep 2; kill $!")[0]
    assert " 0.0.0.0:8001" in output
    assert "cluster-viz: only programs on the workstation" in output
