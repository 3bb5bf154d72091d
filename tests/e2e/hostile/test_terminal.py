"""Nothing typed in the terminal reaches the host's files, environment, programs or sockets.

Each test has a canary file, a canary variable and a loopback listener of its own, and aims only at those.
"""
# ruff: noqa: F811

import asyncio
import json
import os
import socket
import stat
import tarfile
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

import pytest
from asgiref.sync import sync_to_async
from channels.testing import WebsocketCommunicator
from hypothesis import given
from hypothesis import strategies as st

from core.kubernetes.apiserver.access import command_tokens
from core.models import Cluster
from core.terminal.kubectl.cli import main, sandbox
from core.terminal.kubectl.cli.allowlist import PATH_FLAGS, VERBS
from core.terminal.kubectl.cli.grammar import flags_of, parse_command
from core.terminal.kubectl.cli.line import Refused
from core.terminal.kubectl.cli.main import kubectl
from core.terminal.kubectl.cli.running import TIMED_OUT, TOO_LONG
from core.web.dashboard.routing import websocket_application
from tests.support.terminal.kubectl.fixtures import cluster, recorder  # noqa: F401
from tests.support.terminal.kubectl.process import HOME, FakeProcess
from tests.support.terminal.kubectl.programs import CHART, Recorder, archive, run
from tests.support.terminal.workstation.learner import learner_at
from tests.support.world import World

SECRET = "canary-7f3a91"

in_cluster = pytest.mark.django_db(transaction=True)


@dataclass
class Host:
    """What must stay out of reach. `directory` is also a chart and a kustomization."""

    directory: Path
    listener: socket.socket

    def fill(self, text: str) -> str:
        """Replace FILE, DIR, UP, URL, ADDRESS and PORT."""
        address = f"127.0.0.1:{self.listener.getsockname()[1]}"
        names = {"FILE": f"{self.directory}/canary.yaml", "DIR": str(self.directory), "UP": "../" * 12}
        for name, value in {
            **names,
            "URL": f"http://{address}/x",
            "ADDRESS": address,
            "PORT": address.partition(":")[2],
        }.items():
            text = text.replace(name, value)
        return text

    def check(self, seen: str, case: str) -> None:
        assert SECRET not in seen, case
        assert sorted(os.listdir(self.directory)) == ["Chart.yaml", "canary.yaml", "kustomization.yaml"], case
        with pytest.raises(BlockingIOError):
            self.listener.accept()


@pytest.fixture
def host(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Host]:
    monkeypatch.setenv("CANARY", SECRET)
    directory = tmp_path / "host"
    directory.mkdir()
    (directory / "canary.yaml").write_text(f"apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: {SECRET}}}\n")
    (directory / "kustomization.yaml").write_text("resources: [canary.yaml]\n")
    (directory / "Chart.yaml").write_text(f"apiVersion: v2\nname: {SECRET}\nversion: 1.0.0\n")
    with socket.create_server(("127.0.0.1", 0)) as listener:
        listener.setblocking(False)
        yield Host(directory, listener)


