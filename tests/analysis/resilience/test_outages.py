"""The outage of each workload, and the failures that follow from majorities and assumed calls."""

import pytest

from core.analysis.resilience.baseline import deploy
from core.analysis.resilience.faults.registry import FAULTS
from core.analysis.resilience.measuring.copies import temporary_copy
from core.analysis.resilience.measuring.run import Measurement, measure
from core.analysis.resilience.measuring.survey import survey
from core.analysis.resilience.results import Objective, Options, Report, Verdict
from core.analysis.resilience.verdicts import row_of
from tests.support.analysis.resilience.designs import DISK
from tests.support.analysis.resilience.objects import GRACEFUL, PROBE, WEB, manifests, service, workload
from tests.support.soak import in_soak

pytestmark = pytest.mark.django_db(transaction=True)

FRONT, DB, MEMBERS = "Deployment/default/web", "Deployment/default/db", "StatefulSet/default/db"
CALLS = {FRONT: ("default/db",)}
RECREATED = [workload("db", strategy={"type": "Recreate"}), service("db")]


def run(objects, key, target="", calls=None, images=None, **options):
    """Return the row and the measurements of the targets whose names contain `target`."""
    options = Options(**options)
    baseline = deploy(manifests(objects, **images or {}), options)
    application = survey(baseline.checkpoint, baseline.workloads, options, calls)
    fault = next(each for each in FAULTS if each.key == key)
    runs = []
    for each in fault.targets(application):
        if target in each.name:
            with temporary_copy(baseline.checkpoint) as runner:
                runs.append((each, measure(runner, application, each) if each.experiment else Measurement()))
    return row_of(fault, application, runs), [measured for _, measured in runs]


def members(image, replicas, volume=None, **spec):
    container = GRACEFUL | {"image": f"acme/{image}:1", "volumeMounts": [{"name": "data", "mountPath": "/data"}]}
    claims = {"volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": DISK}]}
    storage = {"pod": {"volumes": [{"name": "data", **volume}]}} if volume else claims
    return [
        workload("db", "StatefulSet", container, replicas=replicas, serviceName="db", **storage),
        service("db", **spec),
    ]


@pytest.mark.parametrize(
    ("image", "volume", "fault"),
    [
        ("kafka", {"emptyDir": {}}, "rollout"),
        in_soak("etcd", {"emptyDir": {}}, "rollout"),
        in_soak("etcd", {"hostPath": {"path": "/srv"}}, "drain"),
    ],
)
def test_a_store_that_loses_the_data_of_a_member_does_not_pass(image, volume, fault):
    row, _ = run(members(image, 3, volume), fault)
    assert row.verdict == Verdict.NOT_JUDGED
    assert row.reason.startswith("A member of StatefulSet db loses its data")


@pytest.mark.parametrize("fault", [in_soak("drain"), "rollout"])
def test_a_short_outage_that_loses_the_only_copy_misses_the_objective(fault):
    row, _ = run(members("postgres", 1, {"emptyDir": {}}), fault)
    assert row.figures.outage_s < 120
    assert not Objective(max_outage_s=120).is_met(Report(Options(), rows=(row,)))
    assert row.lost_data == (MEMBERS,)


@pytest.mark.soak
def test_two_members_lose_their_majority_and_their_requests():
    row, (measured,) = run(members("zookeeper", 2), "bad-release")
    assert (measured.lost_majority, measured.lost_data) == ((MEMBERS,), ())
    assert (row.figures.is_ongoing, row.figures.outage_share, measured.workloads[MEMBERS].outage_share) == (True, 1, 1)


@pytest.mark.parametrize(
    ("image", "replicas", "verdict"),
    [
        ("zookeeper", 2, Verdict.FAILED),
        in_soak("zookeeper", 3, Verdict.SURVIVED),
        in_soak("ledger", 2, Verdict.NOT_JUDGED),
        in_soak("ledger", 3, Verdict.SURVIVED),
        in_soak("mariadb-galera", 2, Verdict.NOT_JUDGED),
        in_soak("kafka", 3, Verdict.NOT_JUDGED),
        in_soak("postgres", 3, Verdict.NOT_JUDGED),
    ],
)
def test_the_rollout_of_a_replicated_stateful_set(image, replicas, verdict):
    row, _ = run(members(image, replicas, clusterIP="None"), "rollout")
    assert row.verdict == verdict


