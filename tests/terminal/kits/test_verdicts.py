"""`kit check` says of each page whether it works, needs entries in `kit.toml`, or cannot work."""

import io
import re

import pytest
from django.core.management import call_command

from core.teaching.kit_check.report import check_kit
from core.teaching.kit_check.summary import summary_lines
from tests.support.terminal.kits.course import COURSE, RAW, REMOTE, kit_of

CLEAR, ENTRIES, MISTAKE, BLOCKED = "no-obstacle", "needs-entries", "fails-on-kubernetes", "cannot-work"


def pod(image, *fields):
    return "\n    ".join([f"apiVersion: v1\nkind: Pod\nspec:\n  containers:\n  - image: {image}", *fields]) + "\n"


def page(commands):
    return f"```sh\n{commands}\n```\n"


def verdicts(files):
    return {each.path: each.verdict for each in check_kit(kit_of(files)).pages}


def subjects(files):
    return [each.problem.subject for each in check_kit(kit_of(files)).findings]


OLD = "apiVersion: batch/v1beta1\nkind: CronJob\n"
FILES = {
    "lab/cart.yaml": pod("acme/cart", "ports:", "- containerPort: 80"),
    "lab/tools.yaml": pod("acme/tools", "command: [sleep, infinity]"),
    "lab/code.yaml": pod("python:3.12", "command:", "- python", "- -c", "- print(1)"),
    "lab/probe.yaml": pod("postgres:16", "readinessProbe:", "  exec:", "    command: [psql, -c, select 1]"),
    "lab/old/job.yaml": OLD,
    "lab/overlay/kustomization.yaml": "resources:\n- ../old/job.yaml\n- ../overlay\n",
    "lab/setup.sh": "#!/bin/sh\nterraform apply\n",
    "lab/crd.yaml": "apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nspec:\n  group: acme.io\n",
    "lab/widget.yaml": "apiVersion: acme.io/v1\nkind: Widget\n",
    "operator/all.yaml": pod("acme/operator") + "---\nkind: Role\nrules:\n- apiGroups: [acme.io]\n  verbs: [watch]\n",
    "other/cart.yaml": OLD,
}


@pytest.fixture(autouse=True)
def programs(settings):
    settings.HELM, settings.KUBECTL = "helm", ""


@pytest.mark.parametrize(
    ("commands", "verdict"),
    [
        ("kubectl apply -f cart.yaml; kubectl get pods", CLEAR),
        ("kubectl apply -f cart.yaml; kubectl logs cart", CLEAR),
        ("kubectl apply -f .; kubectl get pods", BLOCKED),
        ("kubectl apply -f lab/cart.yaml; kubectl exec a -- sh -c 'wget -O- cart'", CLEAR),
        ("kubectl apply -f tools.yaml; kubectl exec a -- curl web", CLEAR),
        ("kubectl run a --image=acme/tools -- curl web", CLEAR),
        ("kubectl run a --image=centos:7; kubectl logs a", CLEAR),
        ("kubectl run a --image=ngnix", CLEAR),
        ("kubectl exec -it a -- sh\nredis-cli ping\nexit", CLEAR),
        ("redis-cli ping", BLOCKED),
        ("minikube start; kubectl get nodes; minikube delete", CLEAR),
        ("kubectl apply -f https://example.org/a.yaml", ENTRIES),
        ("kubectl apply -f old/", MISTAKE),
        ("cat old/job.yaml", CLEAR),
        ("cat old/job.yaml | kubectl apply -f -", MISTAKE),
        ("cd ../other\nkubectl apply -f cart.yaml", MISTAKE),
        (f"kubectl apply -f {RAW}/lab/old/job.yaml", MISTAKE),
        ("kubectl apply -k overlay", MISTAKE),
        ("curl -LO https://example.org/tool-linux-amd64", BLOCKED),
        ("# kubectl apply -f old/", MISTAKE),
        ("# kubectl apply -f old/\nkubectl get pods", CLEAR),
        ("kubectl exec web ls", MISTAKE),
        ("kubectl get pods --export", MISTAKE),
        ("kubectl get pods --cache-dir=a", BLOCKED),
        ("kubectl some-plugin run", BLOCKED),
        ("./setup.sh", BLOCKED),
        (f"curl -s {RAW}/lab/setup.sh | bash", BLOCKED),
        ("kubectl apply -f code.yaml", BLOCKED),
        ("kubectl apply -f probe.yaml", CLEAR),
        ("kubectl apply -f crd.yaml -f widget.yaml", CLEAR),
        ("kubectl apply -f crd.yaml -f ../operator -f widget.yaml", BLOCKED),
    ],
)
def test_a_verdict_follows_what_the_page_uses(commands, verdict):
    assert verdicts(COURSE | FILES | {"lab/README.md": page(commands)})["lab/README.md"] == verdict


