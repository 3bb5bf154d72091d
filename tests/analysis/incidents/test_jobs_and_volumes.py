"""Causes in an application with a StatefulSet, claims, an Ingress and a CronJob."""

from contextlib import closing
from pathlib import Path

import pytest
import yaml

from core.terminal.kubectl.manifest.resources import row_of
from core.terminal.workstation.virtual_shell import VirtualShell
from tests.support.analysis.incidents.readers import causes
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db(transaction=True)
RESTART_DNS = "k rollout restart -n kube-system deployment coredns"


@played_once
def tickets() -> World:
    world = World(members=1, profile="classroom", layout="kubeadm")
    for obj in yaml.safe_load_all(Path(__file__).with_name("tickets.yaml").read_text()):
        obj["metadata"]["namespace"] = "default"
        world.create(row_of(obj).name, obj)
    world.run(70)
    return world


def patch(subject: str, path: str) -> str:
    return f"""k patch {subject} --type=json -p '[{{"op": "add", "path": "{path}", "value": "absent"}}]'"""


@pytest.mark.soak
@pytest.mark.parametrize(
    ("line", "cause"),
    [
        ("k scale statefulset db --replicas=1", "update StatefulSet db"),
        ("k delete secret db; k delete pod db-1", "delete Secret db"),
        ("k create quota none --hard=count/jobs.batch=0", "create ResourceQuota none"),
        ("k delete storageclass --all; sleep 5; k scale statefulset db --replicas=3", "delete StorageClass"),
        (patch("ingress web", "/spec/ingressClassName"), "update Ingress web"),
        (patch("cronjob backup", "/spec/jobTemplate/spec/template/spec/serviceAccountName"), "update CronJob backup"),
        (f"k delete clusterrolebinding system:coredns; {RESTART_DNS}", "delete ClusterRoleBinding"),
        (f"k delete clusterrole system:coredns; {RESTART_DNS}", "delete ClusterRole system:coredns"),
        (
            f"k get cm -n kube-system coredns -o yaml | sed s/r.local/r.lokal/ | k replace -f -; {RESTART_DNS}",
            "update ConfigMap coredns",
        ),
    ],
)
def test_a_change_is_one_incident(line, cause):
    world = tickets()
    with closing(VirtualShell(world.driver, world.clock)) as shell:
        assert shell.run(line).status == 0
    world.run(135)
    assert [str(each)[: len(cause)] for each in causes(world)] == [cause]
