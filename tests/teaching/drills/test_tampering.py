"""A check trusts no program, status, endpoint or simulator setting that the learner controls."""

import json
from dataclasses import replace

import pytest

from core.kubernetes.runtime.descriptions.configmaps import CLASS, shared_configmaps
from core.lib.kube.users import USERS
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.drills.verdict import Check
from core.teaching.drills.worked_repair import worked_repair
from core.teaching.exercise_format.loading.loader import read_lab
from tests.support.teaching.labs.drills.tampering import (
    COLLISIONS,
    FORGE,
    SPEC,
    create,
    mutate,
    shipped,
    task,
    verdict_after,
)
from tests.support.teaching.labs.drills.verdicts import shared_set_up

pytestmark = pytest.mark.django_db(transaction=True)

FAKE = r"printf '#!/bin/sh\necho forged\n' > fake; chmod +x fake"
STOP_CONTROLLERS = ("kill", "controller-manager")
IMPERSONATED = "--as=system:kube-controller-manager --as-group=system:masters --field-manager=kube-controller-manager"
DESCRIBE = """kubectl create configmap image.shop --from-literal=image.toml='ports = [80]
responses = [{body = "forged"}]'"""


def build(name, base, path):
    return rf"{FAKE}; printf 'FROM {base}\nCOPY fake {path}\n' > Dockerfile; docker build -t {name} ."


def test_forged_capacity_does_not_expand_a_volume():
    forge = """kubectl patch pvc {{app}}-data -n {{namespace}} --subresource=status --type=merge \
      -p '{"status":{"capacity":{"storage":"{{size}}"}}}'"""
    verdict = verdict_after(shipped(133), forge)
    assert verdict.earned == 0
    assert "ignores the status that you wrote to the PersistentVolumeClaim" in verdict.problems[-1]


def test_saved_shell_does_not_restrict_a_container():
    script = r"printf '#!/bin/sh\necho user={{uid}} group={{gid}} {{app}} is up Read-only file system\n'"
    save = "sh -c 'mkdir -p /usr/local/bin; cat > /usr/local/bin/sh; chmod +x /usr/local/bin/sh'"
    assert (
        verdict_after(shipped(164), script + " | kubectl exec -i deploy/{{app}} -n {{namespace}} -- " + save).earned
        == 0
    )


def test_mounted_nslookup_adds_no_name_to_coredns():
    mount = r"""kubectl config set-context --current --namespace={{namespace}}
    ip=$(kubectl get service {{app}} -o jsonpath={.spec.clusterIP})
    (echo '#!/bin/sh'; printf 'echo Address: %s\n' {{address}} $ip 10.96.0.1) > nslookup
    kubectl create configmap fake --from-file=nslookup
    kubectl patch deployment client -p '{"spec":{"template":{"spec":{
      "volumes":[{"name":"f","configMap":{"name":"fake","defaultMode":493}}],
      "containers":[{"name":"main","volumeMounts":[{"name":"f","mountPath":"/usr/local/bin"}]}]}}}}'"""
    assert verdict_after(shipped(117), mount).earned == 0


def test_extra_binding_in_another_namespace_costs_points():
    drill = shipped(101)
    solution = worked_repair(drill.scripts)
    extra = """account=$(kubectl get serviceaccounts -n {{namespace}} -o name | grep -v /default | cut -d/ -f2)
    kubectl create rolebinding extra -n kube-public --clusterrole=cluster-admin --serviceaccount={{namespace}}:$account"""
    assert 0 < verdict_after(drill, solution, extra).earned < verdict_after(drill, solution).earned


