"""The verbs that are built in, in a whole cluster: what they print, and that they do it."""

import re
import shlex

import pytest

from core.lib.kube.resources import TABLE
from core.lib.kubeadm import pki
from core.terminal.kubectl.cli.grammar import Command, flags_of, parse_command
from core.terminal.kubectl.cli.tables import Printer
from core.terminal.kubectl.cli.verbs.table import BUILT_IN, HELP_ONLY, check_supported, perform, verbs
from core.terminal.kubectl.cli.verbs.usage import texts
from tests.support.terminal.kubectl.process import HOME
from tests.support.terminal.kubectl.virtual import run_kubectl
from tests.support.web.dashboard.demo import working_world
from tests.support.web.dashboard.hand import kubectl
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

MAP = "<<EOF\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: settings\n{more}\nEOF"


@pytest.fixture
def world() -> World:
    return working_world("lab")


def test_there_is_nothing_built_in_that_cannot_be_said() -> None:
    assert [
        (name, flag)
        for name, row in BUILT_IN.items()
        for flag in row.flags.split()
        if flag not in flags_of(name.split()[0])
    ] == []


@pytest.mark.quick
def test_help_describes_every_command_and_flag_and_its_examples_are_supported() -> None:
    described = set()
    for name in {*BUILT_IN, *verbs(), *HELP_ONLY}:
        verb, *parts = name.split()
        text = "".join(perform(None, Command(verb, tuple(parts), {"help": ("true",)})))
        described |= set(re.findall(r"^    (?:-\w, )?--([\w-]+)", text, re.MULTILINE))
        assert f"Usage:\n  kubectl {name}" in text
        for example in re.findall(r"^  kubectl (.*)", text.partition("Usage:")[0], re.MULTILINE):
            if verb not in HELP_ONLY:
                check_supported(parse_command(shlex.split(example)))
    assert described == {key.split()[-1] for key in texts()["flags"]}


def test_columns_stay_where_they_are_while_rows_are_added() -> None:
    printer = Printer()
    assert printer.lines([["NAME", "AGE"], ["a", "1s"]]) == "NAME   AGE\na      1s\n"
    assert printer.lines([["longer", "2s"], ["b", "3s"]]) == "longer   2s\nb        3s\n"


def test_reading(world: World) -> None:
    assert re.match(r"NAME +READY +STATUS +RESTARTS +AGE\nweb-\S+ +1/1 +Running", kubectl(world, "get pods"))
    assert "NODE" in kubectl(world, "get po -o wide")
    everything = kubectl(world, "get all")
    assert all(
        name in everything for name in ("pod/web-", "service/web", "deployment.apps/web", "replicaset.apps/web-")
    )
    assert kubectl(world, "get deploy -o name") == "deployment.apps/web\n"
    assert kubectl(world, "get deploy/web -o yaml").startswith("apiVersion: apps/v1\nkind: Deployment\n")
    assert "kind: List" in kubectl(world, "get deploy -o yaml")
    assert kubectl(world, "get pods -l app=none") == "No resources found in default namespace.\n"
    assert kubectl(world, "get pod none") == 'Error from server (NotFound): pods "none" not found\n'
    assert kubectl(world, "get none") == 'error: the server doesn\'t have a resource type "none"\n'
    assert "Scaled up replica set" in kubectl(world, "describe deploy web")
    assert "Scaled up replica set" in kubectl(world, "events --for deploy/web")
    assert "FIELD: replicas <integer>" in kubectl(world, "explain deployment.spec.replicas")
    assert "start worker processes" in kubectl(world, "logs deploy/web")
    assert len(kubectl(world, "top nodes").splitlines()) == 4


def test_a_flag_that_is_not_built_in_is_refused_and_not_passed_over(world: World) -> None:
    assert "the built-in kubectl get does not support --chunk-size" in kubectl(world, "get pods --chunk-size=5")
    assert "the built-in kubectl does not support auth reconcile" in kubectl(world, "auth reconcile")
    assert "does not support cluster-info dump" in kubectl(world, "cluster-info dump")
    assert 'does not support "urlquery"' in kubectl(world, "get pods -o 'go-template={{urlquery .kind}}'")


def test_rollout_is_followed_until_it_is_done(world: World) -> None:
    assert kubectl(world, "rollout restart deploy/web") == "deployment.apps/web restarted\n"
    assert kubectl(world, "rollout status deploy/web").endswith('deployment "web" successfully rolled out\n')
    assert len(kubectl(world, "rollout history deploy/web").split()) == 3 + 4
    assert kubectl(world, "rollout undo deploy/web") == "deployment.apps/web rolled back\n"
    assert "restartedAt" not in str(world.get("deployments.apps", "default", "web")["spec"])


def test_watch_tells_what_changes(world: World) -> None:
    kubectl(world, "scale deploy/web --replicas=5")
    lines = kubectl(world, "get pods -w", steps=5).splitlines()
    assert len(lines) > 6
    assert sum(line.startswith("NAME") for line in lines) == 1


