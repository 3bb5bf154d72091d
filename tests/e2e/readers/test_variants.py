"""No component or reader has an internal error on a variant of an object that the API server accepts.

To draw other variants, run `SEED=7 VARIANTS=300 pytest -m soak tests/e2e/readers/test_variants.py -k random -s`.
"""

import os
from itertools import islice
from random import Random

import pytest

from core.lib.kube.errors import ApiError
from core.lib.metrics import kube_state
from core.simulator.engine.creation import clusters
from tests.support.hostile.lives import ask, limiting_requests
from tests.support.hostile.samples import NAMESPACE
from tests.support.hostile.wired_cluster import (
    WiredCluster,
    all_variants,
    empty_cluster,
    samples,
    settled_samples,
    statuses_of,
    valid_variants,
)
from tests.support.readers.readers import Readers
from tests.support.readers.states import paused
from tests.support.web.dashboard.hand import kubectl
from tests.support.world import START

pytestmark = pytest.mark.django_db(transaction=True)

SEED, COUNT = int(os.environ.get("SEED", "0")), int(os.environ.get("VARIANTS", "60"))
PER_CLUSTER = 200
SPARE = 40  # some variants conflict with others in their cluster, which then does not store them
REQUESTS_MAX = 20_000
PARTS = 18  # of all variants, each with about `PER_CLUSTER` valid ones


@pytest.fixture
def reference(wall_clock):
    wall_clock.time = START
    return settled_samples()


def shuffled_variants(reference):
    variants = all_variants(reference)
    Random(SEED).shuffle(variants)
    return variants


def run_and_read(variants, reference):
    """Run the variants in one cluster, and return those that it stored."""
    readers = Readers(f"{SEED} {variants[0]}")
    world = empty_cluster("variants")
    wired = WiredCluster(world)
    with readers.running("the components"), limiting_requests(world, REQUESTS_MAX):
        wired.create(variants)
        wired.settle()
        wired.write_statuses(statuses_of(reference))
    paused(world.cluster, world.now)
    readers.read_present(world.cluster)
    readers.read_objects(world.cluster, wired.stored)
    with readers.running("kube-state-metrics"):
        list(kube_state.families(world.all, 0))
    with readers.running("kubectl"):
        resources = ",".join(sorted({resource for resource, _, _ in wired.stored}))
        kubectl(world, f"get {resources} --all-namespaces -o wide")
        for place in wired.stored:
            kubectl(world, "describe {} --namespace={} {}".format(*place))
    with readers.running("the components"), limiting_requests(world, REQUESTS_MAX):
        wired.disturb()
        wired.delete_variants()
    paused(world.cluster, world.now)
    readers.read_past(world.cluster)
    clusters.delete(world.cluster)
    return wired.stored, readers.errors


def check(variants, reference):
    """Run valid variants, and return how many of them were stored."""
    stored, errors = run_and_read(variants, reference)
    if errors:
        failures = (f"{reader}\n{error}" for error, reader in errors.items())
        names = (f"{place[2]}: {variant}" for place, variant in sorted(stored.items()))
        pytest.fail("\n".join([*failures, "The cluster had these variants:", *names]), pytrace=False)
    return len(stored)


def test_every_sample_is_valid_and_the_applications_work(reference):
    missing = [place for place in samples(reference) if isinstance(ask(reference, "get", *place), ApiError)]
    assert missing == [("endpointslices.discovery.k8s.io", NAMESPACE, "web")], "only its controller deletes a sample"
    log = kubectl(reference, f"logs client --namespace {NAMESPACE}")
    for url in ("web", "manual", "store", "alias", "198.51.100.1/", "198.51.100.10/"):
        assert f"loaded {url}" in log.splitlines()


@pytest.mark.soak
def test_random_variants(reference):
    valid, count = valid_variants(reference, shuffled_variants(reference)), 0
    while count < COUNT:
        missing = COUNT - count + SPARE
        variants = list(islice(valid, min(missing, PER_CLUSTER)))
        assert variants, f"there are only {count} valid variants"
        count += check(variants, reference)
    print(f"{count} variants of seed {SEED}: no errors")


@pytest.mark.soak
@pytest.mark.parametrize("part", range(PARTS))
def test_all_variants(reference, part):
    check(list(valid_variants(reference, shuffled_variants(reference)[part::PARTS])), reference)
