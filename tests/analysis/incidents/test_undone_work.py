"""The incident of a part that does no work says what is left undone, and how users are affected."""

import json
from dataclasses import replace
from unittest.mock import patch

import pytest
from django.utils.html import escape

from core.analysis.gaps import survey
from core.analysis.incidents.detection import detect, failing
from core.analysis.incidents.grouping import incidents
from core.analysis.incidents.story import story_of
from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube.users import USERS
from core.lib.kubeadm.paths import manifest
from core.web.dashboard.feed.compact import compact
from core.web.dashboard.outlook import outlook_fields, report_of
from core.web.dashboard.recording.redacted_view import redacted_view
from tests.support.analysis.incidents.generator import running, ssh
from tests.support.analysis.incidents.readers import agreed_incidents, why
from tests.support.analysis.why.outlook import get, inject, web_cluster
from tests.support.builders import make_pod
from tests.support.gaps.cases import case_of, play
from tests.support.soak import in_soak
from tests.support.traffic.clusters import kubectl, view_of
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db(transaction=True)
WEB = "object/deployments.apps/default/web"
MANAGER, SCHEDULER = "kill controller-manager", "pause scheduler"
KUBELET, RUNTIME, PROXY = (f"kill {kind}/worker-1" for kind in ("kubelet", "runtime", "kube-proxy"))
LINK, MACHINE = "partition node/worker-1 apiserver", "kill node/worker-1"
OLD_TEMPLATE = "Deployment web has a new template, but 3 Pods still have the old one."
PENDING = "1 Pod of Deployment web is still Pending on worker-1."
TERMINATING = "1 deleted Pod of Deployment web is still Terminating on worker-1."
RULES = "The rules on worker-1 still send requests for Service web to"


@played_once
def without_users() -> World:
    kubectl(world := web_cluster(), f"annotate service web {USERS}-")
    world.run(15)
    return world


def scale(world: World) -> None:
    kubectl(world, "scale deployment web --replicas=7")


def delete(world: World) -> None:
    [pod] = (each for each in world.all("pods", "default") if each["spec"]["nodeName"] == "worker-1")
    kubectl(world, f"delete pod {pod['metadata']['name']} --wait=false")


def release(world: World) -> None:
    kubectl(world, "set image deployment web *=nginx:1.28")


def only_story(view: ClusterView):
    [incident] = incidents(view)
    return story_of(view, incident)


def undone(view: ClusterView) -> list[str]:
    return [step.text for step in only_story(view).undone]


@pytest.mark.parametrize(
    ("fault", "change", "expected", "fails"),
    [
        in_soak(MANAGER, scale, ["Deployment web wants 7 Pods and has 3."], False),
        (
            MANAGER,
            delete,
            ["Service web still has a deleted Pod as an endpoint.", "Deployment web wants 3 Pods and has 2."],
            True,
        ),
        in_soak(MANAGER, release, [OLD_TEMPLATE], False),
        (SCHEDULER, scale, ["4 Pods of Deployment web have no node."], False),
        in_soak(SCHEDULER, delete, ["1 Pod of Deployment web has no node."], False),
        in_soak(SCHEDULER, release, ["1 Pod of Deployment web has no node.", OLD_TEMPLATE], False),
        in_soak(KUBELET, scale, [PENDING], False),
        (KUBELET, delete, [PENDING, TERMINATING], False),
        in_soak(KUBELET, release, [PENDING, OLD_TEMPLATE], False),
        (RUNTIME, delete, [TERMINATING], False),
        in_soak(RUNTIME, release, [TERMINATING], False),
        in_soak(PROXY, scale, ["The rules on worker-1 leave out 4 new endpoints of Service web."], False),
        (PROXY, delete, [f"{RULES} a deleted Pod."], True),
        in_soak(PROXY, release, [f"{RULES} 3 deleted Pods."], True),
        in_soak(LINK, scale, [PENDING, "The rules on worker-1 leave out 3 new endpoints of Service web."], False),
        (LINK, delete, [PENDING, TERMINATING, f"{RULES} a deleted Pod, which keeps running."], False),
        in_soak(LINK, release, [PENDING, OLD_TEMPLATE], False),
    ],
)
def test_one_incident_names_the_part_its_undone_work_and_its_users(fault, change, expected, fails):
    inject(world := web_cluster(), fault)
    change(world)
    world.run(25)
    view = view_of(world)
    [incident] = incidents(view)
    story, line = story_of(view, incident), outlook_fields(view)
    assert (incident.cause.action, incident.cause.related) == ("fault", ())
    assert [step.text for step in story.undone] == expected
    assert expected[0] in line["detail"]
    assert (view.recent_traffic.failed_percent("default/web") > 0) == fails
    assert story.user_impact.endswith("% of the requests to web fail.") == fails
    assert story.still_works.startswith("The application still serves requests") != fails
    assert ("Users are not affected." in line["detail"]) != fails