def test_manifest_is_applied_and_deleted(world: World) -> None:
    assert kubectl(world, f"create -f - {MAP.format(more='')}") == "configmap/settings created\n"
    assert "AlreadyExists" in kubectl(world, f"create -f - {MAP.format(more='')}")
    wanted = MAP.format(more="data: {a: b}")
    assert kubectl(world, f"apply -f - {wanted}").endswith("automatically.\nconfigmap/settings configured\n")
    assert kubectl(world, f"apply -f - {wanted}") == "configmap/settings unchanged\n"
    assert kubectl(world, f"apply --server-side -f - {wanted}") == "configmap/settings serverside-applied\n"
    assert 'unknown field "date"' in kubectl(world, f"apply -f - {MAP.format(more='date: {a: b}')}")
    assert kubectl(world, f"apply -f - {MAP.format(more='data: [')}").startswith("error: error parsing STDIN: line ")
    assert world.get("configmaps", "default", "settings")["data"] == {"a": "b"}
    assert kubectl(world, f"delete -f - {MAP.format(more='')}") == 'configmap "settings" deleted\n'
    assert "NotFound" in kubectl(world, "get cm settings")


def test_what_names_no_namespace_goes_where_the_command_says(world: World) -> None:
    assert kubectl(world, f"apply -n kube-public -f - {MAP.format(more='')}") == "configmap/settings created\n"
    assert world.get("configmaps", "kube-public", "settings")


def test_drain_takes_nothing_unasked(world: World) -> None:
    spec = {"containers": [{"name": "a", "image": "nginx"}], "nodeName": "worker-1"}
    alone = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "alone", "namespace": "default"}, "spec": spec}
    world.create("pods", alone)
    assert kubectl(world, "drain worker-1").endswith("(use --force to override): default/alone\n")
    cache = {**spec, "volumes": [{"name": "cache", "emptyDir": {}}]}
    world.create("pods", alone | {"metadata": {"name": "cached", "namespace": "default"}, "spec": cache})
    assert kubectl(world, "drain worker-1 --force").endswith(
        "(use --delete-emptydir-data to override): default/cached\n"
    )
    assert kubectl(world, "drain worker-1 --force --delete-emptydir-data").endswith("node/worker-1 drained\n")


def test_labels_are_set_and_taken_away(world: World) -> None:
    assert kubectl(world, "label deploy web tier=front") == "deployment.apps/web labeled\n"
    assert "--overwrite is false" in kubectl(world, "label deploy web tier=back")
    assert kubectl(world, "label deploy web tier=back --overwrite") == "deployment.apps/web labeled\n"
    assert kubectl(world, "label deploy web tier-") == "deployment.apps/web unlabeled\n"
    assert kubectl(world, "annotate deploy web note=x") == "deployment.apps/web annotated\n"
    assert world.get("deployments.apps", "default", "web")["metadata"]["annotations"]["note"] == "x"


def test_drained_node_has_no_pods(world: World) -> None:
    told = kubectl(world, "drain worker-1")
    assert told.startswith("node/worker-1 cordoned\nevicting pod default/web-")
    assert told.endswith("node/worker-1 drained\n")
    assert "worker-1" not in kubectl(world, "get pods -o wide")
    assert kubectl(world, "uncordon worker-1") == "node/worker-1 uncordoned\n"


def test_apply_takes_over_what_others_wrote_unless_the_server_is_to_mind(world: World) -> None:
    kubectl(world, f"create -f - {MAP.format(more='data: {a: b}')}")
    mine = f"-f - {MAP.format(more='data: {a: c}')}"
    assert 'conflict with "kubectl-create"' in kubectl(world, f"apply --server-side {mine}")
    assert kubectl(world, f"apply {mine}").endswith("\nconfigmap/settings configured\n")
    assert world.get("configmaps", "default", "settings")["data"] == {"a": "c"}


def test_another_may_do_only_what_that_one_may(world: World) -> None:
    """Who may read pods may not yet read what they print."""
    rule = {"apiGroups": [""], "resources": ["pods"], "verbs": ["get"]}
    meta, group = {"name": "reader", "namespace": "default"}, "rbac.authorization.k8s.io"
    world.create(f"roles.{group}", {"metadata": meta, "rules": [rule]})
    reference = {"apiGroup": group, "kind": "Role", "name": "reader"}
    subject = {"apiGroup": group, "kind": "User", "name": "visitor"}
    world.create(f"rolebindings.{group}", {"metadata": meta, "roleRef": reference, "subjects": [subject]})
    pod = kubectl(world, "get pods -o name").split()[0]
    assert kubectl(world, f"get {pod} -o name --as visitor") == f"{pod}\n"
    assert 'User "visitor" cannot get resource "pods/log"' in kubectl(world, f"logs {pod} --as visitor")
    assert 'User "visitor" cannot watch resource "pods"' in kubectl(world, f"get {pod} -w --as visitor", steps=1)