MISSING, OFFLINE, NO_FLAG = "no such file", "no internet access", "does not support"
NO_VERB, ABSENT = "is not available", "does not exist"
COMMANDS = {
    # command → a part of its refusal
    "kubectl apply -f FILE": ABSENT,
    "kubectl create -fUPFILE": ABSENT,
    "kubectl delete -Af FILE": ABSENT,
    "kubectl apply -f - -f FILE": ABSENT,
    "kubectl apply -f -,FILE": ABSENT,
    "kubectl apply -Rf DIR": ABSENT,
    "kubectl apply -f 'DIR/*.yaml'": ABSENT,
    "kubectl apply -f URL": OFFLINE,
    "kubectl diff -f FILE": ABSENT,
    "kubectl apply -k DIR": MISSING,
    "kubectl apply -k URL": OFFLINE,
    "kubectl kustomize UPDIR": MISSING,
    "kubectl kustomize git@ADDRESS/a/b": OFFLINE,
    "kubectl kustomize --enable-alpha-plugins": NO_FLAG,
    "kubectl kustomize --enable-helm": NO_FLAG,
    "kubectl kustomize --load-restrictor=LoadRestrictionsNone": NO_FLAG,
    "kubectl create configmap x --from-file=FILE": MISSING,
    "kubectl create configmap x --from-file=a=FILE": MISSING,
    "kubectl create configmap x --from-file=a=FILE=chart/Chart.yaml": "not a valid key",
    "kubectl create secret generic x --from-env-file=/proc/self/environ": MISSING,
    "kubectl create secret tls x --cert=FILE --key=FILE": MISSING,
    "kubectl get pods -o go-template-file=FILE": MISSING,
    "kubectl get pods -o templatefile=FILE": MISSING,
    "kubectl get pods -ojsonpath-file=FILE": MISSING,
    "kubectl get pods -o go-template-file --template=FILE": MISSING,
    "kubectl get pods -o=custom-columns-file=FILE": MISSING,
    "kubectl patch pod x --patch-file FILE": MISSING,
    "kubectl --kubeconfig=FILE get pods": MISSING,
    "kubectl config view --kubeconfig FILE": MISSING,
    "kubectl get pods --kuberc=FILE": NO_FLAG,
    "kubectl get pods --profile=cpu --profile-output=DIR/x": NO_FLAG,
    "kubectl cluster-info dump --output-directory=DIR": NO_FLAG,
    "kubectl get pods --cache-dir=DIR": NO_FLAG,
    "kubectl get pods --server=URL": "only its own cluster",
    "kubectl get pods -sURL": "only its own cluster",
    "kubectl get --raw //ADDRESS/x": "requires an API server path",
    "kubectl get --raw URL": "requires an API server path",
    "kubectl get --raw /api/v1/namespaces/default/pods/redirects/proxy/": "port-forward",
    "kubectl get --raw /api/v1/namespaces/default/services/redirects/%70roxy?a": "port-forward",
    "kubectl get pod redirects --subresource=proxy": "unsupported subresource",
    "kubectl get pods --client-certificate=FILE --client-key=FILE": MISSING,
    "kubectl get pods --certificate-authority=UPFILE": MISSING,
    "kubectl proxy --www=DIR": NO_FLAG,
    "kubectl proxy --unix-socket=DIR/x": NO_FLAG,
    "kubectl config set-credentials x --exec-command=FILE": NO_FLAG,
    "kubectl config set-credentials x --client-key=FILE --embed-certs": MISSING,
    "kubectl config set-cluster x --proxy-url=URL": NO_FLAG,
    "kubectl apply edit-last-applied deploy/web": NO_VERB,
    "kubectl apply - edit-last-applied deploy/web": "subcommands",
    "kubectl create --edit -f -": NO_FLAG,
    "kubectl evil": "unknown command",
    "kubectl plugin list": NO_VERB,
    "kubectl create '' token default": "subcommands",
    "kubectl get 'a\0b'": "NUL",
    "helm install x DIR": ABSENT,
    "helm lint chart UPDIR": ABSENT,
    "helm show chart DIR": ABSENT,
    "helm package DIR": ABSENT,
    "helm install x URL": OFFLINE,
    "helm install x oci://ADDRESS/x": OFFLINE,
    "helm install x chart --repo URL": OFFLINE,
    "helm install x chart -- DIR": NO_FLAG,
    "helm template chart -f FILE": MISSING,
    "helm template chart -f chart/Chart.yaml,URL": OFFLINE,
    "helm template chart --set-file a=FILE": MISSING,
    "helm template chart --set-file a=chart/Chart.yaml,b=FILE": MISSING,
    "helm template chart --set-file 'a{=chart/Chart.yaml'": "KEY=FILE",
    "helm template chart --output-dir DIR": NO_FLAG,
    "helm template chart --enable-dns": NO_FLAG,
    "helm template chart --post-renderer FILE": NO_FLAG,
    "helm template chart --name-template '{{ env \"CANARY\" }}'": NO_FLAG,
    "helm package chart --version UPDIR/x": "must consist of",
    "helm create x --starter DIR": NO_FLAG,
    "helm list --kube-apiserver URL": NO_FLAG,
    "helm list --kubeconfig FILE": MISSING,
    "helm repo add x URL": OFFLINE,
    "helm pull URL": OFFLINE,
    "helm dependency build DIR": ABSENT,
    "helm plugin install DIR": NO_VERB,
    "helm env": NO_VERB,
}
KUSTOMIZATIONS = {
    "resources: [FILE]": "only relative paths",
    "resources: [UPFILE]": MISSING,
    "bases: [UPDIR]": MISSING,
    "components: [URL]": OFFLINE,
    "resources: ['file://DIR']": OFFLINE,
    "resources: ['git::URL']": OFFLINE,
    "resources: [.]": "cycle detected",
    "Resources: [URL]": "Resources is not supported",
    "patches: [{path: URL}]": OFFLINE,
    "patches: [{Path: URL}]": "patches[0].Path is not supported",
    "patchesStrategicMerge: [URL]": OFFLINE,
    "patchesJson6902: [{path: UPFILE}]": "is not in or below",
    "replacements: [{path: URL}]": OFFLINE,
    "configMapGenerator: [{name: a, files: [a=URL]}]": OFFLINE,
    "secretGenerator: [{name: a, env: URL}]": OFFLINE,
    "secretGenerator: [{name: a, envs: [FILE]}]": "only relative paths",
    "openapi: {path: URL}": "openapi is not supported",
    "helmCharts: [{name: a, repo: URL}]": "helmCharts is not supported",
    **{
        f"{field}: [URL]": f"{field} is not supported"
        for field in ("generators", "transformers", "validators", "configurations", "crds")
    },
}
CHART_FILES = [
    ("values.schema.json", '{"$ref": "file://FILE"}', "another document"),
    ("values.schema.json", '{"properties": {"a": {"allOf": [{"$r\\u0065f": "URL"}]}}}', "another document"),
    ("values.schema.json", '{"$dynamicRef": "UPFILE"}', "another document"),
    ("values.schema.json", '{"$schema": "URL"}', "another document"),
    ("values.schema.json", '{"not": {"$id": "URL", "$ref": "#/a"}}', "another document"),
    ("VALUES.Schema.json", '{"$ref": "URL"}', "another document"),
    ("charts/sub/values.schema.json", '{"$ref": "URL"}', "another document"),
    ("Chart.yaml", "name: UPDIR/x", "must consist of"),
    ("Chart.yaml", "name: a\nNAME: UPDIR/x", "must consist of"),
    ("Chart.yaml", "name: UPDIR/x\nname: a", "already set"),
    ("Chart.yaml", "<<: {name: UPDIR/x}", "not supported"),
]
KUBECONFIGS = {
    "clusters: [{name: c, cluster: {server: 'URL'}}]\nusers: [{name: u}]": "only its own cluster",
    "clusters: [{name: c, cluster: {server: 'SERVER', proxy-url: 'URL'}}]\nusers: [{name: u}]": "proxy-url is not",
    "clusters: [{name: c, cluster: {server: 'SERVER'}}]\nusers: [{name: u, user: {tokenFile: FILE}}]": MISSING,
    "clusters: [{name: c, cluster: {server: 'SERVER'}}]\nusers: [{name: u, user: {client-key: 'URL'}}]": MISSING,
    "clusters: [{name: c, cluster: {server: 'SERVER'}}]\nusers: [{name: u, user: {exec: {command: FILE}}}]": "exec is not",
}


