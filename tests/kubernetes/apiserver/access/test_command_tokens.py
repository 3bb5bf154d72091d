"""The token of a real kubectl or Helm command needs no database write."""

import subprocess
import sys
from contextlib import closing

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from core.journal.actors import STUDENT
from core.kubernetes.apiserver.access import command_tokens
from core.kubernetes.apiserver.access.authentication import Credentials, home_of, static_token
from core.kubernetes.apiserver.access.kubeconfig import INSTRUCTOR_PREFIX
from core.models import Cluster
from core.simulator.engine.clock import wall_time
from core.simulator.engine.history.credentials import redacted
from core.terminal.kubectl.cli.sandbox import Sandbox
from core.terminal.kubectl.client import user_of
from tests.support.world import World

pytestmark = pytest.mark.django_db

HOLD_LOCK = "import fcntl, sys; fcntl.flock(file := open(sys.argv[1]), fcntl.LOCK_EX); print(flush=True); input()"


@pytest.fixture
def cluster():
    return World(workers=0).cluster


def user_with(token, cluster):
    return static_token(Credentials(cluster, None, token, 0, wall_time()))


@pytest.mark.parametrize("login", [STUDENT, "instructor"])
def test_a_token_opens_one_cluster_during_its_command_without_a_write(cluster, login):
    other = World("other", workers=0).cluster
    with CaptureQueriesContext(connection) as queries, closing(Sandbox(cluster, user_of(login))) as sandbox:
        token = sandbox.token
        assert user_with(token, cluster).name == login
        assert home_of(f"Bearer {token}") == cluster.name
        assert token.startswith(INSTRUCTOR_PREFIX) == (login != STUDENT)
        assert "REDACTED" in redacted({"token": token})["token"]
        assert user_with(token, other) is user_with(INSTRUCTOR_PREFIX + token, cluster) is None
    assert {query["sql"].split()[0] for query in queries} == {"SELECT"}
    assert user_with(token, cluster) is None


def test_revoking_credentials_ends_only_the_earlier_tokens(cluster):
    with closing(Sandbox(cluster, user_of(STUDENT))) as earlier:
        Cluster.note([cluster.pk], credentials_revoked=wall_time())
        with closing(Sandbox(cluster, user_of(STUDENT))) as later:
            assert user_with(earlier.token, cluster) is None
            assert user_with(later.token, cluster)


def test_the_token_of_another_process_is_valid_until_that_is_killed(cluster):
    with closing(Sandbox(cluster, user_of(STUDENT))) as sandbox:
        (path,) = command_tokens._folder().iterdir()
        content = path.read_bytes()
    path.write_bytes(content)
    assert sandbox.token.encode() not in content
    with subprocess.Popen(
        [sys.executable, "-c", HOLD_LOCK, path], stdin=subprocess.PIPE, stdout=subprocess.PIPE
    ) as peer:
        peer.stdout.readline()
        assert user_with(sandbox.token, cluster)
        peer.kill()
    assert user_with(sandbox.token, cluster) is None
    assert not path.exists()
