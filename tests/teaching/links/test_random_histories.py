"""Mixes faults with creating, scaling and deleting. The link gives the same cluster, or its dialog says what differs."""

from functools import cache
from random import Random

import pytest

from tests.support.soak import cases
from tests.support.teaching.links import cluster_after, copy_and_compare

pytestmark = pytest.mark.django_db(transaction=True)

CHECKED, TOTAL, EQUAL_MIN = 3, 100, 90
FAULTS = (
    ("kill controller-manager", "restart controller-manager"),
    ("pause controller-manager", "resume controller-manager"),
    ("kill scheduler", "restart scheduler"),
    ("kill kubelet/{node}", "restart kubelet/{node}"),
    ("kill kube-proxy/{node}", "restart kube-proxy/{node}"),
    ("kill node/{node}", "restart node/{node}"),
    ("partition node/{node} apiserver", "heal node/{node} apiserver"),
    ("disable controller/replicaset", "enable controller/replicaset"),
    ("disable controller/endpoint-slice", "enable controller/endpoint-slice"),
)


class User:
    """Writes the commands of a random user."""

    def __init__(self, seed):
        self.random = Random(seed)
        self.workers = self.random.randint(2, 3)
        self.names = iter(f"app{letter}" for letter in "abcdefghijklmno")
        self.deployments = []
        self.repairs = {}

    def script(self):
        commands = [self.create(), self.create(), "run 40s", self.inject()]
        actions = (self.create, self.scale, self.scale, self.delete, self.delete_pod, self.delete_pod)
        actions += (self.inject, self.repair)
        for _ in range(self.random.randint(3, 7)):
            commands += [f"run {self.random.choice((0, 1, 3, 8, 20, 45))}s", self.random.choice(actions)()]
        commands.append(f"run {self.random.randint(2, 70)}s")
        return "".join(f"> {command}\n" for command in commands)

    def create(self):
        self.deployments.append(name := next(self.names))
        create = f"kubectl create deployment {name} --image=nginx:1.27 --replicas={self.random.randint(1, 3)}"
        return f"{create} && kubectl expose deployment {name} --port=80"

    def scale(self):
        return f"kubectl scale deployment {self.random.choice(self.deployments)} --replicas={self.random.randint(0, 4)}"

    def delete(self):
        if len(self.deployments) == 1:
            return self.create()
        name = self.deployments.pop(self.random.randrange(len(self.deployments)))
        return f"kubectl delete {self.random.choice(('deployment', 'deployment,service'))} {name} --wait=false"

    def delete_pod(self):
        pods = f"kubectl get pods -l app={self.random.choice(self.deployments)} -o name"
        pod = f"$({pods} | {self.random.choice(('head', 'tail'))} -1)"
        return f"kubectl delete {pod} --wait=false {self.random.choice(('', '', '', '--force'))} || true"

    def inject(self):
        node = f"worker-{self.random.randint(1, self.workers)}"
        fault, repair = (each.format(node=node) for each in self.random.choice(FAULTS))
        self.repairs[fault] = repair
        return f"{fault} || true"

    def repair(self):
        if len(self.repairs) < 2:
            return self.inject()
        return f"{self.repairs.pop(self.random.choice(list(self.repairs)))} || true"


@cache
def outcome(seed):
    user = User(seed)
    return copy_and_compare(cluster_after(user.script(), seed=1000 + seed, members=1, workers=user.workers))


@pytest.mark.parametrize("seed", cases(CHECKED, TOTAL))
def test_the_dialog_lists_each_difference_and_no_other(seed):
    copy, differences = outcome(seed)
    context = differences, copy.differences, copy.text.partition("---")[0]
    for each in differences:
        lines = [line for line in copy.differences if ("Undone work" if each.is_work else each.kind) in line]
        assert any(each.name in line for line in lines), context
    assert bool(copy.differences) == bool(differences), context
    assert seed >= CHECKED or not differences, context


@pytest.mark.soak
@pytest.mark.timeout(3600)  # alone, it plays all cases
def test_most_links_give_the_same_objects_and_undone_work(capsys):
    different = [seed for seed in range(TOTAL) if outcome(seed)[1]]
    with capsys.disabled():
        print(f"\n{TOTAL - len(different)} of {TOTAL} links give the same cluster; these seeds do not: {different}")
    assert TOTAL - len(different) >= EQUAL_MIN
