"""A copy repeats the call that you typed, and a fix counts only if that call then succeeds."""

import json
import pickle
from dataclasses import replace

import pytest

from core.analysis.incidents.fixes import client
from core.analysis.incidents.fixes.applying import apply_fix
from core.analysis.incidents.fixes.client import can_have_fix, find_fix_for, find_fix_for_inline, find_fix_inline
from core.analysis.incidents.fixes.description import NOT_RECURRING, PARTIAL, UNREPEATABLE
from core.analysis.incidents.fixes.model import Edit
from core.analysis.incidents.grouping import incidents
from core.analysis.incidents.typed_call import CALL, last_failure
from core.lib.kube.objects import clone
from core.simulator.faults import NothingToDo
from tests.support.analysis.incidents.fix_cases import manifest, play, policy, workload
from tests.support.linux.programs.node.shell import on_workstation
from tests.support.soak import in_soak
from tests.support.terminal.kubectl.virtual import client_of
from tests.support.traffic.clusters import view_of
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db(transaction=True)

EXEC, REMOVED = "kubectl exec shell --", "kubectl run tmp --rm -i --restart=Never"
SUCCEEDED, STILL_FAILED = "Your request succeeded on the copy.", "The call that you typed still failed on the copy."
WRONG_TARGET = ["""patch svc web -p '{"spec":{"ports":[{"port":80,"targetPort":81}]}}'""", 70]
SERVICE, POLICY = "Change Service default/web", "Change NetworkPolicy default/deny"
AS_ROBOT = """--overrides='{"spec":{"serviceAccountName":"robot"}}'"""
POSTGRES = [
    "run db --image=postgres:17 --env=POSTGRES_PASSWORD=hunter22 --port=5432 --expose",
    "run psql --image=postgres:17 --command -- sleep 1d",
    40,
]


@played_once
def cluster():
    steps = workload("Deployment", "web"), "expose deploy web --port=80 --type=NodePort"
    return play(World(members=1, workers=1), 5, *steps, "run shell --image=curlimages/curl --command -- sleep 1d", 20)


def admitting(label, selector=None):
    obj = policy("Ingress", ingress=[{"from": [{"podSelector": {"matchLabels": {"run": label}}}]}])
    obj["spec"]["podSelector"] = {"matchLabels": selector or {"app": "web"}}
    return obj


def after(line, *steps):
    """Return a cluster in which a line has failed."""
    world = play(cluster(), *steps)
    on_workstation(world, line)
    world.run(1)
    assert last_failure(view_of(world))
    return world


def for_call(world):
    return find_fix_for_inline(view_of(world), CALL)


def for_incident(world):
    (incident,) = incidents(view := view_of(world))
    return find_fix_inline(view, incident)


def titles(result):
    assert result.fix, result
    return [each.title for each in result.fix.diff]


def propose(monkeypatch, world, resource, name, change):
    """Make an edit the search's first proposal."""
    after = clone(before := world.get(resource, "default", name))
    change(after)
    monkeypatch.setattr(client, "propose_edit", lambda *_: Edit(resource, "default", name, before, after))


def test_the_fix_of_a_single_call_makes_the_same_command_succeed():
    world = after(line := f"{EXEC} curl -f -m 2 web", admitting("shel"))
    assert not incidents(view_of(world))
    assert can_have_fix(view_of(world), CALL)
    result = for_call(world)
    assert titles(result) == [POLICY]
    assert result.fix.result == f"{SUCCEEDED} Nothing else began to fail."
    apply_fix(result.fix, client_of(world).send)
    assert on_workstation(world, line).status == 0
    world.run(1)
    assert not can_have_fix(view_of(world), CALL)


@pytest.mark.parametrize(
    "line",
    [
        in_soak(f"{EXEC} curl web"),
        f"{REMOVED} --image=busybox -- wget -O- web",
        in_soak("kubectl port-forward svc/web 8080:80 & sleep 2; curl localhost:8080"),
        in_soak("curl worker-1:$(kubectl get svc web -o jsonpath='{.spec.ports[0].nodePort}')"),
        in_soak("ssh worker-1 curl $(kubectl get svc web -o jsonpath='{.spec.clusterIP}')"),
    ],
    ids=["exec", "removed Pod", "port-forward", "workstation", "node"],
)
def test_a_call_is_repeated_from_the_same_kind_of_origin(line):
    result = for_incident(after(line, *WRONG_TARGET))
    assert titles(result) == [SERVICE]
    assert SUCCEEDED in result.fix.result