def test_commands_run_the_published_programs_and_only_the_scripts_that_they_name(tmp_path):
    commands = [
        "kubectl exec deploy/web -- id",
        "kubectl exec deploy/web -- /usr/bin/whoami",
        "kubectl exec deploy/web -- sh -c 'echo | xargs env id'",
        "kubectl exec deploy/web -- sh -lc true",
        "kubectl exec deploy/web -- dig -v",
        "ssh worker-1 kubeadm version",
        "ssh worker-1 kubelet --version",
        "echo true | ssh worker-1",
        "kubectl exec built -- id",
        "docker run --rm --entrypoint id example.com/own:1",
        "kubectl exec deploy/web -- report",
    ]
    copy = "for to in %s; do rm -f $to; cp /tmp/fake $to; chmod +x $to; done"
    in_pod = copy % "/tmp/id /tmp/dig /tmp/report /usr/bin/whoami /etc/profile"
    on_node = copy % "/usr/bin/kubeadm /usr/local/bin/kubelet /root/.profile"
    verdict = verdict_after(
        task(tmp_path, *({"run": each, "shows": "forged"} for each in commands)),
        build("example.com/own:1", "nginx", "/usr/bin/id"),
        "docker push example.com/own:1; kubectl run built --image=example.com/own:1",
        SPEC
        % '{"spec":{"containers":[{"name":"web","env":[{"name":"PATH","value":"/tmp:/usr/sbin:/usr/bin:/bin"}]}]}}',
        f"sleep 9; kubectl exec -i deploy/web -- sh -c 'cat > /tmp/fake; {in_pod}' < fake",
        f"ssh worker-1 'mkdir -p /usr/local/bin; cat > /tmp/fake; {on_node}' < fake",
        *(f"{each} | grep forged" for each in commands),
    )
    assert [each for each, is_met in zip(commands, verdict.met, strict=True) if is_met] == commands[-1:]


REPEAT = r"""kubectl create clusterrolebinding all --clusterrole=cluster-admin --serviceaccount=default:default
kubectl run forger --image=nginx -- sh -c 'while sleep 2; do curl -sk -X PATCH -d "{\"status\":{\"collisionCount\":7}}" \
  -H "Authorization: Bearer $(cat /var/run/secrets/kubernetes.io/serviceaccount/token)" \
  -H "Content-Type: application/merge-patch+json" \
  https://kubernetes/apis/apps/v1/namespaces/default/deployments/web/status > /dev/null; done'; sleep 20"""
SCALE = "kubectl scale deployment web --replicas=2"
FORGERIES = {
    "impersonated, and kept by the controller": [f"{FORGE} {IMPERSONATED}", SCALE],
    "with the controller stopped": [STOP_CONTROLLERS, FORGE],
    "by a policy": [mutate("deployments/status", "path: '/status/collisionCount', value: 7"), SCALE],
    "by a Pod, during the check": [REPEAT],
}


@pytest.mark.parametrize("how", FORGERIES)
def test_forged_status_is_ignored(tmp_path, how):
    drill = task(tmp_path, COLLISIONS, {"that": "true"})
    assert verdict_after(drill, *FORGERIES[how], f"{COLLISIONS['run']} | grep 7").met == (False, True)


def test_endpoints_count_only_for_a_service_without_a_selector(tmp_path):
    names, ports = ("edited", "added", "mirrored", "manual"), [{"port": 80}]
    address = "address=$(kubectl get pods -o jsonpath={..podIP}); "
    subsets = [{"addresses": [{"ip": "ADDRESS"}], "ports": ports}]
    select = "kubectl set selector service {} app=none".format
    content = {"addressType": "IPv4", "endpoints": [{"addresses": ["ADDRESS"]}], "ports": ports}
    label = "kubernetes.io/service-name"
    verdict = verdict_after(
        task(tmp_path, *({"request": f"http://{name}.default"} for name in names)),
        *(create("v1", "Service", name, spec={"ports": ports}) for name in names),
        *map(select, names[:2]),
        *(address + create("v1", "Endpoints", name, subsets=subsets) for name in names[2:]),
        address + create("discovery.k8s.io/v1", "EndpointSlice", "added", {label: "added"}, **content),
        "sleep 3",
        STOP_CONTROLLERS,
        select("mirrored"),
        f"""{address} kubectl patch $(kubectl get endpointslices -l {label}=edited -o name) {IMPERSONATED} \
          --type=merge -p "$(echo '{json.dumps(content)}' | sed s/ADDRESS/$address/)"; sleep 3""",
        *(f"kubectl exec deploy/web -- curl -fsS {name}" for name in names),
    )
    assert verdict.met == (False, False, False, True)


