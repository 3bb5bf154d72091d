"""For each `apply` that a class's terminal runs itself, the real kubectl prints the same and stores the same objects."""

import json
import re
from contextlib import suppress
from random import Random
from unittest.mock import patch

import pytest
import yaml

from core.kubernetes.apiserver.processing.batcher import Batcher
from core.lib.apimachinery.yamlstream import pieces
from core.lib.kube.wellknown import LAST_APPLIED
from core.models.refusals import FULL, NotWritable
from core.simulator.faults import act
from core.terminal.kubectl.cli import class_apply, class_reads
from core.terminal.kubectl.cli.verified_forms import APPLY
from core.terminal.kubectl.cli.verified_manifests import is_verified_object, read_documents
from core.terminal.kubectl.errors import Unverified
from core.terminal.kubectl.threads import in_thread
from tests.support.kinds import examples, row_of
from tests.support.structure.code import ROOT
from tests.support.terminal.kubectl.cli.applying import KINDS, edited, manifest, stored, two_clusters

pytestmark = [pytest.mark.system, pytest.mark.usefixtures("transactional_db", "wall_clock")]

WEB = """\
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, labels: {app: web}, annotations: {note: "<a> & ü"}}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      volumes: [{name: z, emptyDir: {}}, {name: a, configMap: {name: a, defaultMode: 0644, optional: yes}}]
      containers:
        - name: nginx
          image: nginx:1.27
          env: [{name: Z, value: z}, {name: B, value: b}, {name: M, value: m}, {name: A, value: a}]
          ports: [{containerPort: 9, name: a}, {containerPort: 80}, {containerPort: 443, protocol: TCP}]
          resources: {limits: {cpu: 500m}}
        - {name: helper, image: busybox:1.36, args: [sleep, "9"], env: [{name: B, value: b}, {name: A, value: a}]}
"""
MAP = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: map}\n"
EDITS = [
    ("replicas: 2", "strategy: {type: Recreate}"),
    ("replicas: 2", "replicas: ~"),
    ("replicas: 2", "replicas: 0x10\n  paused: On"),
    ("emptyDir: {}", "secret: {secretName: s}"),
    ("cpu: 500m", "cpu: 0.5, memory: 1024Mi"),
    ("cpu: 500m", "cpu: 1, memory: 0.1Gi"),
    ("{name: Z, value: z}, {name: B, value: b}, {name: M, value: m}", "{name: M}, {name: NEW}"),
    ("{name: Z, value: z}, {name: B, value: b}", "{name: B, value: b}, {name: Z, value: z}"),
    (', labels: {app: web}, annotations: {note: "<a> & ü"}}', ", creationTimestamp: null}\nstatus: {}"),
    ('labels: {app: web}, annotations: {note: "<a> & ü"}', "labels: null, annotations: null"),
]
DATA = [
    "a: |\n    text\n",
    "a: |+\n    text\n\n",
    "a: >\n    folded\n    text\n# comment\n",
    r'a: "<>& ü 😀 \u2028 \b\f\e\t\x7f\N\_ \\ \""' + "\n",
    "{on: a, N: b, 1: c, 010: d, 1.5: e, 2024-01-01: f}\n",
    "{a: 2024-01-01, b: 2024-01-01T10:00:00Z, c: 12:30, d: 1.2.3, e: =, f: http://a/b#c, g: 1234e567, h: <<}\n",
    "a:\n  b: ''\n",
    "a: |\n    no final line feed",
]
LEFT_TO_THE_REAL_ONE = [
    *(f"{MAP}data: {data}" for data in ("{a: b, a: c}", "{a: yes}", "{a: &x b, c: *x}", "{a: b?c}", "{1.0: a}", "{")),
    *(f"{MAP}{rest}" for rest in ("unknown: 1", "unknown:", "data: {~: a}", "data: {$patch: a}", "...\n", "--- a")),
    *(MAP.replace("map}", f"map, {more}}}") for more in ("resourceVersion: '1'", "labels: {a: }", "namespace: other")),
    *(MAP.replace(*edit) for edit in (("name", "generateName"), ("map", "a/b"), ("v1", "v2"), ("ConfigMap", "Node"))),
    *(WEB.replace(*edit) for edit in (("name: Z", "name: A"), ("name: Z, ", ""), ("500m", "1.0"), ("sleep", "~"))),
    '{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a", "labels": {"a": "b", "a": "c"}}}',
    "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}",
    "apiVersion: v1\nkind: List\nitems: []",
    f"{MAP}data: {{{2**63}: a}}",
    f"{MAP}---\n# \x01",
    "# only a comment",
    "- a list",
]