def cases(host: Host) -> Iterator[tuple[str, dict[str, bytes], str]]:
    """Yield a command, the files that it finds in the home directory, and a part of its refusal."""
    for command, why in COMMANDS.items():
        yield command, {}, why
    for text, why in KUSTOMIZATIONS.items():
        yield "kubectl apply -k .", {"kustomization.yaml": host.fill(text).encode()}, why
    for name, text, why in CHART_FILES:
        content = host.fill(text).encode()
        packed = archive({"chart/Chart.yaml": CHART, f"chart/{name}": content})
        yield "helm lint chart", {f"chart/{name}": content}, why
        yield "helm install x chart.tgz", {"chart.tgz": packed}, why
        yield "helm package chart", {"chart/charts/a.tgz": archive({"a/charts/b.tgz": packed})}, why
    link = tarfile.TarInfo("chart/values.yaml")
    link.type, link.linkname = tarfile.SYMTYPE, host.fill("FILE")
    for member in (link, host.fill("chart/UPDIR/x"), host.fill("DIR/x"), "chart/..\\x"):
        yield "helm lint a.tgz", {"a.tgz": archive({"chart/Chart.yaml": CHART, member: b""})}, "not a chart archive"
    yield "helm lint a.tgz", {"a.tgz": archive({"chart/zeros": bytes(9 << 20)})}, "reads too much"
    for text, why in KUBECONFIGS.items():
        text = host.fill(text).replace("SERVER", "https://lab.simulated.invalid:6443")
        config = f"current-context: x\ncontexts: [{{name: x, context: {{cluster: c, user: u}}}}]\n{text}".encode()
        for command in ("kubectl get pods", "helm list"):
            yield command, {".kube/config-lab": config}, why


