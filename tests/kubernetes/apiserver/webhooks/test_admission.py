"""Webhooks in Pods decide about requests."""

import base64

import pytest

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.chains import ask
from core.journal.events import RequestAnswered
from core.kubernetes.apiserver.admission.webhooks.invocation import TOO_MANY, WEBHOOKS_MAX
from core.lib.kube.requests import ADMIN, DRY_RUN, Request
from core.lib.kube.webhooks import MUTATING_WEBHOOKS, VALIDATING_WEBHOOKS
from core.models import Cluster
from tests.support.kubernetes.apiserver.webhooks.cluster import (
    configure,
    creation,
    error_of,
    hook,
    names,
    serve,
    submit,
    with_server,
)

pytestmark = pytest.mark.django_db(transaction=True)

NO_ENDPOINTS = (
    'Internal error occurred: failed calling webhook "a.example.com": failed to call webhook: Post'
    ' "https://agnhost.hooks.svc:443/always-allow-delay-5s?timeout=10s": no endpoints available for service "agnhost"'
)
SCRIPT = r"""
while read -r line && [ ${#line} -gt 1 ]; do
  case $line in Content-Length:*) length=$(echo "$line" | tr -dc 0-9) ;; esac
done
review=$(head -c "$length")
uid=$(echo "$review" | cut -d '"' -f 14)
case $review in *'"dryRun":true'*) note=dry ;; *) note=real ;; esac
printf 'HTTP/1.1 200 OK\r\nContent-Type: application/json\r\n\r\n'
echo '{"apiVersion":"admission.k8s.io/v1","kind":"AdmissionReview","response":'
echo '{"uid":"'$uid'","allowed":true,"warnings":["'$note'"]}}'
"""


def nginx(world, response):
    config = f"server {{ listen 8443; location / {{ return 200 '{{\"response\":{response}}}'; }} }}"
    command = ["sh", "-c", 'echo "$CONFIG" > /etc/nginx/conf.d/default.conf; exec nginx -g "daemon off;"']
    serve(world, "nginx", {"image": "nginx:1.27", "command": command, "env": [{"name": "CONFIG", "value": config}]})
    return hook("/", service="nginx", admissionReviewVersions=["v1beta1"])


def test_a_fail_closed_webhook_that_has_lost_its_pods_blocks_writes_until_it_is_removed():
    world = with_server()
    webhook = hook("/always-allow-delay-5s", resource="*")
    webhook["rules"][0] |= {"apiGroups": [""], "operations": ["CREATE"]}
    configure(world, webhook)
    assert submit(world, creation("before"))["metadata"]["name"] == "before"
    world.api("deletecollection", "pods", "hooks")
    world.run(30)
    assert error_of(world, creation()) == NO_ENDPOINTS
    assert names(world, "pods", "hooks") == []
    chain = ask(ClusterView.bare(Cluster.read(world.cluster.pk)), "object/deployments.apps/hooks/agnhost")
    explanation = " ".join(clause.text for clause in chain.clauses)
    assert "webhook a.example.com of the ValidatingWebhookConfiguration test" in explanation
    assert "The selector matches Deployment agnhost, which has no running Pods" in explanation
    world.api("delete", VALIDATING_WEBHOOKS, "", "test")
    assert submit(world, creation())["metadata"]["name"] == "cm"
    world.run(60)
    assert [pod["status"]["phase"] for pod in world.all("pods", "hooks")] == ["Running"]


def test_the_trace_has_the_verdict_of_each_webhook():
    world = with_server()
    Cluster.objects.filter(pk=world.cluster.pk).update(watched_until=world.clock.wall() + 1000)
    configure(world, hook("/add-label", "label"), kind=MUTATING_WEBHOOKS)
    skipped = [{"name": "other", "expression": "object.metadata.name == 'other'"}]
    configure(
        world,
        hook("/always-deny", "skipped", matchConditions=skipped),
        hook("/always-deny", "unselected", objectSelector={"matchLabels": {"added-label": "no"}}),
        hook("/configmaps", "fine"),
        hook("/missing", "broken", failurePolicy="Ignore"),
        hook("/always-deny", "strict", objectSelector={"matchLabels": {"added-label": "yes"}}),
    )
    denial = 'admission webhook "strict.example.com" denied the request: this webhook denies all requests'
    assert error_of(world, creation()) == denial
    (past,) = ClusterView.bare(Cluster.read(world.cluster.pk)).journal(RequestAnswered, most=1)
    lines = [(line.who.split()[1], line.verdict) for line in past.event.stages if "AdmissionWebhook " in line.who]
    assert [(who.removesuffix(".example.com"), verdict.partition(":")[0]) for who, verdict in lines] == [
        ("label", "changed the object"),
        ("skipped", "skipped"),
        ("fine", "admitted"),
        ("broken", "error ignored by failurePolicy"),
        ("strict", "refused"),
    ]


