"""What tutorials and exams have a learner type, with the built-in kubectl."""

import re
from itertools import product

import pytest

from tests.support.simulator.engine.streams.inline import with_pods
from tests.support.terminal.workstation.learner import learner_at

pytestmark = pytest.mark.django_db(transaction=True)

CONFIG_MAP = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: {}\n"
TRANSCRIPT = [  # what is typed, a pattern for all of its output, and its exit status
    ("k get po box", r"NAME .*\nbox .*Running.*\n", 0),
    ("kubectl get pods | grep -c Running", r"5\n", 0),
    ("kubectl get pod box -o name > p && cat p && ls", r"pod/box\np\n", 0),
    ("kubectl get pod nope 2> err; echo $?; cat err", r"1\nError from server \(NotFound\).*\n", 0),
    ("alias kgp='kubectl get pods -o name'", "", 0),
    ("kgp | head -1; echo $(kgp | tail -1)", r"pod/box\npod/web\n", 0),
    ("export do='--dry-run=client -o yaml'; k run x --image=nginx $do | grep image:", r" +- image: nginx\n", 0),
    (f"kubectl apply -f - <<EOF\n{CONFIG_MAP.format('a')}EOF", r"configmap/a created\n", 0),
    (f"cat <<EOF | kubectl apply -f -\n{CONFIG_MAP.format('b')}EOF", r"configmap/b created\n", 0),
    ("kubectl create cm c --from-file=p; k get cm c -o jsonpath={.data.p}", r"configmap/c created\npod/box\n", 0),
    ("kubectl apply -f <(kubectl create cm d $do)", r"configmap/d created\n", 0),
    ("kubectl get cm a b -o name | xargs kubectl delete", r'(configmap "[ab]" deleted.*\n){2}', 0),
    ("echo $(kubectl get pod web -o json | jq -r .spec.nodeName)", r"worker-1\n", 0),
    ("kubectl get pod web -o custom-columns=N:.metadata.name", r"N\nweb\n", 0),
    ("kubectl get pod web -o go-template='{{.metadata.name}}'", r"web", 0),
    ("kubectl explain pod.spec.nodeName | grep FIELD", r"FIELD: +nodeName <string>\n", 0),
    ('kubectl patch cm c -p \'{"data":{"a":"b"}}\'', r"configmap/c patched\n", 0),
    ("k create deploy d --image=nginx >/dev/null; k rollout restart deploy/d", r"deployment.apps/d restarted\n", 0),
    ("kubectl logs web | grep -c 'start worker processes'", r"1\n", 0),
    ("kubectl top nodes | head -1", r"NAME +CPU.*\n", 0),
    ("kubectl auth can-i get pods --as nobody", r"no\n", 1),
    ("kubectl --help | grep -q rollout", "", 0),
    ("kubectl exec box -- ls /bin/sh", r"/bin/sh\n", 0),
    ("echo abc | kubectl exec -i box -- wc -c", r"4\n", 0),
    ("kubectl config get-contexts | grep -c '^\\*'", r"1\n", 0),
    ("kubectl config set-context --current --namespace kube-public", r"Context .* modified.\n", 0),
    ("builtin kubectl get pods", r"No resources found in kube-public namespace.\n", 0),
    ("source <(kubectl completion bash) && complete -o default -F __start_kubectl k", "", 0),
    ("printf 'kubectl get ns $1 -o name' > s; chmod +x s; ./s default & wait", r"\[1\] \d+\nnamespace/default\n", 0),
    ("# List it\n$ kubectl get \\ \r\n  ns default -o name # one\n\n$", r"namespace/default\n", 0),
    ("cat <<'EOF'\n$ a \\ \nEOF", r"\$ a \\ \n", 0),
    ("help | head -1", r"This is a simulated bash.*\n", 0),
    ("history 2", r" +\d+  help \| head -1\n +\d+  history 2\n", 0),
    ("docker ps", r"CONTAINER ID .*\ncluster-viz: nodes are not containers .*\n", 0),
    ("etcdctl get /", r"etcdctl: .*ssh control-plane-1\n", 127),
    ("which helm", r"/usr/local/bin/helm\n", 0),
]


def test_transcript():
    with learner_at(with_pods()) as shell:
        results = [(typed, shell.run(typed), pattern, status) for typed, pattern, status in TRANSCRIPT]
    wrong = [
        (typed, got)
        for typed, got, pattern, status in results
        if not re.fullmatch(pattern, got.out) or got.status != status
    ]
    assert not wrong, "\n".join(map(str, wrong))