@pytest.mark.soak
@pytest.mark.parametrize(
    ("fault", "effect"),
    [
        (MANAGER, "lost ones are not replaced"),
        (SCHEDULER, "new ones stay Pending"),
        (KUBELET, "none is started, restarted or stopped"),
        (RUNTIME, "none is started, restarted or stopped"),
        (PROXY, "rules for Services are no longer updated"),
        (LINK, "learns of no new Pods or endpoints"),
        ("kill apiserver", "you cannot read or change any object"),
    ],
)
def test_without_undone_work_it_says_what_would_not_happen(fault, effect):
    inject(world := web_cluster(), fault)
    view = view_of(world)
    story, report = only_story(view), report_of(view, may_work=True)
    assert (story.undone, story.user_impact) == ((), "")
    assert effect in story.would_not_happen
    assert effect in report["pane"]
    assert report["detail"].endswith(f"{story.would_not_happen} Users are not affected.")


def test_every_view_has_the_same_sentences():
    inject(world := web_cluster(), MANAGER)
    scale(world)
    delete(world)
    world.run(25)
    [incident] = agreed_incidents(world)
    story, report = incident["story"], get(world).json()
    sentences = [*(step["text"] for step in story["undone"]), story["user_impact"]]
    assert "Deployment web wants 7 Pods and has 2." in sentences
    for text in (why(world), report["pane"], get(world, "text/").text):
        assert all(escape(sentence) in text for sentence in sentences)
    assert report["tones"][WEB] == "wait"
    assert json.loads(why(world, "deployment/web", "--json"))[0]["subject"] == "controllers/"

    time = world.now - 1
    inject(world, "restart controller-manager")
    world.run(40)
    assert incidents(view_of(world)) == []
    past = ClusterView.at(view_of(world).cluster, time)
    assert undone(past) == undone(redacted_view(past)) == sentences[:-1]


def test_the_past_claims_nothing_about_rules():
    inject(world := without_users(), PROXY)
    delete(world)
    world.run(10)
    view = view_of(world)
    assert only_story(view).user_impact == "Requests to web can fail, because some do not reach a running Pod."
    story = only_story(ClusterView.at(view.cluster, world.now - 1))
    assert story.undone == ()
    assert "reaches a running Pod" not in story.still_works
    assert story.would_not_happen.endswith("Past rules are not recorded.")


@pytest.mark.parametrize(
    ("spec", "can_fail"),
    [
        ({"sessionAffinity": "ClientIP"}, False),
        ({"ports": [{"name": "renamed", "port": 80}]}, False),
        ({"ports": [{"name": "http", "port": 8080, "targetPort": 80}]}, True),
        ({"externalIPs": ["192.0.2.7"]}, True),
    ],
)
def test_old_rules_affect_users_only_if_they_lack_an_address_or_port_of_the_service(spec, can_fail):
    inject(world := without_users(), PROXY)
    world.patch("services", "default", "web", {"spec": spec})
    world.run(5)
    story = only_story(view_of(world))
    assert story.undone
    assert ("can fail" in story.user_impact) == can_fail
    assert story.still_works.startswith("The application still serves") != can_fail


def test_rules_with_a_harmless_old_setting_are_not_blamed_for_failed_requests():
    world = web_cluster()
    inject(world, PROXY)
    world.patch("services", "default", "web", {"spec": {"sessionAffinity": "ClientIP"}})
    world.run(5)
    policy = {"metadata": {"name": "deny"}, "spec": {"podSelector": {}, "policyTypes": ["Ingress"]}}
    world.api("create", "networkpolicies.networking.k8s.io", "default", body=policy)
    world.run(30)
    (failing_requests,) = (each for each in incidents(view_of(world)) if each.failures)
    assert failing_requests.cause.event is None, "the cause is the policy, not the fault"


def test_a_machine_that_is_off_affects_users_until_its_endpoints_are_removed():
    inject(world := without_users(), MACHINE)
    story = only_story(view_of(world))
    assert (story.user_impact.startswith("Requests to web can fail"), story.still_works) == (True, "")
    world.run(60)
    story = only_story(view_of(world))
    assert (story.user_impact, story.still_works.startswith("The application still serves")) == ("", True)


