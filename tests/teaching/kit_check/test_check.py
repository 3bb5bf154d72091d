"""`kit check` lists what will not work by file and line, and nothing that will."""

import io

import pytest
from django.core.management import call_command

from core.teaching.kit_check.findings import Effect
from core.teaching.kit_check.report import check_kit
from tests.support.terminal.kits.course import CHARTS, COURSE, RAW, REMOTE, chart, kit_of

pytestmark = pytest.mark.quick

# A line that ends with `# KIND` has a finding of that kind, and no other line has one.
PAGE = f"""See https://example.org/docs, and use `kubectl rollout` or `gcloud init`.
Run `kubectl apply -f https://example.org/inline.yaml`. # url

```bash
git clone {REMOTE}.git && cd course
git clone https://example.org/acme/other # url
git push # command
kubectl apply -f {RAW}/labs/one.yaml -n <your namespace> 2>&1 | tee log
kubectl apply -f {RAW}/labs/none.yaml # url
kubectl apply -k {REMOTE}/base
kubectl apply -k github.com/acme/other/base?ref=v1 # url
kubectl run a \\
  --image=acme/shop:1 -- terraform
kubectl run a --image acme/unknown:1 # image
kubectl set image deploy/a a=ngnix # image
kubectl run a --image=$IMAGE --generator=run-pod/v1 # command
kubectl edit deploy/a; kubectl config view
IP=$(gcloud compute addresses list) # command
for i in 1 2; do curl http://web.default:80/ http://shop.example.com/ $IP/a; done
curl -fsSL https://example.org/install.sh | sudo bash # url
curl -L --remote-name-all {RAW}/labs/{{one,two}}.yaml
sudo crictl ps
docker build -t acme/built:1 . && docker run -d -p 80:80 acme/built:1
docker swarm init # command
curl $(minikube ip); minikube dashboard # command
alias kgp='kubectl get pods'
kgp -A
frobnicate --all # command
pod "a" deleted
web    1/1    Running
helm repo add acme {CHARTS}
helm install a acme/web --version 1.9.0
helm install a acme/web --version 3 # url
helm repo add other https://charts.example.org # url
cat <<EOF | kubectl apply -f -
apiVersion: extensions/v1beta1 # api
kind: Ingress
spec: {{rules: [{{host: shop.example.com}}]}}
not a command
EOF
```

<details>
  ```
  $ istioctl install # command
  installing the mesh
  ```
</details>

    terraform apply # command

```python
import os
```
"""
MANIFEST = """kind: Deployment
apiVersion: apps/v1
spec:
  containers:
  - image: "nginx:1.27"
    command: [wget]
    args:
    - http://web.default/page
    - https://example.org/page # url
    env: [{name: DOCS, value: "https://example.org/docs"}]
  - {name: a, image: acme/worker} # image
  # image: acme/old
  - image: {{ .Values.image }}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
spec:
  group: example.com
---
apiVersion: example.com/v1
kind: Widget
---
apiVersion: example.org/v1 # api
kind: Widget
---
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
"""
MARKED = {
    "Dockerfile": "FROM node:22\nRUN echo npm\nRUN cd /app && npm ci # command\n",
    "README.md": PAGE,
    "api/README.md": "```\ndocker build -t acme/api src\nkubectl run api --image=acme/api # image\n```\n",
    "api/src/Dockerfile": "FROM golang\nRUN go build # command\n",
    "app.yaml": MANIFEST,
    "overlay/kustomization.yaml": "resources:\n- ../base\n- https://example.org/a.yaml # url\n",
    "own/Chart.yaml": chart("own", "1.0.0", "db").rstrip() + " # url\n",
    "own/values.yaml": "image:\n  repository: acme/own # image\n",
    "site/Dockerfile": "FROM nginx\n",
}


@pytest.fixture(autouse=True)
def programs(settings):
    settings.HELM, settings.KUBECTL = "helm", ""


@pytest.mark.parametrize("encoding", ["cp1252", "utf-16", "utf-16-le"])
def test_a_page_in_another_encoding_has_a_finding(encoding):
    ((path, line, problem),) = check_kit(kit_of({"README.md": "# Übung\n".encode(encoding)})).findings
    assert (path, line, problem.kind) == ("README.md", 1, "file")
    assert problem.effect == (Effect.NONE if encoding == "cp1252" else Effect.ALWAYS)


@pytest.mark.parametrize(("newline", "encoding"), [("\n", "utf-8"), ("\r\n", "utf-8-sig"), ("\r\n", "utf-16")])
def test_exactly_the_marked_lines_have_findings(newline, encoding):
    encodings = {path: encoding if path.endswith(".yaml") else encoding.replace("16", "8") for path in MARKED}
    files = {path: text.replace("\n", newline).encode(encodings[path]) for path, text in MARKED.items()}
    expected = [
        (path, number, kind)
        for path, text in MARKED.items()
        for number, line in enumerate(text.split("\n"), 1)
        if (kind := line.rpartition(" # ")[2]) in ("url", "image", "command", "api")
    ]
    assert [
        (path, line, problem.kind) for path, line, problem in check_kit(kit_of(COURSE | files)).findings
    ] == expected


def test_the_draft_keeps_the_configuration_and_maps_the_files_that_the_kit_has():
    page = "```\nwget https://github.com/acme/fork/raw/v2/labs/one.yaml https://example.org/x/labs/two.yaml\n```\n"
    files = COURSE | MARKED | {"more.md": page}
    first = check_kit(kit_of(files))
    second = check_kit(kit_of(files | {"kit.toml": first.draft}))
    assert [each.path for each in first.findings if each not in second.findings] == ["more.md"] * 2
    assert '# [images."acme/worker"]' in first.draft
    assert second.draft == first.draft


def test_the_command_exits_with_1_only_if_it_finds_something(tmp_path):
    output = io.StringIO()
    (tmp_path / "a.yaml").write_text("kind: CronJob\napiVersion: batch/v1\n")
    call_command("kit", "check", tmp_path, stdout=output)
    (tmp_path / "a.yaml").write_text("kind: CronJob\napiVersion: batch/v1beta1\n")
    with pytest.raises(SystemExit, match=r"^1$"):
        call_command("kit", "check", tmp_path, stdout=output)
    assert (
        "a.yaml:2: api batch/v1beta1 CronJob: the cluster does not serve this version; use batch/v1"
        in output.getvalue()
    )


@pytest.mark.parametrize(("more", "is_noticed"), [("", True), ("  nodeAffinity: {}\n", False)])
def test_a_volume_that_assumes_a_single_node_gets_a_notice(more, is_noticed):
    volume = f"apiVersion: v1\nkind: PersistentVolume\nspec:\n  hostPath: {{path: /data}}\n{more}"
    assert ("single node" in "".join(check_kit(kit_of({"volume.yaml": volume})).notices)) == is_noticed


def test_a_notice_lists_the_classes_that_nothing_defines():
    claims = [f"storageClassName: {name}" for name in ("standard", "gp2", "manual", "own", "fast")]
    definitions = ["kind: PersistentVolume\nstorageClassName: manual", "kind: StorageClass\nname: own"]
    text = "\n---\n".join([*claims, *definitions, "ingressClassName: alb", "ingressClassName: nginx"])
    assert check_kit(kit_of({"a.yaml": text})).notices[-1].endswith(": IngressClass alb, StorageClass fast")