def numbered(documents: list[str]) -> str:
    return "---\n".join(re.sub(r"name: (web|map)", rf"\g<0>{number}", text) for number, text in enumerate(documents))


async def test_files_folders_and_standard_input_match():
    async with two_clusters() as both:
        assert "web created" in await both.apply(WEB)
        assert "web unchanged" in await both.apply(json.dumps(yaml.safe_load(WEB), indent="\t"), "-f -")
        both.write("all/b.yml", f"---\n# comment\n--- # comment\n{WEB}---\n".replace("\n", "\r\n"))
        both.write("all/a.json", '{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop"}}')
        both.write("all/more/c.yaml", WEB.replace("1.27", "1.28"))
        assert "web configured" in await both.apply(MAP, "-R -f all -f app.yaml -n shop")
        await both.prepare("config set-context --current --namespace kube-public")
        assert "web created" in await both.apply("", "-f all")


@pytest.mark.soak
async def test_edits_and_scalars_match():
    async with two_clusters() as both:
        await both.apply(numbered([WEB] * len(EDITS)))
        await both.prepare("set env deployments --all OTHER=1 B-")
        text = numbered([*(WEB.replace(*edit) for edit in EDITS), *(f"{MAP}data:\n  {data}" for data in DATA)])
        await both.apply(text, "-f - --as reader")
        assert "[exit 0]" in await both.apply(text)
        await both.apply(text)


@pytest.mark.soak
async def test_warnings_and_errors_match():
    async with two_clusters() as both:
        await both.prepare("create deployment web --image nginx")
        await both.prepare("label namespace default pod-security.kubernetes.io/warn=restricted")
        output = await both.apply(f"{WEB}---\n{numbered([WEB.replace('busybox', 'büsy')])}")
        assert "is missing the" in output
        assert "would violate" in output
        assert "immutable" in await both.apply(WEB.replace("app: web", "app: other") + f"---\n{MAP}")
        assert "\n* " in await both.apply(MAP.replace("map", "a:b") + "data: {ü: a}")
        assert 'namespaces "none" not found' in await both.apply(MAP, "-f - -n none")
        assert "cannot get" in await both.apply(MAP, "-f - --as stranger")
        assert "cannot patch" in await both.apply(f"{MAP}data: {{a: b}}", "-f - --as reader")
        await both.prepare("""patch configmap map -p '{"metadata": {"finalizers": ["example.com/keep"]}}'""")
        await both.prepare("delete configmap map --wait=false")
        assert "being deleted" in await both.apply(MAP)
        assert "being deleted" in await both.apply(f"{MAP}data: {{a: b}}")


@pytest.mark.parametrize("verb", ["create", "patch"])
async def test_losing_the_quorum_after_the_first_write_matches(monkeypatch, verb):
    async with two_clusters() as both:
        submit_all = Batcher.submit_all

        def submit_without_quorum(batcher, requests):
            (world,) = (each for each in both.worlds if each.cluster.pk == batcher.server.cluster_id)
            if (requests[0].verb, requests[0].resource) == (verb, "deployments.apps"):
                for member in ("etcd-0", "etcd-1"):
                    act(world.cluster, "kill", member, by="", now=lambda cluster: world.now)
            return submit_all(batcher, requests)

        monkeypatch.setattr(Batcher, "submit_all", submit_without_quorum)
        output = await both.apply("---\n".join([MAP, WEB, WEB.replace("1.27", "1.28"), MAP]))
        assert "map created" in output
        assert "etcdserver" in output


async def test_the_api_server_sees_the_same_sender(monkeypatch):
    sent, submit_all = [], Batcher.submit_all
    async with two_clusters() as both:
        monkeypatch.setattr(Batcher, "submit_all", lambda self, batch: sent.extend(batch) or submit_all(self, batch))
        await both.apply(MAP)
    ours, real = ((request.user, request.credential, request.cause) for request in sent)
    assert ours == real