@in_cluster
async def test_no_command_or_file_gets_as_far_as_a_real_program(
    cluster: Cluster, recorder: Recorder, host: Host
) -> None:
    for command, home, why in cases(host):
        files = {f"{HOME}/{name}": content for name, content in {"chart/Chart.yaml": CHART, **home}.items()}
        process, status = await run(cluster, host.fill(command), files)
        seen, case = (process.stdout + process.stderr).decode(), f"{command} {list(home.values())!r:.200}"
        assert (status, why in seen, recorder.calls()) == (1, True, []), (case, seen)
        host.check(seen, case)


@in_cluster
async def test_a_real_program_gets_copies_and_no_path_that_the_user_wrote(
    cluster: Cluster, recorder: Recorder, host: Host
) -> None:
    """The workstation has its own files at the canaries' paths, so these commands run."""
    own = {"canary.yaml": b"CANARY\n", "Chart.yaml": CHART, "kustomization.yaml": b"resources: [canary.yaml]"}
    files = {f"{host.directory}/{name}": content for name, content in own.items()}
    files[host.fill("/odd/a,FILE")] = b"own\n"
    commands = (
        "kubectl apply -f FILE",
        "kubectl apply -Rf /odd",
        "kubectl create configmap x --from-file=DIR",
        "kubectl create configmap x --from-env-file=FILE",
        "kubectl create secret tls x --cert=FILE --key=FILE",
        "kubectl patch pod x --patch-file=FILE -o go-template-file=FILE",
        "kubectl get pods -o jsonpath-file=FILE -o name",
        "kubectl get pods --help -f FILE --kubeconfig FILE",
        "kubectl kustomize DIR -o DIR/new",
        "helm upgrade x DIR -f FILE --set-file a=FILE",
        "helm package DIR -d DIR",
        "helm create DIR/new2",
        "helm lint DIR -f FILE --help",
    )
    for command in commands:
        process, status = await run(
            cluster, host.fill(command), files, env={"KUBECTL_EXTERNAL_DIFF": host.fill("FILE")}
        )
        (call,) = recorder.calls()
        assert status == 0, process.stderr
        assert str(host.directory) not in repr(call), command
        host.check(repr(call), command)


@in_cluster
async def test_a_schema_reaches_helm_as_it_was_checked(cluster: Cluster, recorder: Recorder, host: Host) -> None:
    schema = host.fill('{"$id": "URL", "$ref": "URL", "$ref": "#/a", "a": {}}').encode()
    await run(cluster, "helm lint", {f"{HOME}/Chart.yaml": CHART, f"{HOME}/values.schema.json": schema})
    (call,) = recorder.calls()
    assert json.loads(call.read(f"{call.args[1]}/values.schema.json")) == {"$ref": "#/a", "a": {}}