@pytest.mark.parametrize("text", ["Open it in your browser.", "Browse to it.", "Liveness probe failed", "`curl a`"])
def test_a_verdict_lists_the_stand_ins_whatever_the_page_says(text):
    report = check_kit(kit_of({"a.md": page("kubectl run a --image=acme/cart") + text}))
    lines = list(summary_lines(report))
    assert lines[:3] == ["No obstacle found (1)", "  a.md", "    Stand-in images: acme/cart"]
    assert "only imitates responses" in "".join(lines)


def test_a_mistake_is_distinguished_from_the_other_obstacles_of_its_page():
    files = {"a.md": page("kubectl exec a ls\nkubectl cordon node01"), "b.md": page("kubectl exec a ls\nflux check")}
    first, second, _ = "\n".join([*summary_lines(check_kit(kit_of(files))), ""]).split("\n\n")
    assert re.fullmatch(r"Also fails on Kubernetes.*a.md:2.*aliases.nodes.*", first, re.DOTALL)
    assert re.fullmatch(r"Cannot work.*b.md:2.*\(also fails on Kubernetes\).*not simulated", second, re.DOTALL)


@pytest.mark.parametrize(
    "command", ['sh, -c, "pip install x; exec sleep 60"', 'bash, -c, "exec pip list"', "env, pip", "tini, --, pip"]
)
def test_a_finding_names_the_missing_program_and_not_its_launcher(command):
    assert subjects({"a.yaml": pod("python", f"command: [{command}]")}) == ["pip"]


@pytest.mark.parametrize(
    "command",
    [
        "kubectl config use-context minikube",
        "k get po --context=minikube",
        "helm list --kube-context minikube",
        "kubectx minikube",
    ],
)
def test_a_context_works_only_if_the_course_creates_it(command):
    def verdict_after(setup):
        return verdicts({"setup.md": page(setup), "a.md": page(command)})["a.md"]

    assert verdict_after("minikube start") == BLOCKED
    assert verdict_after("kubectl config set-context minikube --namespace=a") == BLOCKED
    assert verdict_after("kubectl config set-context minikube --cluster=minikube --user=a") == CLEAR
    assert verdict_after("kubectl config rename-context $(kubectl config current-context) minikube") == CLEAR
    assert verdict_after("cat > config <<EOF\ncontexts:\n- name: minikube\nEOF") == CLEAR


def test_a_context_that_the_check_cannot_know_has_no_finding():
    commands = "kubectx -; kubectx $OLD; k config use admin@demo; k config use a --kubeconfig=b"
    assert subjects({"a.md": page(commands)}) == []


def test_a_page_about_the_control_plane_needs_the_kubeadm_layout():
    files = {
        "a.md": page("sudo etcdctl member list"),
        "b.md": page("k get po -n kube-system"),
        "c.md": page("k get po"),
    }
    assert [each.needs_kubeadm for each in check_kit(kit_of(files)).pages] == [True, True, False]


def test_a_page_that_mounts_a_volume_of_any_node_needs_a_single_worker():
    files = {
        "pv.yaml": "apiVersion: v1\nkind: PersistentVolume\nspec:\n  hostPath: {path: /data}",
        "pod.yaml": pod("nginx") + "  volumes:\n  - persistentVolumeClaim: {claimName: data}",
        "a.md": page("kubectl apply -f pv.yaml -f pod.yaml"),
        "b.md": page("kubectl apply -f pv.yaml"),
        "c.md": page("kubectl apply -f pod.yaml"),
    }
    lines = list(summary_lines(check_kit(kit_of(files))))
    assert lines[1:4] == ["  a.md (may need a single worker)", "  b.md", "  c.md"]