@pytest.mark.parametrize(("policy", "stages"), [("Never", ["1"]), ("IfNeeded", ["1", "2"])])
def test_a_mutating_webhook_runs_again_if_it_asks_to_and_a_later_one_changed_the_object(policy, stages):
    world = with_server()
    hooks = hook("/mutating-configmaps", reinvocationPolicy=policy), hook("/add-label", "b")
    configure(world, *hooks, kind=MUTATING_WEBHOOKS)
    stored = submit(world, creation(**{"mutation-start": "yes"}))
    assert [key[-1] for key in stored["data"] if "stage" in key] == stages
    assert stored["metadata"]["labels"] == {"added-label": "yes"}


def test_the_pods_of_a_controller_get_a_sidecar_with_its_defaults():
    world = with_server()
    webhook = hook("/mutating-pods-sidecar", resource="pods")
    webhook["rules"][0]["operations"] = ["CREATE"]
    configure(world, webhook, kind=MUTATING_WEBHOOKS)
    serve(world, "app", {"image": "registry.k8s.io/pause:3.10"})
    (pod,) = (pod for pod in world.all("pods", "hooks") if pod["metadata"]["labels"]["app"] == "app")
    sidecar = pod["spec"]["containers"][1]
    assert (sidecar["name"], sidecar["imagePullPolicy"]) == ("webhook-added-sidecar", "Always")
    assert "serviceaccount" in sidecar["volumeMounts"][0]["mountPath"]


def test_a_webhook_sees_the_object_that_is_being_deleted():
    world = with_server()
    configure(world, hook("/configmaps"))
    submit(world, creation(**{"webhook-e2e-test": "webhook-nondeletable"}))
    assert "cannot be deleted" in error_of(world, Request("delete", "configmaps", "default", "cm", user=ADMIN))


def test_a_shell_script_is_a_webhook_and_learns_of_a_dry_run():
    world = with_server()
    command = ["sh", "-c", 'echo "$SCRIPT" > /review; exec nc -lk -p 8443 -e sh /review']
    serve(world, "script", {"image": "busybox", "command": command, "env": [{"name": "SCRIPT", "value": SCRIPT}]})
    configure(world, hook("/", service="script"))
    dry, real = creation("dry"), creation("real")
    dry.options = DRY_RUN
    submit(world, dry), submit(world, real)
    assert (dry.warnings, real.warnings) == (["dry"], ["real"])
    assert {"dry", "real"} & set(names(world, "configmaps")) == {"real"}


@pytest.mark.soak
@pytest.mark.parametrize(
    ("operation", "message"),
    [
        ('{"op":"remove","path":"/a/b"}', 'remove operation does not apply: doc is missing path: "/a/b"'),
        ('{"op":"add","path":"/data","value":3}', "Internal error occurred: json: cannot unmarshal number into Go"),
        ('{"op":"add","path":"/metadata/namespace","value":"x"}', "does not match the namespace sent on the request"),
        ('{"op":"remove","path":"/metadata"}', "name or generateName is required"),
    ],
)
def test_a_bad_patch_from_nginx_fails_the_request_whatever_the_failure_policy(operation, message):
    world = with_server()
    patch = base64.b64encode(f"[{operation}]".encode()).decode()
    webhook = nginx(world, f'{{"allowed":true,"patch":"{patch}"}}')
    configure(world, webhook | {"failurePolicy": "Ignore"}, kind=MUTATING_WEBHOOKS)
    assert message in error_of(world, creation())


def test_the_number_of_calls_is_limited():
    world = with_server()
    configure(world, *(hook("/configmaps", f"h{number}") for number in range(WEBHOOKS_MAX + 1)))
    assert error_of(world, creation()) == TOO_MANY
