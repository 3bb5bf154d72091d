"""kubectl reads its files and its kubeconfig from the workstation."""

import shlex

import pytest

from core.models import Cluster
from core.terminal.kubectl.cli.arguments import Command
from core.terminal.kubectl.cli.grammar import parse_command
from core.terminal.kubectl.cli.main import resolve
from tests.support.terminal.kubectl.process import HOME, FakeProcess
from tests.support.terminal.kubectl.programs import Recorder, run

pytestmark = pytest.mark.quick

LAB = Cluster(name="lab")
FILES = {
    "plain.yaml": b"a: 1\n",
    "notepad.yaml": "a: ä\r\n".encode("utf-16"),
    "app/b.yml": b"\xef\xbb\xbfb: 2\r\n",
    "app/a.json": b"{}",
    "app/README.md": b"\xff",
    "app/more/c.yaml": b"c: 3\n",
    "docs/a b.txt": b"",
    "app.env": b"# comment\r\n\r\n  A=1=2\r\nFROM_SHELL\r\n",
    "columns": b"NAME  NODE\n.metadata.name  .spec.nodeName\n",
}


def home() -> dict[str, bytes]:
    return {f"{HOME}/{name}": content for name, content in FILES.items()}


async def resolved(line: str) -> Command:
    process = FakeProcess(LAB, files=home(), stdin=b"d: 4\r\n", env={"FROM_SHELL": "yes"})
    return await resolve(process, parse_command(shlex.split(line)))


async def test_manifests_come_from_files_directories_and_standard_input() -> None:
    command = await resolved("apply -f plain.yaml,notepad.yaml -f app/ -f -")
    assert command.manifests == (
        ("plain.yaml", "a: 1\n"),
        ("notepad.yaml", "a: ä\n"),
        ("app/a.json", "{}"),
        ("app/b.yml", "b: 2\n"),
        ("STDIN", "d: 4\n"),
    )
    assert [path for path, _ in (await resolved("apply -Rf app")).manifests] == [
        "app/a.json",
        "app/b.yml",
        "app/more/c.yaml",
    ]


async def test_data_is_kept_byte_for_byte() -> None:
    command = await resolved("create configmap a --from-file=key=notepad.yaml --from-file app")
    names = ("README.md", "a.json", "b.yml")
    assert command.data == (("key", FILES["notepad.yaml"]), *((name, FILES[f"app/{name}"]) for name in names))


@pytest.mark.parametrize(
    ("line", "flags"),
    [
        ("create cm a --from-env-file app.env", {"from-literal": ("A=1=2", "FROM_SHELL=yes")}),
        ("patch pod a --patch-file notepad.yaml", {"patch": ("a: ä\n",)}),
        ("get pods -o jsonpath-file=app/a.json", {"output": ("jsonpath={}",)}),
        ("get pods --template '{{.kind}}'", {"output": ("go-template={{.kind}}",)}),
        (
            "get pods -o custom-columns-file=columns",
            {"output": ("custom-columns=NAME:.metadata.name,NODE:.spec.nodeName",)},
        ),
    ],
)
async def test_a_file_becomes_the_value_of_a_flag(line: str, flags: dict[str, tuple[str, ...]]) -> None:
    assert (await resolved(line)).flags == flags


@pytest.mark.parametrize(
    ("line", "message"),
    [
        ("apply -f pod.yaml", 'the path "pod.yaml" does not exist'),
        ("apply -f docs", "error reading [docs]: recognized file extensions are [.json .yaml .yml]"),
        ("apply -f app/README.md", "app/README.md: the file is not UTF-8 text"),
        ("apply -f plain.yaml -k app", "only one of -f or -k can be specified"),
        ("create cm a --from-file docs", '"a b.txt" is not a valid key name'),
        ("create cm a --from-file key=app", "cannot give a key name for a directory path"),
        ("patch pod a --patch-file app", "open app: is a directory"),
        ("get pods --context other", 'context "other" does not exist'),
        ("get pods --kubeconfig columns", 'error loading config file "columns"'),
        ("config use-context other", 'no context exists with the name: "other"'),
        ("config current-context --minify", "unknown flag: --minify"),
    ],
)
async def test_errors_name_the_users_own_paths(line: str, message: str) -> None:
    process, status = await run(LAB, f"builtin {line}", home())
    assert (status, process.stdout) == (1, b"")
    assert process.stderr.decode().startswith(f"error: {message}")


async def test_contexts_are_kept_for_each_cluster() -> None:
    files: dict[str, bytes] = {}

    async def config(line: str, cluster: Cluster = LAB) -> str:
        process, status = await run(cluster, f"kubectl config {line}", files)
        assert status == 0, process.stderr
        return process.stdout.decode()

    async def namespace(line: str, cluster: Cluster = LAB) -> str:
        return (await resolve(FakeProcess(cluster, files=files), parse_command(line.split()))).default_namespace

    assert await config("current-context") == "kubernetes-admin@lab\n"
    assert files == {}
    assert await config("set-context --current --namespace=shop") == 'Context "kubernetes-admin@lab" modified.\n'
    assert await config("set-context dev --cluster lab --user kubernetes-admin -n dev") == 'Context "dev" created.\n'
    assert [await namespace("get pods"), await namespace("get pods --context dev")] == ["shop", "dev"]
    assert await namespace("get pods", Cluster(name="other")) == "default"
    assert await config("use-context dev") == 'Switched to context "dev".\n'
    assert await config("rename-context dev test") == 'Context "dev" renamed to "test".\n'
    assert await config("get-contexts") == (
        "CURRENT   NAME                   CLUSTER   AUTHINFO           NAMESPACE\n"
        "          kubernetes-admin@lab   lab       kubernetes-admin   shop\n"
        "*         test                   lab       kubernetes-admin   dev\n"
    )
    assert await config("view --minify -o jsonpath={..namespace}") == "dev"
    assert await config("view --raw") == files[f"{HOME}/.kube/config-lab"].decode()
    assert await config("get-users") == "NAME\nkubernetes-admin\n"
    await config("delete-context test")
    assert await config("get-contexts -o name") == "kubernetes-admin@lab\n"


async def test_the_real_kubectl_gets_the_files_and_the_namespace(cluster: Cluster, recorder: Recorder) -> None:
    files = home()
    await run(cluster, "kubectl config set-context --current --namespace shop", files)
    process, _ = await run(cluster, "kubectl apply -f notepad.yaml -f -", files, stdin=b"d: 4\n")
    (call,) = recorder.calls()
    assert [call.read(name) for name in call.values("filename")] == ["a: ä\n", "d: 4\n"]
    assert "namespace: shop" in call.read("config")
    assert process.stderr == b"apply --filename=notepad.yaml --filename=STDIN\n"

    await run(cluster, "kubectl create secret tls a --cert plain.yaml --key app/a.json", files)
    (call,) = recorder.calls()
    assert [call.read(*call.values(flag)) for flag in ("cert", "key")] == ["a: 1\n", "{}"]

    process, status = await run(cluster, "kubectl get failure")
    assert (status, process.stdout, process.stderr) == (3, b"out\n", b"error\n")