def test_manifests_that_no_page_uses_get_a_verdict_for_their_folder():
    files = {
        "a.md": page("kubectl apply -f used/a.yaml"),
        "used/a.yaml": OLD,
        "b/a.yaml": OLD,
        "b/b.yaml": pod("nginx"),
        "c/a.yaml": pod("nginx"),
    }
    assert verdicts(files) == {"a.md": MISTAKE, "b/": CLEAR, "b/a.yaml": MISTAKE, "c/": CLEAR}


def test_piped_output_has_the_findings_and_then_the_verdicts(tmp_path, capsys):
    def output(*flags, is_terminal=False):
        text = io.StringIO()
        text.isatty = lambda: is_terminal
        with pytest.raises(SystemExit, match=r"^1$"):
            call_command("kit", "check", tmp_path, *flags, stdout=text)
        return text.getvalue().partition("# Draft")[0]

    for name in "abc":
        (tmp_path / f"{name}.md").write_text(page(f"kubectl run a --image=acme/cart:{name}"))
    findings, summary = output("--details"), output(is_terminal=True)
    assert [line.split(": ")[0] for line in findings.strip().split("\n")] == ["a.md:2", "b.md:2", "c.md:2"]
    assert summary.startswith("No obstacle found (3)")
    assert "     3  acme/cart" in summary
    assert output() == findings + summary
    assert ["--details" in line for line in capsys.readouterr().err.splitlines()] == [False, True, False]


@pytest.mark.parametrize(
    ("path", "text"),
    [
        ("a.md", page("kubectl run a --image=acme/cart")),
        ("a.md", page("kubectl run a --image=ngnix")),
        ("a.md", page("sudo snap install jq")),
        ("a.md", page("minikube delete")),
        ("a.yaml", "{{ if .Values.job }}\n" + OLD),
        ("a.md", page("kubectl label node node01 disk=ssd")),
        ("a.adoc", " $ terraform apply"),
        ("a.md", page("copy a.yaml b.yaml")),
        ("a.md", page("snap install --classic code")),
        ("a.md", "```\nbrew install --cask docker\n```"),
        ("a.md", "```\nkubectl run a --image=acme/cart\n```"),
        ("a.md", "```\nsudo snap install --classic code\n```"),
        ("a.md", page("/usr/bin/snap install jq")),
        ("a.md", page("sudo -E minikube delete")),
        ("a.md", page("kubectl run a --image=wordpress")),
        ("a.md", page("minikube kubectl -- run a --image=acme/cart")),
        ("a.md", page("# kubectl run a --image=acme/cart")),
        ("a.adoc", " $ kubectl run a --image=acme/cart"),
        ("a.yaml", "{{ if .Values.disk }}\napiVersion: v1\nstorageClassName: gp3"),
    ],
)
def test_the_check_fails_for_every_finding(tmp_path, path, text):
    (tmp_path / path).write_text(text)
    output = io.StringIO()
    with pytest.raises(SystemExit, match=r"^1$"):
        call_command("kit", "check", tmp_path, stdout=output)
    assert re.search(rf"^{path}:\d: ", output.getvalue(), re.MULTILINE)


ENDPOINT, POD_RANGE = "--control-plane-endpoint=172.19.0.10:6443", "--pod-network-cidr=10.244.0.0/16"


@pytest.mark.parametrize("kubectl", ["", "/usr/bin/kubectl"])
def test_the_flags_of_a_recent_kubectl_have_no_finding(settings, kubectl):
    settings.KUBECTL = kubectl
    commands = "kubectl get pods -o kyaml\nkubectl autoscale deployment web --max=4 --cpu=50% --memory=100Mi"
    assert not check_kit(kit_of({"a.md": page(commands)})).findings


