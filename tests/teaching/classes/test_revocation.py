"""A person who is disconnected from a student keeps no way into the student's cluster."""

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec

from core.kubernetes.apiserver.http.identity import Identities
from core.kubernetes.apiserver.http.incoming import Incoming
from core.kubernetes.apiserver.http.signing import ClusterAuthority
from core.lib.kube.errors import Unauthorized
from core.models import Cluster
from core.simulator.engine.clock import WallClock
from core.simulator.engine.history import forks
from core.simulator.engine.lifecycle.checkpoint import take
from core.teaching.classes.assigning import assignments
from core.teaching.classes.class_settings import courses
from core.teaching.classes.enrollment import roster
from core.teaching.classes.student_work import runs
from core.terminal.kubectl.client import Client
from tests.support.simulator.engine.credentials import SECRET, opens, secret_token, world

__all__ = ["world"]

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
def ada(world):
    course = courses.create()
    enrollment = course.enrollments.create(name="Ada", is_on_roster=True)
    student = runs.work_in(assignments.add(course, "cluster", "managed", assignments.Schedule()), enrollment)
    student.cluster = world.cluster
    student.save()
    return enrollment


def user_at_port(cluster, certificate=""):
    entry = Client.of(cluster).entry._replace(cluster=Cluster.read(cluster.pk))
    return Identities(WallClock().wall).user_of(entry, Incoming("GET", b"/api", b"", [], certificate=certificate)).name


def test_an_earlier_token_works_only_inside_the_cluster(world, ada):
    for _ in range(2):
        token = secret_token(world.cluster)
        assert opens(world.cluster, token)
        roster.reset_word(ada)
        assert not opens(world.cluster, token)
        assert world.host.server.authenticate({"Authorization": f"Bearer {token.decode()}"}, 0).uid
        world.api("delete", "secrets", "default", "ci")
        world.create("secrets", SECRET)


def test_a_revocation_outlasts_a_reset_and_does_not_affect_a_fork(world, ada):
    before = take(world.cluster)
    roster.reset_word(ada)
    forks.reset(world.cluster, before)
    assert not opens(world.cluster, secret_token(world.cluster))
    fork = forks.fork(world.cluster, "fork")
    assert opens(fork, secret_token(fork))


def test_only_a_later_certificate_works(world, ada, settings, wall_clock):
    builder = x509.CertificateSigningRequestBuilder(x509.Name.from_rfc4514_string("CN=ada"))
    request = builder.sign(ec.generate_private_key(ec.SECP256R1()), hashes.SHA256())
    pem = request.public_bytes(serialization.Encoding.PEM).decode()
    authority = ClusterAuthority(settings.DATA_DIR, world.cluster.pk, WallClock().wall)
    earlier = authority.sign(pem, ["client auth"], 3600)
    assert user_at_port(world.cluster, earlier) == "ada"
    roster.reset_word(ada)
    with pytest.raises(Unauthorized, match="revoked"):
        user_at_port(world.cluster, earlier)
    wall_clock.advance(2)
    assert user_at_port(world.cluster, authority.sign(pem, ["client auth"], 3600)) == "ada"


def test_anonymous_access_ends_too(world, ada):
    assert user_at_port(world.cluster) == "system:anonymous"
    roster.reset_word(ada)
    with pytest.raises(Unauthorized, match="revoked"):
        user_at_port(world.cluster)
