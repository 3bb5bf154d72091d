"""If a stand-in may be the cause of a failure, the explanation and the search for a fix say that first."""

import pytest

from core.analysis.incidents.explanations import explain
from core.analysis.incidents.fixes.client import find_fix_inline
from core.analysis.incidents.grouping import incidents
from core.analysis.incidents.story import story_of
from core.lib.kube.pods import is_ready
from tests.support.analysis.incidents.fix_cases import play
from tests.support.analysis.incidents.manifests import service, workload
from tests.support.analysis.why.asked import asked
from tests.support.traffic.clusters import view_of
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db(transaction=True)

OWN = "image: 'ghcr.io/acme/shop:1'"
MOUNT, VOLUME = "volumeMounts: [{name: site, mountPath: /srv}]", "volumes: [{name: site, emptyDir: {}}]"
COPY = "cp -r /opt/site/. /srv"
MAY_CAUSE = "a stand-in runs in its place and does no real work. The stand-in may be the cause of this failure."
MAY_BE_CORRECT = "Your manifests may be correct. To run more than a stand-in, describe the image."


def hook(script: str) -> str:
    return f"lifecycle: {{postStart: {{exec: {{command: [sh, -c, '{script}']}}}}}}"


def own(name: str, fields: str):
    return workload(name, f"{OWN}, {MOUNT}, {fields}", f"{VOLUME}, terminationGracePeriodSeconds: 1")


DOUBTFUL = {
    "hook": hook(f"{COPY} && cat /srv/version"),
    "command": "command: [sh, -c, 'cat /etc/shop.ini']",
    "probe": "readinessProbe: {exec: {command: [cat, /tmp/ready]}}",
    "response": "readinessProbe: {httpGet: {port: 80, path: /missing}}",
}
PORT = "ports: [{containerPort: 5000}]"


@played_once
def failures() -> World:
    objects = [own(name, fields) for name, fields in DOUBTFUL.items()]
    objects += [own("copy", hook(f"{COPY} && sh /srv/setup.sh")), own("exit", "command: [sh, -c, 'exit 1']")]
    objects.append(workload("long", hook("seq 1000 1500; exit 1")))
    return play(World(members=1, workers=1), *objects, 70)


@played_once
def wrong_ports() -> World:
    probed = own("probed", f"{PORT}, readinessProbe: {{httpGet: {{port: 5000}}}}")
    services = [service(name, ports="{port: 80, targetPort: 8000}") for name in ("probed", "declared")]
    return play(World(members=1, workers=1), probed, own("declared", PORT), *services, 70)


def incident_of(view, name):
    return next(each for each in incidents(view) if any(one.subject.endswith(f"/{name}") for one in each.problems))


def explanation(view, name):
    return explain(view, f"object/deployments.apps/default/{name}")


def test_a_directory_that_received_unknown_files_has_unknown_files():
    pod = next(each for each in failures().all("pods") if each["metadata"]["name"].startswith("copy-"))
    assert is_ready(pod)
    assert pod["status"]["containerStatuses"][0]["restartCount"] == 0


@pytest.mark.parametrize("name", DOUBTFUL)
def test_the_stand_in_comes_first_and_nothing_is_to_be_corrected(name):
    view = view_of(failures())
    incident = incident_of(view, name)
    chain, story = explanation(view, name), story_of(view, incident)
    assert chain.clauses[0].text.endswith(MAY_CAUSE)
    assert story.steps[0].text.endswith(MAY_CAUSE)
    assert (chain.advice, story.advice, story.mismatches) == (MAY_BE_CORRECT, MAY_BE_CORRECT, ())
    assert "stand-in" in asked(view, f"object/deployments.apps/default/{name}")[0]
    result = find_fix_inline(view, incident)
    assert (result.fix, result.tries) == (None, 0)
    assert result.reason.endswith(f"{MAY_CAUSE} {MAY_BE_CORRECT}")


@pytest.mark.parametrize("policy", ["IfNotPresent", "Never"])
def test_a_local_build_is_no_mistake(policy):
    objects = (workload(name, f"image: '{name}:dev', imagePullPolicy: {policy}") for name in ("shop-api", "ngnix"))
    view = view_of(play(World(members=1, workers=1), *objects, 40))
    assert (
        asked(view, "object/deployments.apps/default/shop-api")[0]
        .partition("? ")[2]
        .startswith(
            "[holds] shop-api:dev is probably an image that you built locally. The simulator cannot see the images on your"
        )
    )
    advice = story_of(view, incident_of(view, "shop-api")).advice
    assert advice == "Your manifests may be correct. To continue, select “Run as a stand-in”."
    assert "built locally" not in asked(view, "object/deployments.apps/default/ngnix")[0]


def test_a_command_that_uses_nothing_of_the_image_is_the_users_own():
    chain = explanation(view_of(failures()), "exit")
    assert chain.advice == "Correct the command, or provide what it needs."
    assert not any(MAY_CAUSE in each.text for each in chain.clauses)


@pytest.mark.parametrize("name", ["hook", "long"])
def test_the_output_of_a_hook_is_quoted_once_and_briefly(name):
    text = next(each.text for each in explanation(view_of(failures()), name).clauses if "postStart" in each.text)
    assert "\\n" not in text
    assert text.count("No such file") <= 1
    assert len(text) < 600


def test_a_port_that_the_probe_confirms_is_offered_with_its_assumption():
    view = view_of(wrong_ports())
    fix = find_fix_inline(view, incident_of(view, "probed")).fix
    assert [edit.after["spec"]["ports"][0]["targetPort"] for edit in fix.edits] == [5000]
    assert fix.result.startswith("A stand-in runs in place of ghcr.io/acme/shop:1, and its ports are an assumption.")
    assert (
        "The container declares and probes port 5000, so set targetPort to 5000."
        in story_of(view, incident_of(view, "probed")).advice
    )


def test_a_port_that_is_only_declared_can_be_the_wrong_one():
    view = view_of(wrong_ports())
    chain = explain(view, "service/default/declared")
    assert chain.clauses[0].text.startswith("A stand-in runs in place of")
    assert "has targetPort 8000, but the stand-in in its Pods is assumed to listen on 5000" in chain.clauses[-1].text
    assert chain.advice.startswith("If the real server listens on port 8000, add that port to the stand-in.")
    assert find_fix_inline(view, incident_of(view, "declared")).fix is None