@pytest.mark.parametrize(
    ("refused", "supported"),
    [
        ("sudo kubeadm init", "sudo kubeadm upgrade plan"),
        (f"kubeadm init {ENDPOINT}", f"sudo kubeadm init {ENDPOINT} {POD_RANGE} --upload-certs"),
        (f"kubeadm init {POD_RANGE}", f"kubeadm init --control-plane-endpoint $ENDPOINT {POD_RANGE}"),
        (f"kubeadm init {ENDPOINT} --pod-network-cidr=192.168.0.0/16", "kubeadm init --config kubeadm.yaml"),
        (f"kubeadm init {ENDPOINT} {POD_RANGE} --cri-socket=a", "kubeadm init --help"),
        ("kubeadm init phase addon all --config kubeadm.yaml", "kubeadm init phase certs all"),
        ("sudo -E apt-get install -y haproxy", "sudo apt-get install -y curl kubeadm=1.34.0-1.1"),
        ("kubectl exec db -- psql -c 'select 1'", "kubectl exec db -- pg_isready"),
        ("kubectl exec a -- sh -c 'apk add gcc'", "kubectl exec a -- sh -c 'apk add --no-cache curl'"),
        ("kubectl exec a -- python3 a.py", "kubectl exec a -- python3 -m http.server"),
        ("minikube addons enable registry", "minikube -p minikube addons enable ingress"),
        ("minikube ip -p other", "minikube service web --url"),
        ("kubectl exec -it a sh", "kubectl exec -it a -- sh"),
        ("minikube node add", "minikube node list"),
        ("ssh worker-1 sudo crictl checkpoint a", "ssh worker-1 sudo crictl -r unix:///a ps"),
        ("systemctl edit kubelet", "systemctl daemon-reload"),
        ("etcdutl defrag", "etcdctl defrag"),
        ("openssl s_server", "openssl genrsa"),
        ("watch -n 1 istioctl version", "watch -n 1 kubectl get pods"),
        *(
            (f"kubectl run a --image={name}", "kubectl run a --image=redis")
            for name in ("traefik", "wordpress", "registry")
        ),
    ],
)
def test_what_the_terminal_refuses_has_a_finding(refused, supported):
    assert [each.line for each in check_kit(kit_of({"a.md": page(f"{refused}\n{supported}")})).findings] == [2]


def test_a_description_can_provide_a_program():
    files = {"a.md": page("kubectl exec a -- report --all")}
    assert subjects(files) == ["report"]
    assert subjects(files | {"kit.toml": '[images.shop.files]\n"/bin/report" = "#!/bin/sh"'}) == []


ASCIIDOC = """= Lesson
:site: https://example.org

[source,bash,subs="+attributes"]
----
kubectl apply -f {site}/a.yaml -n {unknown} <1>
frobnicate --all
----

[.console-output]
[source,bash]
----
python is great
----

////
 terraform apply
////

[source,sh]
eksctl create cluster

 $ gcloud init
"""


def test_asciidoc_is_read():
    found = [(each.line, each.problem.subject) for each in check_kit(kit_of({"a.adoc": ASCIIDOC})).findings]
    assert found == [(6, "https://example.org/a.yaml"), (7, "frobnicate"), (21, "eksctl"), (23, "gcloud")]


def test_a_page_has_the_obstacles_of_what_it_includes():
    files = {"pages/a.adoc": "include::partial$b.adoc[]\n", "partials/b.adoc": ASCIIDOC + "include::b.adoc[]\n"}
    assert verdicts(files)["pages/a.adoc"] == BLOCKED


def test_an_include_that_the_kit_lacks_is_named():
    assert ["a.adoc: b.adoc"] in check_kit(kit_of({"a.adoc": "include::b.adoc[]"})).skipped.values()


def test_skipped_pages_are_named_and_get_no_verdict():
    report = check_kit(
        kit_of({"a.rst": "text", "b.md": "Only prose.", "c.html": "<pre>kubectl get po", "d.html": "Hi"})
    )
    assert (report.pages, list(report.skipped.values())) == ([], [["a.rst", "c.html"], ["b.md"]])


def test_the_draft_has_the_ports_that_the_course_declares():
    sidecar = "  - ports: [{containerPort: 9000}]\n    image: acme/proxy\n  - image: acme/job\n"
    files = {"a.yaml": FILES["lab/cart.yaml"] + sidecar, "a.md": page("kubectl run a --image=acme/cart:2 --port 81")}
    ports = re.findall(r'acme/(\w+)"\]\n# ports = (.*)', check_kit(kit_of(files)).draft)
    assert ports == [("cart", "[80, 81]"), ("proxy", "[9000]")]


def test_a_container_can_clone_a_remote_of_the_kit():
    pods = {
        f"{n}.yaml": pod("alpine", f"command: [git, clone, {url}]") for n, url in enumerate([REMOTE, f"{REMOTE}-2"])
    }
    assert [each.problem.entry[:2] for each in check_kit(kit_of(COURSE | pods)).findings] == [("git", f"{REMOTE}-2")]