def test_kind_that_no_generator_makes_is_refused_with_those_there_are(world: World) -> None:
    assert kubectl(world, "create secret other web").startswith(
        "error: the built-in kubectl does not support create secret other; choose from: docker-registry, generic, tls"
    )
    assert "error: the built-in kubectl does not support set subject; choose from: env, image" in kubectl(
        world, "set subject rolebinding/web --user=ada"
    )
    assert "the built-in kubectl create configmap does not support --replicas" in kubectl(
        world, "create configmap a --replicas=3"
    )


def test_every_kind_can_be_listed_described_and_explained(world: World) -> None:
    for row in TABLE:
        if "list" in row.verbs:
            for line in (f"get {row.title} -A -o wide", f"describe {row.title} -A", f"explain {row.title}"):
                assert run_kubectl(world, line.split()).status == 0, line


def test_time_outs_count_the_clusters_time(world: World) -> None:
    kubectl(world, "set resources deployment/web --requests=cpu=100")
    for line in ("rollout status deployment/web --timeout=10s", "wait deployment/web --for=delete --timeout=10s"):
        started = world.now
        assert "error: timed out waiting for the condition" in kubectl(world, line)
        assert world.now - started == 10


def test_create_pdb_refuses_a_selector_that_a_budget_cannot_hold(world: World) -> None:
    for selector, error in {
        "a!=b": '"!=" is not a valid label selector operator',
        "a>1": '"gt" isn\'t supported in label selectors',
        "a in (": 'couldn\'t parse the selector string "a in (": unable to parse requirement',
    }.items():
        assert f"error: {error}" in kubectl(world, f"create pdb web --selector='{selector}' --min-available=1")


def test_drain_retries_until_the_disruption_budget_allows_it(world: World) -> None:
    kubectl(world, "create pdb web --selector=app=web --min-available=4")
    world.run(1)
    result = run_kubectl(world, ["drain", "worker-1", "--timeout=7s"])
    assert "(will retry after 5s): Cannot evict pod as it would violate" in result.stderr
    assert (result.stderr.endswith("global timeout reached: 7s\n"), result.status) == (True, 1)
    assert "There are pending nodes to be drained:\n worker-1\nerror when evicting pods/" in result.stderr
    assert kubectl(world, "drain worker-1 --disable-eviction").endswith(" deleted\nnode/worker-1 drained\n")


def test_watches_and_logs_follow_changes(world: World) -> None:
    kubectl(world, "run ticker --image=busybox -l app=ticker -- sh -c 'while sleep 1; do echo tick; done'")
    events = kubectl(world, "get pods -l app=ticker -w --output-watch-events --no-headers", steps=10).splitlines()
    assert [events[0].split()[::3], events[-1].split()[::3]] == [["ADDED", "Pending"], ["MODIFIED", "Running"]]
    assert kubectl(world, "logs -f -l app=ticker --tail=0 --prefix", steps=3) == "[pod/ticker/ticker] tick\n" * 3
    kubectl(world, "scale deployment/web --replicas=5")
    assert "from 4 to 5" in kubectl(world, "events -w --for=deployment/web --types=Normal", steps=2)


def test_files_become_entries_of_config_maps_and_secrets(world: World) -> None:
    pem = "".join(pki.new_authority("example", "seed", world.now)).encode()
    files = {f"{HOME}/{name}": data for name, data in {"a.txt": b"a\n", "b.bin": b"\xff", "pem": pem}.items()}
    kubectl(world, "create configmap site --from-file=a.txt --from-file=logo=b.bin", files=files)
    site = world.get("configmaps", "default", "site")
    assert (site["data"], site["binaryData"]) == ({"a.txt": "a\n"}, {"logo": "/w=="})
    assert "failed to find any PEM data" in kubectl(world, "create secret tls web --cert=a.txt --key=pem", files=files)
    assert kubectl(world, "create secret tls web --cert=pem --key=pem", files=files) == "secret/web created\n"


def test_autoscale_takes_percentages_and_quantities(world: World) -> None:
    def targets(name: str, flags: str) -> dict[str, dict]:
        assert kubectl(world, f"autoscale deployment web --max=5 --name={name} {flags}").endswith(" autoscaled\n")
        metrics = world.get("horizontalpodautoscalers.autoscaling", "default", name)["spec"]["metrics"]
        return {each["resource"]["name"]: each["resource"]["target"] for each in metrics}

    half, size = {"type": "Utilization", "averageUtilization": 50}, {"type": "AverageValue", "averageValue": "200Mi"}
    assert targets("a", "--cpu=50% --memory=200") == {"cpu": half, "memory": size}
    assert targets("b", "--cpu-percent=50 --memory=200Mi") == {"cpu": half, "memory": size}
    assert targets("c", "--cpu=500") == {"cpu": {"type": "AverageValue", "averageValue": "500m"}}
    assert "mutually exclusive" in kubectl(world, "autoscale deployment web --max=5 --cpu=5% --cpu-percent=5")
    for value in ("0%", "half", "-1", "1.2.3"):
        assert "invalid --cpu" in kubectl(world, f"autoscale deployment web --max=5 --cpu={value}")