@pytest.mark.soak
def test_the_labels_of_a_removed_pod_count():
    world = after(f"{REMOVED} --image=busybox -l run=client -- wget -T 2 -O- web", admitting("clinet"))
    assert can_have_fix(view_of(world), CALL)
    assert for_call(world).fix.diff[0].rows[0][1:] == ("clinet", "client")


@pytest.mark.parametrize("line", [f"{EXEC} curl -m 2 web", in_soak(f"{REMOVED} --image=busybox -- wget -T 2 -O- web")])
def test_a_call_that_tests_a_policy_gets_no_fix(line):
    """No Pod has the admitted label yet."""
    world = after(line, admitting("frontend"))
    assert not can_have_fix(view_of(world), CALL)
    assert for_call(world).fix is None


@pytest.mark.soak
def test_a_call_follows_its_ends_to_their_new_pods(monkeypatch):
    """Both Pods belong to the Deployment that the fix changes."""
    line = "kubectl exec deploy/web -- curl -m 2 $(kubectl get pods -l app=web -o jsonpath='{.items[*].status.podIP}')"
    world = after(line, "scale deploy web --replicas=2", admitting("web"), 20)
    assert last_failure(view_of(world)).call.policy
    propose(monkeypatch, world, "deployments.apps", "web", lambda obj: labels_in(obj).update(run="web"))
    assert SUCCEEDED in for_call(world).fix.result


def labels_in(deployment):
    return deployment["spec"]["template"]["metadata"]["labels"]


@pytest.mark.parametrize(
    ("options", "sentence"),
    [
        ("-k https://shop.example.org/", SUCCEEDED),
        in_soak("https://shop.example.org/", STILL_FAILED),
        in_soak("http://shop.example.org/missing", STILL_FAILED),
    ],
    ids=["any certificate", "verified", "path"],
)
def test_the_host_path_and_tls_are_repeated(options, sentence):
    resolve = "--resolve shop.example.org:80:127.0.0.1 --resolve shop.example.org:443:127.0.0.1"
    result = for_incident(
        after(f"curl {resolve} {options}", "create ingress site --rule shop.example.org/*=web:81", 70)
    )
    assert titles(result) == ["Change Ingress default/site"]
    assert sentence in result.fix.result


def test_a_client_trusts_the_same_certificates():
    world = after(
        "openssl req -x509 -newkey rsa:2048 -nodes -keyout key -out crt -subj /CN=shop.example.org;"
        "kubectl create secret tls shop-tls --key key --cert crt; cat key >> crt;"
        "kubectl create ingress site --rule 'shop.example.org/*=web:80,tls=shop-tsl'; sleep 20;"
        "curl --cacert crt --resolve shop.example.org:443:127.0.0.1 https://shop.example.org/"
    )
    assert "PRIVATE KEY" not in last_failure(view_of(world)).call.request
    result = for_call(world)
    assert titles(result) == ["Change Ingress default/site"]
    assert SUCCEEDED in result.fix.result


@pytest.mark.parametrize(
    ("line", "sentence"),
    [
        (f"{EXEC} nslookup web.default.svc.cluster.local", "Your DNS lookup succeeded on the copy."),
        in_soak(f"{EXEC} nc -z -w 2 web 80", "Your connection succeeded on the copy."),
    ],
    ids=["lookup", "connection"],
)
def test_the_result_says_what_was_repeated(line, sentence, monkeypatch):
    world = after(line, policy("Egress"))
    propose(
        monkeypatch, world, "networkpolicies.networking.k8s.io", "deny", lambda obj: obj["spec"].update(egress=[{}])
    )
    assert sentence in for_call(world).fix.result


@pytest.mark.soak
def test_an_edit_that_repairs_only_the_lookup_is_no_fix(monkeypatch):
    world, dns = after(f"{EXEC} curl -m 12 web", policy("Egress")), [{"ports": [{"port": 53, "protocol": "UDP"}]}]
    propose(monkeypatch, world, "networkpolicies.networking.k8s.io", "deny", lambda obj: obj["spec"].update(egress=dns))
    result = for_call(world)
    assert (result.fix, result.reason) == (
        None,
        "No fix found: on copies of the cluster, your call failed after every try.",
    )
    assert "NetworkPolicy default/deny" in result.still_failing[-1]


