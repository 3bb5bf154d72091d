"""The script command `follow-advice`."""

import pytest

from core.teaching.scripts import follow_advice
from core.teaching.scripts.actions import read_action
from core.teaching.scripts.scenario import Exchange
from core.teaching.scripts.script import read_script
from core.teaching.scripts.virtual_cluster import ScriptFailed, VirtualCluster
from tests.support.analysis.manual_roles import web_world

pytestmark = pytest.mark.django_db(transaction=True)

SCALED = "> take-over controller/replicaset\n> kubectl scale deployment web --replicas=30\n"
ALL_THREE = f"""> take-over scheduler
> take-over controller/endpoint-slice
{SCALED}> follow-advice controller/replicaset
> follow-advice scheduler
You bound ... to worker-1.
> run 5s
> follow-advice endpoint-slice
> kubectl get endpointslices -l kubernetes.io/service-name=web
+ 27 more
> kubectl get pods
! Pending
> follow-advice scheduler
Kubernetes would change nothing now.
"""
NO_SUCH_NODE = '{"spec":{"nodeSelector":{"disk":"none"}}}'


def play(text):
    world = web_world()
    with VirtualCluster(world.cluster, world.now) as cluster:
        cluster.play(read_script("setup", text))


def test_it_does_all_the_work_even_beyond_one_list_of_suggestions():
    play(ALL_THREE)


def test_it_prints_what_has_no_action():
    run = f"kubectl run one --image=nginx:1.27 --overrides='{NO_SUCH_NODE}'"
    play(f"> take-over scheduler\n> {run}\n> follow-advice scheduler\nLeave one waiting")


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("> follow-advice controller/node", "run `take-over controller/node` before"),
        (f"{SCALED}> kill apiserver\n> follow-advice replicaset", "API server has been stopped"),
        (f"{SCALED}> follow-advice replicaset", "has not ended after 5 actions"),
    ],
    ids=["role not taken", "outage", "too much work"],
)
def test_it_fails_if_it_cannot_finish(monkeypatch, text, message):
    monkeypatch.setattr(follow_advice, "ACTIONS_MAX", 5)
    with pytest.raises(ScriptFailed, match=message):
        play(text)


def test_an_unknown_role_is_found_when_the_script_is_read():
    with pytest.raises(ValueError, match="needs one of these roles: controller/replicaset, "):
        read_action(Exchange(1, "follow-advice kubelet", [], []))