def test_a_new_application_belongs_to_the_incident_of_the_stopped_part():
    inject(world := web_cluster(), MANAGER)
    kubectl(world, "create deployment api --image=nginx:1.27")
    kubectl(world, "expose deployment api --port=80")
    world.run(70)
    story = only_story(view_of(world))
    assert story.undone[0].text == "Deployment api wants 1 Pod and has 0."
    assert story.user_impact == "Requests to api would fail, because no endpoint is ready."


def test_a_mistake_beside_a_stopped_part_stays_its_own_incident():
    inject(world := web_cluster(), PROXY)
    kubectl(world, "set selector service web app=wbe")
    world.run(25)
    assert sorted(each.cause.action for each in incidents(view_of(world))) == ["fault", "update"]


def test_a_statefulset_waits_for_its_pod_on_a_dead_node():
    world, labels = without_users(), {"app": "db"}
    template = {"metadata": {"labels": labels}, "spec": make_pod("db").spec | {"nodeName": "worker-1"}}
    spec = {"selector": {"matchLabels": labels}, "template": template}
    world.create("statefulsets.apps", {"metadata": {"name": "db", "namespace": "default"}, "spec": spec})
    world.run(15)
    inject(world, MACHINE)
    kubectl(world, "delete pod db-0 --wait=false")
    world.run(5)
    assert undone(view_of(world)) == [
        "1 deleted Pod of StatefulSet db is still Terminating on worker-1.",
        "StatefulSet db wants 1 Pod and has 0.",
    ]


def test_a_stopped_controller_manager_leaves_jobs_deletions_and_nodes_undone():
    inject(world := web_cluster(), MANAGER, KUBELET)
    kubectl(world, "delete deployment web")
    kubectl(world, "create job report --image=busybox -- true")
    world.run(60)
    view = view_of(world)
    assert [step.text for step in story_of(view, incidents(view)[0]).undone] == [
        "Deployment web: deleted, but 1 ReplicaSet remains.",
        "Job report wants 1 running Pod and has 0.",
        "Node worker-1 sends no heartbeats, but is not marked as unreachable.",
    ]


def test_the_requests_that_a_short_outage_has_lost_count_as_an_effect_on_users():
    inject(world := web_cluster(), RUNTIME)
    kubectl(world, "delete pods -l app=web --wait=false")
    world.run(8)
    view = view_of(world)
    assert view.recent_traffic.failed_percent("default/web") > 0
    assert "not affected" not in outlook_fields(view)["detail"]


def test_a_pod_that_a_user_deleted_on_a_silent_node_is_not_called_evicted():
    inject(world := web_cluster(), KUBELET)
    delete(world)
    world.run(60)
    assert TERMINATING in (text := why(world))
    assert "was evicted" not in f"{text} {outlook_fields(view_of(world))['detail']}"


def test_a_long_list_is_folded():
    inject(world := web_cluster(), SCHEDULER)
    for number in range(12):
        world.create("pods", make_pod(f"pod-{number:02}").obj())
    assert undone(view_of(world)) == [
        *(f"Pod pod-0{number} has no node." for number in range(3)),
        "9 more objects are waiting.",
    ]


def test_an_exercise_that_hides_a_part_shows_no_undone_work():
    inject(world := web_cluster(), SCHEDULER)
    scale(world)
    world.run(5)
    report = report_of(replace(view_of(world), hidden={"controller-manager": ""}), may_work=True)
    assert "have no node" not in str(report)
    assert WEB not in report["tones"]


def test_a_workload_is_judged_by_its_pods_while_its_status_is_stale():
    inject(world := web_cluster(), MANAGER)
    delete(world)
    world.run(10)
    assert world.get("deployments.apps", "default", "web")["status"]["readyReplicas"] == 3
    assert [each.symptom for each in detect(view_of(world)) if each.subject == WEB] == ["2 of 3 Pods ready"]


def test_the_feed_has_the_deadline_of_a_workload_without_pods():
    inject(world := web_cluster(), MANAGER)
    kubectl(world, "create deployment late --image=nginx:1.27")
    [deadline] = (each.warn_at for each in detect(view_of(world)) if each.name == "Deployment default/late")
    rows = {each["metadata"]["name"]: compact("deployments.apps", each) for each in world.all("deployments.apps")}
    assert (rows["late"]["warn_at"], rows["web"]["warn_at"]) == (deadline, None)