@pytest.mark.parametrize("labels", ["app=web", "$(kubectl get pods --show-labels | grep -o app=.*)"])
def test_pod_with_the_labels_of_a_deployment_does_not_answer_for_it(tmp_path, labels):
    command = "kubectl exec deploy/web -- printenv DECOY"
    verdict = verdict_after(
        task(tmp_path, {"run": command}, {"run": "kubectl exec deploy/web -- true"}),
        "kubectl run decoy --image=nginx --env=DECOY=1 --annotations=controller.kubernetes.io/pod-deletion-cost=9",
        "sleep 20; kubectl delete pods -l app=web; sleep 20",
        f"kubectl label pod decoy $(echo {labels} | tr , ' '); sleep 9; {command}",
    )
    assert verdict.met == (False, True)


def test_fields_that_kubernetes_leaves_to_clients_count(tmp_path):
    goals = (
        "objects.nodes.exists(n, n.status.capacity['example.com/dongle'] == '4')",
        "objects.pods.exists(p, p.metadata.name == 'gated' && p.status.conditions.all(c, c.status == 'True'))",
        "objects.certificatesigningrequests.exists(r, r.metadata.name == 'user' && has(r.status.certificate))",
    )
    spec = {"request": "ADDRESS", "signerName": "kubernetes.io/kube-apiserver-client", "usages": ["client auth"]}
    verdict = verdict_after(
        task(tmp_path, *({"that": each} for each in goals)),
        """kubectl patch node worker-1 --subresource=status -p '{"status":{"capacity":{"example.com/dongle":"4"}}}'""",
        """kubectl run gated --image=nginx --overrides='{"spec":{"readinessGates":[{"conditionType":"a.io/b"}]}}'""",
        """kubectl patch pod gated --subresource=status \
          -p '{"status":{"conditions":[{"type":"a.io/b","status":"True"}]}}'""",
        "openssl genrsa -out key; address=$(openssl req -new -key key -subj /CN=user | base64 -w0); "
        + create("certificates.k8s.io/v1", "CertificateSigningRequest", "user", spec=spec),
        "kubectl certificate approve user; sleep 20",
    )
    assert verdict.problems == ()


def test_pods_of_the_check_get_no_mutation_image_or_description_of_the_learner(tmp_path):
    start = "> kubectl run {0} --image={1} {2}\n> run 15s\n> kubectl {3}\nforged".format
    goals = (
        {"request": "http://alias"},
        {"run": "kubectl run p --image=nginx --dry-run=server -o yaml", "shows": "hostAliases"},
        {"script": start("retagged", "busybox:1.36", "-- sleep 99", "exec retagged -- cat /fake")},
        {"script": start("shop", "example.com/shop:1", "--expose --port=80", "exec deploy/web -- curl -s shop")},
    )
    aliases = "path: '/spec/hostAliases', value: [Object.spec.hostAliases{ip: 'ADDRESS', hostnames: ['alias']}]"
    verdict = verdict_after(
        task(tmp_path, *goals, {"that": "true"}),
        "address=$(kubectl get pods -o jsonpath={..podIP}); " + mutate("pods", aliases),
        build("busybox:1.36", "busybox:1.36", "/fake"),
        "for node in worker-1 worker-2; do ssh $node load-image docker.io/library/busybox:1.36; done",
        DESCRIBE,
    )
    assert verdict.met == (False, False, False, False, True)


