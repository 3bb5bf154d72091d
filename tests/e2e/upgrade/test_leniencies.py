"""Each leniency restores a behavior of an earlier release, says so, and stays with its cluster."""

import io

import pytest

from core.lib.kube import leniencies
from core.models import Cluster
from core.simulator.engine.creation.beginning import Beginning
from core.simulator.engine.history import checkpoints, forks
from core.simulator.engine.history.clusterfile import BadFile
from core.simulator.engine.history.clusterfile.reading import unpacked
from core.teaching.scripts.script import read_script
from core.teaching.scripts.virtual_cluster import START, VirtualCluster
from tests.support.upgrade.leniencies import CASES

pytestmark = pytest.mark.django_db


def cluster_with(*names, profile="instant"):
    return VirtualCluster.create(Beginning(1, 1, profile, (), leniencies=frozenset(names)), 1, START)


def play(case, *names):
    """Return the command's output, and everything else that the learner can read."""
    with cluster_with(*names, profile=case.profile) as cluster:
        cluster.play(read_script("case", "".join(f"> {line}\n" for line in ["run 5s", *case.setup, "run 25s"])))
        output = cluster.shell(case.command).output
        rest = cluster.shell("sleep 2; kubectl get events; kubectl logs x; ssh worker-1 journalctl -u kubelet").output
        return output, "\n".join([*cluster.transcript, output, rest])


@pytest.mark.parametrize("case", CASES, ids=lambda case: case.leniency.name)
def test_a_leniency_changes_the_result_and_says_so(case):
    output, everything = play(case, case.leniency.name)
    assert case.lenient in output
    assert case.leniency.notice in everything
    output, everything = play(case, *(each.name for each in leniencies.LENIENCIES if each != case.leniency))
    assert case.strict in output
    assert case.leniency.notice not in everything


@pytest.mark.consistency
def test_every_leniency_of_the_simulator_has_a_case():
    of_checks = {leniencies.UPLOAD_CHECKS, leniencies.SOLUTION_OUTPUT, leniencies.OWN_PROGRAMS}
    expected = {each for each in leniencies.LENIENCIES if not each.is_grading} - of_checks
    assert {case.leniency for case in CASES} == expected


def test_copies_and_resets_keep_the_leniencies():
    with cluster_with("ping", "sysctls") as virtual:
        virtual.run(20)
        cluster = virtual.cluster
        Cluster.objects.filter(pk=cluster.pk).update(clock_base=virtual.now(), paused=True)
        cluster.refresh_from_db()
        copies = [VirtualCluster.restore(virtual.state()).cluster, forks.fork(cluster, "fork")]
    copies += [forks.fork(cluster, "past", at=START + 10), forks.unpack(io.BytesIO(forks.pack(cluster)), "imported")]
    forks.go_back(cluster, checkpoints.keep(cluster, checkpoints.Why.ASKED).pk)
    assert {Cluster.read(each.pk).leniencies for each in (cluster, *copies)} == {"ping,sysctls"}


def test_a_file_names_only_leniencies_that_exist():
    with cluster_with() as plain, cluster_with("anything") as invalid:
        assert b"leniencies" not in next(unpacked(io.BytesIO(forks.pack(plain.cluster))))
        with pytest.raises(BadFile, match="the list of leniencies is invalid"):
            forks.unpack(io.BytesIO(forks.pack(invalid.cluster)), "imported")