@pytest.mark.parametrize(
    ("password", "sentence"), [("hunter22", "Your login succeeded on the copy."), ("guessed", PARTIAL)]
)
def test_a_login_is_repeated_without_recording_its_password(password, sentence):
    line = f"kubectl exec psql -- env PGPASSWORD={password} psql -h db -U postgres -c 'select 1'"
    world = after(line, *POSTGRES, admitting("pqsl", {"run": "db"}))
    assert password not in repr(last_failure(view_of(world)))
    assert sentence in for_call(world).fix.result


@pytest.mark.parametrize(
    "line",
    [
        "kubectl delete pod shell --as system:serviceaccount:default:robot",
        in_soak(f"{REMOVED} --image=bitnami/kubectl {AS_ROBOT} -- delete pod shell"),
    ],
    ids=["--as", "removed Pod"],
)
def test_an_api_request_is_only_authorized_on_the_copy(line, monkeypatch):
    role, binding = (
        "create role r --verb=get --resource=pods",
        "create rolebinding b --role=r --serviceaccount=default:robot",
    )
    world = after(line, "create sa robot", role, binding)
    rules = [{"apiGroups": [""], "resources": ["pods"], "verbs": ["get", "delete"]}]
    propose(monkeypatch, world, "roles.rbac.authorization.k8s.io", "r", lambda obj: obj.update(rules=rules))
    assert "On the copy, the API server allowed your request." in for_call(world).fix.result


@pytest.mark.soak
def test_a_request_has_the_token_of_its_pod(monkeypatch):
    curl = 'curl -k -m 12 -H "Authorization: Bearer $(cat /var/run/secrets/kubernetes.io/serviceaccount/token)"'
    line = f"{EXEC} sh -c '{curl} https://kubernetes/api/v1/namespaces/default/pods'"
    world = after(line, "create rolebinding b --clusterrole=view --serviceaccount=default:default", policy("Egress"))
    propose(
        monkeypatch, world, "networkpolicies.networking.k8s.io", "deny", lambda obj: obj["spec"].update(egress=[{}])
    )
    assert SUCCEEDED in for_call(world).fix.result


@pytest.mark.soak
def test_the_search_goes_on_with_the_second_reason():
    """The policy stops the call, and the wrong port is the incident."""
    result = for_incident(after(f"{EXEC} curl -m 2 web", admitting("shel"), *WRONG_TARGET))
    assert titles(result) == [SERVICE, POLICY]
    assert SUCCEEDED in result.fix.result


@pytest.mark.parametrize("url", ["wbe", in_soak("web:8080"), in_soak("web/missing")])
def test_a_mistyped_call_does_not_block_the_fix_of_an_incident(url):
    world = after(f"{EXEC} curl -m 2 {url}", *WRONG_TARGET)
    result = for_incident(world)
    assert titles(result) == [SERVICE]
    assert "succeeded" not in result.fix.result
    assert for_call(world).fix is None


@pytest.mark.soak
def test_an_unrelated_call_is_not_mentioned():
    result = for_incident(after(f"{EXEC} curl localhost:9", *WRONG_TARGET))
    assert result.fix.result.endswith("and nothing else began to fail.")


def test_a_repair_that_leaves_your_request_unserved_is_no_fix():
    config = manifest("v1", "ConfigMap", "site", data={"default.conf": "server { listen 80; return 500; }"})
    mount = {"name": "site", "mountPath": "/etc/nginx/conf.d"}
    web = workload("Deployment", "web", [{"name": "site", "configMap": {"name": "site"}}], volumeMounts=[mount])
    result = for_incident(after(f"{EXEC} curl web", config, web, *WRONG_TARGET))
    assert result.fix is None
    assert "a change of Service default/web ends the incident, but your call still fails" in result.reason
    assert "500" in " ".join(result.still_failing)
    assert [each.title for each in result.first_step.diff] == [SERVICE]
    assert result.first_step.remaining == result.still_failing


def test_a_call_that_no_longer_fails_proves_nothing():
    world = play(after(f"{EXEC} curl -m 2 web", admitting("shel")), "delete networkpolicy deny")
    assert for_call(world)[:2] == (None, NOT_RECURRING)