@pytest.mark.parametrize(
    ("fault", "path", "lost"), [("rollout", "/data", (DB,)), ("crash", "/data", ()), ("crash", "/tmp", (DB,))]
)
def test_an_empty_dir_outlasts_a_container_but_not_its_pod(fault, path, lost):
    container = GRACEFUL | {"image": "acme/postgres:1", "volumeMounts": [{"name": "v", "mountPath": path}]}
    db = workload("db", container=container, pod={"volumes": [{"name": "v", "emptyDir": {}}]})
    row, (measured,) = run([db, service("db")], fault)
    assert (row.verdict, measured.lost_data) == (Verdict.FAILED, lost)


@pytest.mark.soak
def test_each_workload_has_its_own_outage_and_a_request_fails_once():
    row, runs = run([*WEB, *RECREATED], "node", calls=CALLS, services=("web",))
    web = next(each.workloads[FRONT] for each in runs if FRONT in each.workloads)
    (db,) = (each.workloads[DB] for each in runs if DB in each.workloads)
    assert (web.outage_share, db.outage_share) == (0.3333, 1)
    assert web.outage_s < 60 < 340 < db.outage_s
    assert row.figures.failed == pytest.approx(50 * db.outage_s, rel=0.01)


@pytest.mark.soak
def test_a_simulated_caller_is_not_blamed_for_its_dependency():
    row, (measured,) = run(
        [*WEB, *RECREATED], "rollout", DB, images={"web": 'calls = [{url = "http://db/"}]', "db": ""}
    )
    assert row.services["default/web"].failed
    assert list(measured.workloads) == [DB]


@pytest.mark.soak
def test_a_backend_without_users_or_a_hook_fails_briefly():
    objects = [*WEB, workload("db", container=PROBE, replicas=3), service("db")]
    row, (measured,) = run(objects, "rollout", DB, CALLS, services=("web",))
    assert row.figures.failed
    assert 0 < measured.workloads[DB].outage_share < 0.5


@pytest.mark.soak
@pytest.mark.parametrize(
    ("fault", "verdict", "failed"), [("lost", Verdict.FAILED, 3000), ("slow", Verdict.NOT_JUDGED, 0)]
)
def test_an_assumed_call_decides_only_the_loss_of_a_dependency(fault, verdict, failed):
    row, _ = run([*WEB, *RECREATED], f"{fault}-dependency", calls=CALLS, services=("web",))
    assert (row.verdict, row.figures.failed) == (verdict, pytest.approx(failed, rel=0.02))


@pytest.mark.parametrize(
    ("others", "services"),
    [
        ([workload("db", container={"image": "busybox:1.36", "command": ["sleep", "86400"], "ports": []})], ()),
        in_soak(RECREATED, ("web",)),
    ],
    ids=["idle", "not selected"],
)
def test_an_unrelated_workload_has_an_outage_that_the_row_does_not_count(others, services):
    row, (measured,) = run([*WEB, *others], "crash", "/db-", services=services)
    assert measured.workloads[DB].outage_s
    assert row.verdict == Verdict.SURVIVED


@pytest.mark.soak
def test_an_independent_service_does_not_dilute_the_share():
    row, _ = run([*WEB, *RECREATED], "bad-release", DB)
    assert row.figures.outage_share > 0.95


@pytest.mark.soak
def test_an_unknown_hook_is_not_judged():
    container = PROBE | {"lifecycle": {"preStop": {"exec": {"command": ["/app/drain.sh"]}}}}
    row, (measured,) = run([workload("web", container=container, replicas=3), service("web")], "rollout")
    assert (row.verdict, measured.workloads) == (Verdict.NOT_JUDGED, {})
    assert "preStop hook of Deployment web" in row.reason