def test_generate_edit_and_apply():
    world = with_pods()
    with learner_at(world) as shell:
        shell.run("kubectl run new --image=nginx --dry-run=client -o yaml > p.yaml")
        assert shell.run("vi p.yaml && kubectl apply -f p.yaml").status is None
        assert shell.editing.path == "/home/learner/p.yaml"
        assert shell.save(shell.editing.text.replace("nginx", "httpd")) == ("pod/new created\n", 0)
        assert world.get("pods", "default", "new")["spec"]["containers"][0]["image"] == "httpd"
        assert shell.run("nano /tmp") == ("nano: /tmp: not a regular file\n", 1)
        assert "only UTF-8 text" in shell.run("printf '\\377' > binary; nano binary").out


def test_commands_that_run_until_ctrl_c():
    with learner_at(with_pods()) as shell:
        shell.run("kubectl get pods -w | grep -E 'new|web'", until="web")
        shell.new_tab().run("kubectl run new --image=nginx")
        assert shell.wait(until="new").status is None
        assert shell.interrupt().status == 130
        screen = shell.run("watch k get pod web", until="Running").out
        assert re.match(r"\x1b\[H\x1b\[JEvery 2.0s: k get pod web .*\n\nNAME", screen)
        assert shell.interrupt().status == 130


def test_shells_in_containers_get_every_key():
    world = with_pods()
    with learner_at(world) as shell:
        assert shell.run("kubectl exec -it box -- sh").out.endswith("# ")
        assert "\r\nbox\r\n" in shell.press("hostnx\x7fame\r").out
        assert "^C" in shell.press("sleep 1000\r\x03").out
        assert shell.run("exit 3").status == 3
        shell.run("kubectl run test -it --rm --restart=Never --image=busybox -- sh")
        assert shell.run("hostname").out == "test\r\n/ # "
        assert 'pod "test" deleted' in shell.end_input().out


@pytest.mark.soak
def test_tab_accepts_flags_in_any_place_and_form():
    flags = ("-n shop", "-nshop", "-n=shop", "--namespace shop", "--namespace=shop", "-v 2 -n shop")
    commands = ("logs", "get pod", "describe pods", "exec -it", "delete pod")
    with learner_at(with_pods()) as shell:
        shell.run("k create ns shop; k create sa default -n shop; k -n shop run gallery --image=nginx")
        for flag, command in product(flags, commands):
            words = command.split()
            for place in range(len(words) + 1):
                line = " ".join(["k", *words[:place], flag, *words[place:], "g"])
                assert shell.complete(line) == ["gallery"], line
        expected = {
            "k -n shop desc": ["describe"],
            "k -n sh": ["shop"],
            "k --namespace=sh": ["--namespace=shop"],
            "k -n shop get -o yaml pod g": ["gallery"],
            "k -n shop logs gallery -c ": ["gallery"],
            "k -n shop logs gallery --tail ": [],
            "k -n shop exec gallery -- g": [],
            "k --bogus get ": [],
        }
        assert {line: shell.complete(line) for line in expected} == expected


@pytest.mark.soak
def test_tab_reads_the_kubeconfig():
    with learner_at(with_pods()) as shell:
        shell.run("k create ns shop; k create cm prices -n shop; k config set-credentials tester --token=x")
        shell.run("k config set-context staging --namespace=shop")
        expected = {
            "k config use-context st": ["staging"],
            "k config delete-user te": ["tester"],
            "k --context st": ["staging"],
            "k --context=staging get cm p": ["prices"],
            "k get cm p": [],
        }
        assert {line: shell.complete(line) for line in expected} == expected
        shell.run("k config set-context --current --namespace=shop")
        assert shell.complete("k get cm p") == ["prices"]
        shell.run("export KUBECONFIG=~/other; k config set-context stable")
        assert shell.complete("k config use-context st") == ["stable"]
        shell.run("echo '{' > ~/other")
        assert shell.complete("k desc") == ["describe"]


def test_tab_completes_commands_paths_and_kubectl():
    with learner_at(with_pods()) as shell:
        shell.run("mkdir 'my app'; touch pod.yaml .hidden; alias kg='kubectl get'")
        shell.run("k create clusterrole $'x\\e[2J' --verb=get --resource=pods")
        expected = {
            "kube": ["kubectl", "kubectx", "kubens"],
            "ls | gre": ["grep"],
            "cat ": ["my\\ app/", "pod.yaml"],
            "cd ~/": ["~/my\\ app/"],
            "k apply -f p": ["pod.yaml"],
            "k get pods >p": ["pod.yaml"],
            "k logs -f b": ["box"],
            "watch kubectl get deploym": ["deployments"],
            "kg pods w": ["web"],
            "k get pods --all-n": ["--all-namespaces"],
            "k get pods -n kube-s": ["kube-system"],
            "k get clusterroles x": [],
        }
        assert {line: shell.complete(line) for line in expected} == expected
