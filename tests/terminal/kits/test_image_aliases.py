"""A kit says which image a name stands for, and kubectl warns if a description may miss its image."""

import re

import pytest

from core.teaching.kit_check.report import check_kit
from tests.support.terminal.kits.course import kit_of, with_kit
from tests.support.terminal.kits.transcripts import READY, assert_transcript
from tests.support.terminal.workstation.learner import learner_at
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

REDIS = '[aliases.images]\n"bitnami/redis" = "redis"\n'


def assert_with_kit(config, *rows):
    with learner_at(with_kit(World(workers=1), {"kit.toml": config})) as shell:
        assert_transcript(shell, *rows)


def described(*images):
    return "".join(f'[images."{image}"]\nscript = "echo {image}; sleep 999"\n' for image in images)


def test_alias_runs_the_image_of_the_catalog():
    assert_with_kit(
        REDIS,
        ("kubectl run r --image=bitnami/redis:7.2.4-debian-12-r9", 'Warning: cluster-viz: .*simulated "redis".*', 0),
        ("kubectl run other --image=other/redis", ".*a stand-in runs in its place.*", 0),
        (f"{READY}; kubectl exec r -- redis-cli ping", "PONG\n", 0),
        ("kubectl get pod r -o jsonpath={.status..image}", "docker.io/bitnami/redis:7.2.4-debian-12-r9", 0),
        ("docker run --rm bitnami/redis:7.2 redis-server --version", ".*v=7.2.*", 0),
    )


def test_description_adds_a_vendors_files():
    config = """[images."acme/cache"]
behaves_as = "redis"
env = { PORT = 7000 }
files = { "/run.sh" = "#!/bin/sh\\nexec redis-server --port $PORT" }
"""
    run = f"kubectl run r --image=acme/cache --command -- /run.sh; {READY}; kubectl exec r -- redis-cli -p 7000 ping"
    assert_with_kit(config, (run, ".*PONG\n", 0))


def test_the_drafted_entry_starts_a_vendors_server():
    as_user = """--overrides='{"spec": {"securityContext": {"runAsUser": 1001} } }'"""
    run = (
        "kubectl run r --image=bitnami/redis --command -- /run.sh --port 7000; kubectl run n --image=bitnami/nginx; "
        f"kubectl run mysql --image=bitnami/mysql; kubectl run mongo --image=bitnami/mongodb {as_user}"
    )
    files = {"a.md": f"`{run}`"}
    config = re.sub(r"(?m)^# (?!Uncomment)", "", check_kit(kit_of(files)).draft)
    assert check_kit(kit_of(files | {"kit.toml": config})).findings == []
    assert_with_kit(
        config,
        (f"{run}; {READY}; kubectl exec r -- redis-cli -p 7000 ping", ".*PONG\n", 0),
        ("kubectl exec n -- curl -s localhost:8080", ".*Welcome to nginx.*", 0),
        ("kubectl exec mysql -- true && kubectl exec mongo -- true", "", 0),
    )


def test_redis_client_reports_a_stand_in():
    run = f"kubectl run r --image=bitnami/redis:7.2 &>/dev/null; {READY}; kubectl exec r -- redis-cli ping"
    assert_with_kit("", (run, ".*cluster-viz: .*stand-in server.*", 1))


def test_last_part_still_matches_with_a_warning():
    assert_with_kit(
        described("acme/worker", "shop"),
        ("kubectl run a --image=docker.io/acme/worker:1", "pod/a created\n", 0),
        ("kubectl run b --image=other/worker", "Warning: .*other/worker.*acme/worker.*", 0),
        ("kubectl run c --image=other/shop", "pod/c created\n", 0),
        (f"{READY}; kubectl logs b", "acme/worker\n", 0),
    )


def test_names_with_the_same_last_part_match_only_themselves():
    assert_with_kit(
        described("acme/worker", "other/worker"),
        ("for a in acme other; do kubectl run $a --image=$a/worker; done", r"(pod/\w+ created\n){2}", 0),
        ("kubectl run c --image=third/worker", ".*a stand-in runs in its place.*", 0),
        (f"{READY}; kubectl logs acme; kubectl logs other", "acme/worker\nother/worker\n", 0),
    )


def test_only_its_own_name_describes_a_stand_in_of_the_catalog():
    assert_with_kit(
        described("wordpress", "acme/registry", "nginx"),
        ("kubectl run w --image=wordpress:6", "pod/w created\n", 0),
        ("kubectl run r --image=registry:2", "Warning: .*a stand-in runs in its place\npod/r created\n", 0),
        ("kubectl run n --image=nginx", "Warning: .*description.*has no effect.*", 0),
        (f"{READY}; kubectl logs w; kubectl logs r", "wordpress\ncluster-viz: .*stand-in.*", 0),
    )


def test_script_takes_plain_arguments():
    config = "[images.a]\nscript = 'echo got $1'\ntakes_args = true\n[images.b]\nscript = 'echo got $1'\n"
    assert_with_kit(
        config,
        ("kubectl run a --image=acme/a --restart=Never -- 5; sleep 9; kubectl logs a", ".*got 5\n", 0),
        ("docker run --rm acme/a date", ".*got date\n", 0),
        ("docker run --rm acme/b 5", ".*takes_args.*5: not found\n", 127),
    )


def test_exit_code_chooses_the_status():
    config = """[images.shop]
ports = [80]
responses = [{ run = "echo -n page; exit $QUERY_STRING", status_by_exit_code = { 4 = 404 } }]
"""
    requests = "for code in 0 4 5; do kubectl exec s -- curl -sw ' %{http_code} ' localhost?$code; done"
    assert_with_kit(config, (f"kubectl run s --image=shop; {READY}; {requests}", ".*page 200 page 404 page 500 ", 0))