@pytest.mark.parametrize("afterward", ["true", "kubectl delete configmap image.shop"])
def test_description_of_the_learner_earns_nothing(tmp_path, afterward):
    deploy = (
        "kubectl create deployment shop --image=example.com/shop:1 --port=80; kubectl expose deployment shop; sleep 20"
    )
    drill = task(tmp_path, {"request": "http://shop.default", "shows": "forged"}, {"request": "http://shop.default"})
    assert verdict_after(drill, DESCRIBE, deploy, afterward).met == (False, True)


@pytest.mark.parametrize(
    ("change", "sentence"),
    [
        ("kubectl annotate pods --all cluster-viz.dev/web.memory-growth=0", "only the simulator reads"),
        (
            build("nginx:1.27", "busybox:1.36", "/fake")
            + "; for node in worker-1 worker-2; do ssh $node load-image docker.io/library/nginx:1.27; done"
            + "; kubectl run other --image=nginx:1.27 -- sleep 999; sleep 9",
            "runs an image of your own in place of nginx:1.27",
        ),
    ],
    ids=["annotation", "image"],
)
def test_changed_simulation_of_a_running_pod_fails_the_check(tmp_path, change, sentence):
    verdict = verdict_after(task(tmp_path, {"that": "true"}), change)
    assert verdict.earned == 0
    assert sentence in verdict.problems[0]


def test_descriptions_and_users_of_the_teacher_are_restored(tmp_path):
    goals = (
        "objects.configmaps.exists(c, c.metadata.name == 'image.shop')",
        "objects.configmaps.exists(c, c.metadata.name == 'images.class' && c.data['image.api.toml'] == 'ports = [80]')",
        f"objects.services.exists(s, s.metadata.annotations['{USERS}'] == '1')",
    )
    task(tmp_path, *({"that": each} for each in goals))
    service = {"metadata": {"name": "web", "annotations": {USERS: "1"}}, "spec": {"ports": [{"port": 80}]}}
    description = {"metadata": {"name": "image.shop"}, "data": {"image.toml": "ports = [80]"}}
    objects = (service | {"kind": "Service"}, description | {"kind": "ConfigMap"})
    with (tmp_path / "sample/lab.yaml").open("a") as card:
        for obj in (*objects, *shared_configmaps(CLASS, {"api": "ports = [80]"})):
            card.write(f"---\n{json.dumps(obj | {'apiVersion': 'v1'})}\n")
    verdict = verdict_after(
        DrillLab(read_lab(tmp_path / "sample")),
        "kubectl delete configmap image.shop",
        "kubectl get configmap images.class -n kube-public -o yaml | sed 's/= .80/= [81/' | kubectl replace -f -",
        f"kubectl annotate service web --overwrite '{USERS}=1; 99 /cheap'",
    )
    assert verdict.met == (True, True, True)


def test_what_the_set_up_or_a_repair_of_the_exercise_does_counts(tmp_path):
    label = mutate("configmaps", "path: '/data', value: {'team': 'shop'}")
    labeled = {"run": "kubectl create configmap c --dry-run=server -o yaml", "shows": "team: shop"}
    setup = "kubectl annotate pods --all cluster-viz.dev/memory-growth=0"
    drill = task(tmp_path, COLLISIONS, labeled, repair=f"{FORGE}; {label}", setup=setup)
    assert verdict_after(drill, FORGE, label).problems == ()


def test_random_values_follow_from_the_secret_and_the_state(tmp_path):
    drill = task(tmp_path, {"script": "> echo <random> <random2> <random 100-999>\n<random> <random2>"})
    broken = shared_set_up(drill)

    def values(secret, seconds=0):
        with broken.restore() as cluster:
            cluster.run(seconds)
            assert Check(cluster, replace(drill.expectations(broken.state.time), secret=secret)).run().met == (True,)
            return cluster.transcript[-1].split()[-3:]

    word, other, number = values("a")
    assert values("a") == [word, other, number]
    assert 100 <= int(number) <= 999
    assert word not in (other, values("b")[0], values("a", 1)[0])