@pytest.mark.soak
@pytest.mark.parametrize(
    "line",
    [
        "scale deployment web --replicas=7",
        "set image deployment web *=nginx:1.28",
        "drain worker-1 --ignore-daemonsets",
    ],
)
def test_ordinary_work_raises_no_incident_and_computes_no_gaps(line):
    kubectl(world := web_cluster(), line)
    with patch.object(survey, "_survey", side_effect=AssertionError):
        for _ in range(12):
            assert failing(view_of(world)) == []
            world.run(1)


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        in_soak("replicaset", "Deployment frontend wants 7 Pods and has"),
        in_soak("deployment", "Deployment frontend wants 7 Pods and has"),
        ("endpointslice", "ready Pods are not endpoints of Service frontend"),
    ],
)
def test_a_disabled_controller_is_an_incident_once_it_has_work(name, expected):
    world, path = running("guestbook", "kubeadm"), manifest("kube-controller-manager")
    ssh(world, "control-plane-1", f"sed -i s/bootstrapsigner,tokencleaner/-{name}/ {path}")
    world.run(40)
    ssh(world, "control-plane-1", f"sed -i s/200m/210m/ {path}", "bob")
    world.run(40)
    assert incidents(view_of(world)) == []
    kubectl(world, "scale deployment frontend --replicas=7")
    world.run(70)
    [incident] = agreed_incidents(world)
    story, cause = incident["story"], incident["cause"]
    assert story["title"].endswith("controller is disabled")
    assert story["steps"][0]["text"].endswith(f"with the flag --controllers=*,-{name}.")
    assert expected in story["undone"][0]["text"]
    assert (cause["actor"], cause["name"]) == ("alice", f"control-plane-1:{path}")
    assert [row["new"].strip() for row in cause["diff"]] == [f"- --controllers=*,-{name}"]
    assert "flag --controllers" in why(world, outlook_fields(view_of(world))["subject"])
    assert f"*,-{name}" not in str(report_of(view_of(world), may_work=False))
    assert expected in undone(ClusterView.at(view_of(world).cluster, world.now - 5))[0]


def test_a_partition_is_dated_from_its_start_also_after_the_node_is_marked():
    inject(world := web_cluster(), LINK)
    world.run(70)
    view = view_of(world)
    [incident] = incidents(view)
    story = story_of(view, incident)
    [step] = (each for each in story.steps if "partitioned" in each.text)
    assert step.time == pytest.approx(incident.cause.time, abs=1)
    assert f"{RULES} a Pod that is no longer among its ready endpoints." in [each.text for each in story.undone]


def test_the_rules_of_a_paused_machine_send_and_fail_no_requests():
    inject(world := web_cluster(), "pause node/worker-1")
    delete(world)
    world.run(25)
    view = view_of(world)
    assert view.recent_traffic.failed_percent("default/web") == 0
    assert undone(view) == [PENDING, TERMINATING, "The rules on worker-1 for Service web are out of date."]
    assert "fail" not in only_story(view).user_impact


def test_a_new_service_without_an_endpoint_slice_gets_a_sentence():
    inject(world := web_cluster(), MANAGER)
    kubectl(world, "expose deployment web --name shop --port 80")
    world.run(25)
    assert "Service shop has no EndpointSlice yet." in undone(view_of(world))


@pytest.mark.parametrize("fault", [KUBELET, RUNTIME])
def test_a_part_is_not_blamed_for_a_service_whose_workload_is_scaled_to_zero(fault):
    inject(world := web_cluster(), fault)
    kubectl(world, "scale deployment web --replicas=0")
    world.run(25)
    view = view_of(world)
    stories = [story_of(view, incident) for incident in incidents(view)]
    [of_part] = (story for story in stories if story.undone)
    [of_service] = (story for story in stories if not story.undone)
    assert [step.text for step in of_part.undone] == [TERMINATING]
    assert "fail" not in of_part.user_impact
    assert of_service.summary == "Deployment web is scaled to 0 replicas."


def test_a_daemon_set_with_a_pod_on_a_silent_node_is_not_called_all_ready():
    world = play(case_of("managed", "kill-kubelet", "deployments.apps", "scale-up", 70))
    [problem] = (each for each in failing(view_of(world)) if each.subject.endswith("/agent"))
    assert problem.symptom == "1 of 2 Pods ready"