@pytest.mark.soak
async def test_random_edits_of_each_kind_match():
    random = Random(4)
    objects = [obj for obj in examples() if row_of(obj) in KINDS.values()]
    assert {row_of(obj).plural for obj in objects} == set(APPLY.kinds.split())
    objects += yaml.safe_load_all(numbered([WEB] * 6))
    async with two_clusters() as both:
        await both.apply(manifest(objects))
        await both.apply(manifest(objects))
        for turn in range(2):
            await both.prepare(f"set env deployments --all OTHER={turn} B-")
            changed = [edited(obj, random) for obj in objects]
            valid = [obj for obj in changed if is_verified_object(row_of(obj), obj)]
            valid = [obj for obj in valid if obj["metadata"].get("namespace", "default")]
            assert len(valid) > len(objects) / 2
            await both.apply(manifest(valid), "-f - --as reader")
            assert "configured" in await both.apply(manifest(valid))


@pytest.mark.soak
async def test_the_manifests_of_the_labs_match():
    labs = ROOT / "core/teaching/catalog/labs"
    texts = [path.read_text() for path in sorted(labs.glob("*/lab.yaml"))]
    for path in sorted(labs.glob("*/lesson.md")):
        texts += re.findall(r"<<'?EOF'?\n(apiVersion.*?\n)EOF", path.read_text(), re.DOTALL)
    documents = dict.fromkeys(piece for text in texts for _, piece in pieces(text) if piece.startswith("apiVersion"))
    verified = []
    for document in documents:
        with suppress(Unverified):
            (obj,) = read_documents(document)
            row = KINDS.get((obj["apiVersion"], obj["kind"]))
            if row and is_verified_object(row, obj):
                verified.append(document)
    assert len(verified) > 0.8 * len(documents)
    async with two_clusters() as both:
        await both.apply("\n---\n".join(verified))


async def test_everything_else_starts_the_real_kubectl_before_any_write():
    async with two_clusters() as both:
        both.write("twice.yaml", numbered([WEB.replace("name: Z", "name: A")]))
        await both.prepare("create -f twice.yaml")
        await both.prepare("create configmap map0")
        await both.prepare(f"annotate configmap map0 {LAST_APPLIED}=text")
        before = await in_thread(lambda: stored(both.worlds[0]))
        both.write("good.yaml", MAP)
        for text in (*LEFT_TO_THE_REAL_ONE, numbered([WEB]), numbered([MAP])):
            both.write("other.yaml", text)
            assert await both.ours.built_in("apply -n default -f good.yaml -f other.yaml") is None, text
        for flag in (
            "--server-side",
            "--force",
            "--dry-run=client",
            "-o yaml",
            "--validate=false",
            "view-last-applied",
        ):
            assert await both.ours.built_in(f"apply -f good.yaml {flag}") is None, flag
        assert await both.ours.built_in("apply -f good.yaml", BUILT_IN_READS=False) is None
        both.ours.cluster.guest = False
        assert await both.ours.built_in("apply -f good.yaml") is None
        assert await in_thread(lambda: stored(both.worlds[0])) == before


async def test_exams_and_admission_extensions_start_the_real_kubectl():
    async with two_clusters() as both:
        both.write("good.yaml", MAP)
        for module, name in ((class_apply, "is_closed_by_exam"), (class_reads, "is_in_locked_exam")):
            with patch.object(module, name, return_value=True):
                assert await both.ours.built_in("apply -f good.yaml") is None
        for prefix in ("ValidatingWebhook", "ValidatingAdmissionPolicy"):
            both.write("extension.yaml", manifest([obj for obj in examples() if obj["kind"].startswith(prefix)]))
            await both.prepare("create -f extension.yaml")
            assert await both.ours.built_in("apply -f good.yaml") is None
            await both.prepare("delete -f extension.yaml")
        assert "created" in await both.ours.built_in("apply -f good.yaml")


async def test_a_full_disk_is_reported():
    async with two_clusters() as both:
        both.write("good.yaml", MAP)
        with patch.object(Batcher, "submit_all", side_effect=NotWritable(FULL)):
            assert FULL in await both.ours.built_in("apply -f good.yaml")