def test_a_call_that_cannot_be_repeated_is_not_reported_as_fixed():
    world = after(f"{EXEC} nc -u -w 1 web 80 </dev/null", *WRONG_TARGET)
    assert for_incident(world).fix.result.endswith(UNREPEATABLE)


def test_a_name_that_the_workstation_cannot_resolve_offers_no_fix():
    world = after("curl web")
    assert not can_have_fix(view_of(world), CALL)
    assert for_call(world)[:2] == (None, UNREPEATABLE)


def test_the_journal_has_no_credentials_query_or_body():
    world = after(f"{EXEC} curl -m 2 -u ann:s3cret -b id=s3cret -H 'X-Key: s3cret' 'web/?s3cret'", admitting("shel"))
    assert "s3cret" not in json.dumps(
        list(world.cluster.journal.filter(kind__startswith="traffic").values()), default=str
    )
    assert PARTIAL in for_call(world).fix.result


def test_the_inputs_reach_a_job_and_hidden_causes_refuse(monkeypatch):
    class Jobs:
        def __init__(self, *_):
            pass

        def results(self, arguments):
            return client.search(*pickle.loads(pickle.dumps(arguments())))

    monkeypatch.setattr(client, "JobClient", Jobs)
    monkeypatch.setattr(client, "state_of", lambda cluster, _, state_of=client.state_of: state_of(cluster, world.now))
    view = view_of(world := after(f"{EXEC} curl -m 2 web", admitting("shel")))
    *_, result = find_fix_for(view, CALL)
    assert titles(result) == [POLICY]
    hidden = replace(view, hidden={"causes": ""})
    assert not can_have_fix(hidden, CALL)
    with pytest.raises(NothingToDo):
        find_fix_for_inline(hidden, CALL)


def stray_dash(port):
    backend = {"service": {"name": "web", "port": {"number": port}}}
    rules = [{"host": "a.example.org"}, {"http": {"paths": [{"path": "/", "pathType": "Prefix", "backend": backend}]}}]
    return manifest("networking.k8s.io/v1", "Ingress", "site", spec={"rules": rules})


def service_port_policy():
    rule = {"ports": [{"port": 8080}]}
    return ["expose deploy web --name=front --port=8080 --target-port=80", policy("Ingress", ingress=[rule]), 5]


def wordpress_without_user():
    account = "--env=MYSQL_ROOT_PASSWORD=r --env=MYSQL_DATABASE=wordpress --env=MYSQL_USER=wp --env=MYSQL_PASSWORD=pw"
    values = {"WORDPRESS_DB_HOST": "mysql", "WORDPRESS_DB_PASSWORD": "pw"}
    blog = workload("Deployment", "blog", image="wordpress", env=[{"name": k, "value": v} for k, v in values.items()])
    return [f"run mysql --image=mysql:8.4 {account} --port=3306 --expose", blog, "expose deploy blog --port=80", 70]


@pytest.mark.parametrize(
    ("line", "steps", "title"),
    [
        in_soak(f"{EXEC} curl -f -m 2 front:8080", service_port_policy(), POLICY),
        in_soak(f"{EXEC} curl -fL blog", wordpress_without_user(), "Change Deployment default/blog"),
        ("curl -f localhost/shop", ["create ingress site --rule /shop=web:80", 20], "Change Ingress default/site"),
        in_soak("curl -f -H 'Host: a.example.org' localhost", [stray_dash(80), 20], "Change Ingress default/site"),
        in_soak("curl -f -H 'Host: a.example.org' localhost", [stray_dash(81), 70], "Change Ingress default/site"),
    ],
    ids=[
        "policy with the Service's port",
        "WordPress without its user",
        "rewrite",
        "stray dash",
        "stray dash and wrong port",
    ],
)
def test_a_named_correction_makes_the_call_succeed(line, steps, title):
    world = after(line, *steps)
    assert can_have_fix(view_of(world), CALL)
    result = for_incident(world) if incidents(view_of(world)) else for_call(world)
    assert titles(result) == [title]
    assert SUCCEEDED in result.fix.result
    apply_fix(result.fix, client_of(world).send)
    assert on_workstation(play(world, 40), line).status == 0
