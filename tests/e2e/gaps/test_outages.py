"""Whatever an outage leaves undone is a gap at the right component, and *Why?* leads to the part that holds it up."""

import re

import pytest

from core.analysis.why.answer import Chain, Verdict
from core.analysis.why.chains import ask
from core.analysis.why.subjects import address_of
from core.lib.kube.objects import Key, Obj, is_deleting, key_of
from core.lib.kube.pods import container_statuses, is_ready, node_of
from tests.support.analysis.why.asked import asked
from tests.support.gaps.cases import DEPLOYMENTS, JOBS, NAMES, NODE, SERVICES, Case, drawn_cases, heal, play
from tests.support.gaps.feed import open_gaps
from tests.support.gaps.oracle import State, Undone, app_of, state_of, undone_work
from tests.support.soak import sweep
from tests.support.web.dashboard.demo import moment_of
from tests.support.world import World

pytestmark = pytest.mark.django_db

CASES = {str(case): case for seed in range(40) for case in drawn_cases(seed)}
CHECKED = [str(case) for case in drawn_cases(0)][::3]  # a third of the outages
LOOPS = {"binding": "scheduler", "start": "kubelet", "stop": "kubelet", "endpoints": "endpoint-slice"}
ROUTING = ("endpoints", "rules")
PROMISES = {
    # what an explanation promises → the component that must keep the promise, and the loops that it needs
    r"Pods are being (created|deleted)|next ones are being created": (
        "controller-manager",
        ("replicaset", "statefulset", "daemonset"),
    ),
    r"has not observed the new desired state": ("controller-manager", ("deployment", "statefulset", "daemonset")),
    r"reports ProgressDeadlineExceeded": ("controller-manager", ("deployment",)),
    r"Job controller (is creating|creates the next)": ("controller-manager", ("job",)),
    r"EndpointSlice controller|gets an endpoint once": ("controller-manager", ("endpoint-slice",)),
    r"node controller marks|is evicted from the node": ("controller-manager", ("node", "taint-eviction")),
    r"scheduling queue|scheduler tries": ("scheduler", ("scheduler",)),
    rf"kubelet on {NODE} is starting|just now|kubelet kills": (f"kubelet/{NODE}", ("kubelet",)),
}


@pytest.mark.parametrize("name", sweep(CASES, CHECKED))
def test_undone_work_is_listed_and_explained_until_the_part_is_back(name: str) -> None:
    case = CASES[name]
    world = play(case)
    address = address_of(case.change.resource, Key("default", case.change.name))
    before, gaps, chain = state_of(world), open_gaps(world), ask(moment_of(world), address)
    check_statements(world, case, address, before)

    heal(world, case)
    undone = {work for work in undone_work(before, state_of(world)) if is_held_up(case, work)}

    held = [gap for gap in gaps if gap["held_by"] and gap["key"].startswith("default/")]
    assert {work_of(gap) for gap in held if is_compared(case, gap)} == undone
    assert {gap["held_by"]["subject"] for gap in held} <= {case.outage.panel}
    if any(concerns(case, work) for work in undone):
        assert case.outage.panel in blamed_panels(chain)
    assert blamed_components(chain) <= {case.outage.panel}

    assert open_gaps(world) == []
    healed = ask(moment_of(world), address)
    assert healed is None or (case.change.resource == JOBS and not blamed_components(healed))


def is_held_up(case: Case, work: Undone) -> bool:
    """Leave out the work of healthy loops that only waited for their input, and the rules of a machine that is off."""
    if work.work == "rules":
        return case.outage.holds_up(work.component, "kube-proxy") and case.outage.name != "kill-node"
    if work.work == "pods":
        return case.outage.holds_up(work.component, case.outage.loop) and case.outage.loop != "endpoint-slice"
    return case.outage.holds_up(work.component, LOOPS[work.work])


def is_compared(case: Case, gap: Obj) -> bool:
    """The oracle sees only the rules that lead to a Pod."""
    return gap["kind"] != "rules" or bool(gap["missing"] or gap["stale"])


def work_of(gap: Obj) -> Undone:
    name = (gap["workload"] or gap["key"]).rpartition("/")[2]
    return Undone("pods" if gap["kind"] == "replicasets" else gap["kind"], gap["component"], name)


def concerns(case: Case, work: Undone) -> bool:
    """Return whether the changed object's explanation must cover this work. A paused machine makes no calls."""
    if work.work not in ROUTING:
        return work.name == case.change.name and case.change.resource != SERVICES
    is_routed = case.change.resource == SERVICES or (case.change.resource, work.name) == (DEPLOYMENTS, NAMES[SERVICES])
    return is_routed and work.name == case.change.name and case.outage.name != "pause-node"


def blamed_panels(chain: Chain | None) -> set[str]:
    return {each.evidence.subject for each in chain.clauses if each.verdict == Verdict.FAILS} if chain else set()


def blamed_components(chain: Chain | None) -> set[str]:
    prefixes = ("component/", "controllers/", "scheduler/", "apiserver/", "etcd/")
    return {panel for panel in blamed_panels(chain) if panel.startswith(prefixes)}


def check_statements(world: World, case: Case, address: str, state: State) -> None:
    """Compare what *Why?* says about the changed object and each of its Pods with the cluster."""
    view, pods = moment_of(world), [pod for pod in state.pods.values() if app_of(pod) == case.change.name]
    active = [pod for pod in pods if not is_deleting(pod)]
    text = asked(view, address)[0]
    check_promises(case, text, is_on_node=not any(node_of(pod) != NODE and is_deleting(pod) for pod in pods))
    for ready in re.findall(r"Why are (?:only )?(\d+) of", text):
        assert int(ready) == sum(map(is_ready, active)), text
    for existing in re.findall(r"Pods?, but has (\d+)", text):
        assert int(existing) == len(active), text
    for pod in pods:
        text = asked(view, f"pod/{key_of(pod)}")[0]
        check_promises(case, text, is_on_node=node_of(pod) == NODE)
        has_container = any("running" in each["state"] for each in container_statuses(pod).values())
        assert has_container or "keep running" not in text


def check_promises(case: Case, text: str, *, is_on_node: bool) -> None:
    for pattern, (component, loops) in PROMISES.items():
        is_held = any(case.outage.holds_up(component, loop) for loop in loops)
        if is_held and (is_on_node or "/" not in component):
            assert not re.search(pattern, text), text