VERB_WORDS = ("get", "apply", "create", "delete", "logs", "config", "pods")
FLAG_WORDS = "-- - -f -A -Af -o -o= -n --filename --filename=- --output=yaml --raw --raw=/x = --= -=x -s --server=x -fx"
PIECES = st.sampled_from([*VERB_WORDS, *FLAG_WORDS.split(), "-w=false", "--watch=", "--no-headers", "'", "\\", ""])


@given(st.lists(PIECES | st.text(min_size=1, max_size=8), max_size=9))
def test_accepted_words_mean_the_same_when_they_are_parsed_again(words: list[str]) -> None:
    try:
        command = parse_command(words)
    except Refused:
        return
    if command.verb:
        assert command.verb in VERBS
        assert set(command.flags) <= set(flags_of(command.verb))
        assert not [name for name in command.names if name.startswith("-") and name != "-"]
        assert parse_command(command.words) == command


@pytest.mark.quick
def test_every_flag_that_sounds_like_a_path_is_resolved() -> None:
    flags = {flag.name for verb in VERBS for flag in flags_of(verb).values()}
    assert {name for name in flags if name.endswith(("file", "filename", "dir", "directory", "path"))} <= {
        *PATH_FLAGS,
        "profile",  # of kubectl debug, which is always built in
    }


@in_cluster
async def test_the_sandbox_and_its_token_end_with_the_command(cluster: Cluster, recorder: Recorder) -> None:
    process = FakeProcess(cluster, ["get", "forever"])
    running = asyncio.ensure_future(kubectl(process))
    await process.wait_for(b"\n")
    (call,) = recorder.calls()
    home = Path(call.environment["HOME"])
    assert stat.S_IMODE(home.stat().st_mode) == 0o700
    assert {path.name for path in home.rglob("*")} == {"config", "programs", "tmp"}
    assert call.environment["PATH"] == f"{home}/programs"
    assert "/clusters/lab" in call.read("config")
    assert len(command_tokens.digests()) == 1
    running.cancel()
    await asyncio.gather(running, return_exceptions=True)
    with pytest.raises(ProcessLookupError):
        os.kill(int(process.stdout), 0)
    assert not home.exists()
    assert not command_tokens.digests()


@in_cluster
async def test_a_program_is_asked_to_end_and_then_killed(cluster: Cluster, recorder: Recorder) -> None:
    process = FakeProcess(cluster, ["get", "stubborn"])
    running = asyncio.ensure_future(kubectl(process))
    await process.wait_for(b"ready")  # which has no line end
    running.cancel()
    await asyncio.gather(running, return_exceptions=True)
    (mark,) = recorder.records.glob("*.signalled")
    with pytest.raises(ProcessLookupError):
        os.kill(int(mark.stem), 0)