@pytest.mark.parametrize(
    "line",
    [
        "drwxr-sr-x 2 root root 4096 Jan 1 data",
        "total 8",
        "this is the output of the pod",
        "web-1 1/1 Running 0 5s",
        "and then run it",
        "change replicas: 3",
    ],
)
def test_output_and_prose_are_not_commands(line):
    assert subjects({"a.md": page(f"ls -l\n{line}")}) == []


CLASS = "apiVersion: gateway.networking.k8s.io/v1\nkind: GatewayClass\nspec:\n  controllerName: acme.io/gateway"
KIND = "kind: Cluster\nnodes:\n- extraPortMappings:\n  - containerPort: 30000\n    hostPort: 9090"


@pytest.mark.parametrize(
    ("commands", "line"),
    [
        ("kubectl label node minikube a=b; kubectl drain worker-1", '"minikube" = "worker-2"'),
        ("k3d cluster create -p 9090:80@loadbalancer; curl localhost:9090", '"9090" = 80'),
        (f"cat > kind.yaml <<EOF\n{KIND}\nEOF\ncurl localhost:9090", '"9090" = 30000'),
        (f"kubectl apply -f - <<EOF\n{CLASS}\nEOF", '"acme.io/gateway" = "gateway"'),
        ("kubectl create ingress a --class=traefik --rule=a/=a:80", '"traefik" = "ingress"'),
    ],
)
def test_the_drafted_alias_removes_the_obstacle(commands, line):
    files = {"a.md": page(commands)}
    draft = check_kit(kit_of(files)).draft
    assert f"# {line}" in draft
    assert verdicts(files | {"kit.toml": draft}) == {"a.md": ENTRIES}
    assert verdicts(files | {"kit.toml": draft.replace(f"# {line}", line)}) == {"a.md": CLEAR}


def test_the_draft_stays_valid_if_a_table_is_inline():
    files = {"a.md": page("kubectl cordon node02"), "kit.toml": '[aliases]\nnodes = { node01 = "worker-1" }\n'}
    draft = check_kit(kit_of(files)).draft
    assert '"node02" = "worker-2"' in draft
    assert check_kit(kit_of(files | {"kit.toml": draft})).draft == draft


def test_a_worker_that_an_alias_renames_has_a_finding():
    files = {"a.md": page("\n".join(f"kubectl cordon worker-{number}" for number in (1, 2, 3)))}
    assert subjects(files | {"kit.toml": '[aliases.nodes]\nnode02 = "worker-1"'}) == ["worker-1", "worker-2"]


def test_one_drafted_alias_serves_a_class_of_both_controllers():
    files = {"a.md": "```yaml\ningressClassName: traefik\n```", "b.md": "```yaml\ngatewayClassName: traefik\n```"}
    draft = check_kit(kit_of(files)).draft
    assert subjects(files | {"kit.toml": draft.replace('# "traefik"', '"traefik"')}) == []


def test_a_storage_class_that_nothing_defines_is_an_obstacle():
    files = {
        f"{name}.md": f"```yaml\napiVersion: v1\nstorageClassName: {name}\n```" for name in ("gp3", "own", "standard")
    }
    found = verdicts(files | {"a/class.yaml": "kind: StorageClass\nmetadata: {name: own}"})
    assert found == {"gp3.md": BLOCKED, "own.md": CLEAR, "standard.md": CLEAR}


def test_a_removed_api_group_has_no_operator():
    text = pod("acme/cart") + "---\napiVersion: extensions/v1beta1\nkind: Ingress\n---\n- apiGroups: [extensions]"
    [folder] = check_kit(kit_of({"a.yaml": text})).pages
    assert [each.problem.kind for each in folder.obstacles] == ["api"]


@pytest.mark.parametrize(
    ("text", "verdict"),
    [("Run `cd lab/old`.", MISTAKE), ("Ignore the folder `lab/old`.", CLEAR), ("Ignore `lab/old`.", CLEAR)],
)
def test_only_a_command_changes_the_directory(text, verdict):
    assert verdicts(FILES | {"a.md": f"{text} Run `kubectl apply -f .`"})["a.md"] == verdict