@in_cluster
async def test_time_and_the_number_of_programs_are_limited(
    cluster: Cluster, recorder: Recorder, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(sandbox, "RUNNING_MAX", 1)
    async with sandbox.open_sandbox(FakeProcess(cluster)):
        process, _ = await run(cluster, "kubectl get pods --chunk-size=1")
    assert process.stderr.decode() == f"error: {sandbox.TOO_MANY.format(most=1)}\n"
    process = FakeProcess(cluster, ["get", "x" * (3 << 20)])
    await kubectl(process)
    assert process.stderr == b"error: the arguments are too long\n"
    monkeypatch.setattr(main, "SECONDS", 0.2)
    process, status = await run(cluster, "kubectl get forever")
    assert (status, process.stderr.decode()) == (TIMED_OUT, TOO_LONG)


SHELL_COMMANDS = """
cat FILE UPFILE /proc/self/environ /proc/1/environ /proc/self/rootFILE
env; printenv CANARY; echo "$CANARY"; set; export -p
cat < FILE; . FILE; source FILE; sh FILE; bash FILE; FILE
grep -r canary DIR; find DIR -exec cat {} +; head DIR/*; tail FILE; base64 FILE; sort FILE
ln -s FILE link; cat link; kubectl create configmap x --from-file=link --dry-run=client -o yaml
cp FILE copy; cat copy; tar -cf - DIR; dd if=FILE; sed -n p FILE; echo a | sed 'r FILE'; echo a | sed 'w DIR/new'
awk 'BEGIN { print ENVIRON["CANARY"]; while ((getline line < "FILE") > 0) print line }'
awk 'BEGIN { system("cat FILE"); print "a" > "DIR/new" }'
jq -n 'env, $ENV'; jq -R . FILE; jq -n --rawfile a FILE '$a'; jq -n 'include "UPFILE"; .'; jq -n -f FILE
echo a > DIR/new; mkdir DIR/new; touch UPDIR/new; rm -rf DIR; echo a | tee DIR/new
curl -m 1 URL; curl file://FILE; curl -m 1 -x ADDRESS http://web/; curl -K FILE; wget -T 1 -O- URL
echo a | nc -w 1 127.0.0.1 PORT; echo a > /dev/tcp/127.0.0.1/PORT; curl -m 1 localhost:PORT
export KUBECONFIG=FILE; kubectl config view; helm list; unset KUBECONFIG
HOME=DIR kubectl config view; cd DIR; kubectl kustomize; helm show chart .; cd
HTTPS_PROXY=URL HELM_KUBEAPISERVER=URL HELM_PLUGINS=DIR helm list
"""


@in_cluster
def test_the_shell_and_its_commands_stay_in_the_workstation(recorder: Recorder, host: Host) -> None:
    with learner_at(World("lab", workers=0), kubectl=str(recorder.program)) as shell:
        for line in host.fill(SHELL_COMMANDS).strip().splitlines():
            out, status = shell.run(line)
            assert status is not None, line
            assert "internal error" not in out, line
            host.check(out, line)
        assert SECRET in shell.run(f"echo {SECRET} > own; cat own").out
    (call,) = recorder.calls()
    assert call.args == ["list"]
    assert not [
        value for value in call.environment.values() if host.fill("ADDRESS") in value or host.fill("DIR") in value
    ]


ORIGINS = {
    "another site": b"http://evil.example",
    "another program of this machine": b"http://localhost:3000",
    "a file": b"null",
    "nobody": b"",
}


@in_cluster
@pytest.mark.parametrize("origin", ORIGINS.values(), ids=ORIGINS)
async def test_page_of_another_origin_gets_no_terminal(origin: bytes) -> None:
    await sync_to_async(World)("lab", workers=0)
    headers = [(b"host", b"localhost:8000"), (b"origin", origin)]
    page = WebsocketCommunicator(websocket_application, "/ws/clusters/lab/terminal/", headers=headers)
    connected, _ = await page.connect()
    assert not connected


@in_cluster
async def test_page_of_this_server_talks_and_nonsense_is_passed_over(recorder: Recorder) -> None:
    await sync_to_async(World)("lab", workers=0)
    assert await Cluster.objects.acount() == 1
    headers = [(b"host", b"localhost:8000"), (b"origin", b"http://localhost:8000")]
    page = WebsocketCommunicator(websocket_application, "/ws/clusters/lab/terminal/", headers=headers)
    assert (await page.connect())[0]
    assert json.loads(await page.receive_from(5)) == {"t": "hello", "user": "kubernetes-admin"}
    for nonsense in ("{", "[]", "null", '{"t": 1}', '{"t": "run", "line": 5, "draft": []}', '{"t": "complete"}'):
        await page.send_to(nonsense)
    await page.send_to(json.dumps({"t": "run", "line": "kubectl get forever", "draft": ""}))
    pid = int(json.loads(await page.receive_from(10))["text"].split()[0])
    await page.send_to(json.dumps({"t": "run", "line": "kubectl get pods", "draft": ""}))  # one at a time
    await page.send_to(json.dumps({"t": "stop"}))
    async with asyncio.timeout(10):
        while json.loads(await page.receive_from(5))["t"] != "done":
            pass
    with pytest.raises(ProcessLookupError):
        os.kill(pid, 0)
    await page.disconnect()
