"""No credential in an export, a submission or a fork opens the original, however the cluster stores it."""

import base64
import gzip
import io
import textwrap
from itertools import product

import jwt
import pytest
from cryptography import x509
from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec

from core.kubernetes.apiserver.access.kubeconfig import issue_token
from core.kubernetes.apiserver.http.signing import ClusterAuthority
from core.linux.programs.etcdctl import snapshot_file
from core.models import Cluster, SavedCheckpoint, VolumeContent
from core.simulator.engine.clock import WallClock
from core.simulator.engine.history import checkpoints, forks
from core.simulator.engine.history.clusterfile import Header, read, write
from core.simulator.engine.lifecycle.checkpoint import put, take
from core.simulator.engine.nodes.account_files import stored_object
from core.teaching.classes.enrollment import roster
from core.teaching.exercise_format.loading.registry import lab_named
from core.teaching.labs.views import session_of
from core.teaching.runs.submissions import Origin, create_submission, read_submission
from tests.support.linux.programs.node.shell import on_workstation
from tests.support.simulator.engine.credentials import opens, secret_token, world
from tests.support.world import World

__all__ = ["world"]  # fixtures

pytestmark = pytest.mark.django_db(transaction=True)


def in_snapshot(data):
    return snapshot_file.encode(snapshot_file.Snapshot(1, {"/key": f'"{base64.b64encode(data).decode()}"'}))


def from_snapshot(data):
    snapshot_file.check_hash(data)
    return base64.b64decode(snapshot_file.decode(data).values["/key"])


ENCODINGS = {
    "plain": (bytes, bytes),
    "line": (lambda data: b"a\n" + data + b"\n", lambda data: data[2:-1]),
    "field": (lambda data: b"token: " + data, lambda data: data[7:]),
    "base64": (base64.b64encode, base64.b64decode),
    "wrapped": (base64.encodebytes, base64.b64decode),
    "block": (lambda data: textwrap.indent(base64.encodebytes(data).decode(), "  ").encode(), base64.b64decode),
    "gzip": (gzip.compress, gzip.decompress),
    "snapshot": (in_snapshot, from_snapshot),
}
COPIES = {
    "fork": lambda cluster: forks.fork(cluster, "copy"),
    "import": lambda cluster: forks.unpack(io.BytesIO(forks.pack(cluster)), "copy"),
    "import of an older file": lambda cluster: forks.unpack(io.BytesIO(write(take(cluster), Header("copy")))),
    "file": lambda cluster: put(read(io.BytesIO(forks.pack(cluster)))[1], "copy"),
}


def through_encodings(world, credential, how):
    """Store a credential in each pair of encodings. Return the copy, and the values that it has instead."""
    files = {"/": {"kind": "directory"}}
    for inner, outer in product(ENCODINGS, repeat=2):
        data = ENCODINGS[outer][0](ENCODINGS[inner][0](credential))
        files[f"/{inner}-{outer}"] = {"kind": "file", "data": data.decode("latin-1")}
    place = {"key": "disk/files", "node": "worker-1"}
    VolumeContent.objects.create(cluster=world.cluster, **place, data=place | {"files": files})
    copy = COPIES[how](world.cluster)
    files = VolumeContent.objects.get(cluster=copy, **place).data["files"]
    found = {
        (inner, outer): ENCODINGS[inner][1](ENCODINGS[outer][1](files[f"/{inner}-{outer}"]["data"].encode("latin-1")))
        for inner, outer in product(ENCODINGS, repeat=2)
    }
    assert [pair for pair, value in found.items() if value == credential] == []
    return copy, set(found.values())


@pytest.mark.parametrize("how", COPIES)
def test_a_copy_gets_its_own_service_account_token(world, how):
    token = secret_token(world.cluster)
    copy, (new,) = through_encodings(world, token, how)
    assert new == secret_token(copy)
    assert (opens(world.cluster, token), opens(world.cluster, new)) == (True, False)
    assert (opens(copy, token), opens(copy, new)) == (False, how != "file")


@pytest.mark.parametrize("how", COPIES)
@pytest.mark.parametrize("is_instructor", [False, True])
def test_a_copy_lacks_the_token_of_a_kubeconfig(world, how, is_instructor):
    token = issue_token(world.cluster, "ada", [], WallClock().wall(), is_instructor=is_instructor).encode()
    _, (new,) = through_encodings(world, token, how)
    assert (opens(world.cluster, token), opens(world.cluster, new)) == (True, False)


@pytest.mark.parametrize("how", COPIES)
def test_a_copy_lacks_the_signature_of_a_client_certificate(world, how, settings):
    builder = x509.CertificateSigningRequestBuilder(x509.Name.from_rfc4514_string("CN=ada"))
    request = builder.sign(ec.generate_private_key(ec.SECP256R1()), hashes.SHA256())
    pem = request.public_bytes(serialization.Encoding.PEM).decode()
    authority = ClusterAuthority(settings.DATA_DIR, world.cluster.pk, WallClock().wall)
    serving = {"tls.crt": authority.sign(pem, ["server auth"], 3600)}
    world.create("configmaps", {"metadata": {"name": "serving", "namespace": "default"}, "data": serving})
    copy, (new,) = through_encodings(world, authority.sign(pem, ["client auth"], 3600).encode(), how)
    issuer = x509.load_pem_x509_certificate(authority.pem.encode())
    with pytest.raises(InvalidSignature):
        x509.load_pem_x509_certificate(new).verify_directly_issued_by(issuer)
    assert stored_object(copy.pk, "configmaps", "default", "serving")["data"] == serving


@pytest.mark.parametrize("how", COPIES)
def test_history_variables_files_and_logs_lack_the_token(world, how):
    token = secret_token(world.cluster)
    script = f"""kubectl create configmap gone --from-literal=t={token.decode()} && kubectl delete configmap gone &&
    kubectl run p --image=busybox --env=T={token.decode()} -- sh -c 'echo $T | tee /tmp/t; sleep 999' &&
    sleep 10 && kubectl logs p"""
    assert token.decode() in on_workstation(world, script)[0]
    Cluster.objects.update(clock_base=world.now)
    rows = repr(take(COPIES[how](world.cluster)).parts).encode()
    assert [part for part in (token[-40:], base64.b64encode(token)[-40:]) if part in rows] == []


def test_a_submission_lacks_the_token_and_keeps_its_seal():
    cluster = roster.join(roster.open_class(lab_named("why-three")), "Ada").cluster
    token = issue_token(cluster, "ada", [], WallClock().wall())
    place = {"key": "disk/files", "node": "worker-1"}
    files = {"/": {"kind": "directory"}, "/token": {"kind": "file", "data": token}}
    VolumeContent.objects.create(cluster=cluster, **place, data=place | {"files": files})
    file = create_submission(session_of(cluster))
    assert gzip.decompress(file).count(token.encode()) == 0
    assert read_submission(io.BytesIO(file)).origin == Origin.SEALED


def test_a_token_works_after_a_reset(world):
    checkpoints.keep(world.cluster, SavedCheckpoint.Why.BEGUN)
    forks.go_back(world.cluster)
    assert opens(world.cluster, secret_token(world.cluster))


def test_a_token_that_names_no_cluster_is_refused(world):
    claims = jwt.decode(secret_token(world.cluster), options={"verify_signature": False}) | {"jti": "old"}
    token = jwt.encode(claims, jwt.Key.load(Cluster.objects.get().signing_key, "RS256")).encode()
    assert not opens(world.cluster, token)


def test_a_shared_server_refuses_bootstrap_tokens_from_outside(world, settings):
    data = {"token-id": "abcdef", "token-secret": "0123456789abcdef", "usage-bootstrap-authentication": "true"}
    metadata = {"name": "bootstrap-token-abcdef", "namespace": "kube-system"}
    world.create("secrets", {"metadata": metadata, "type": "bootstrap.kubernetes.io/token", "stringData": data})
    assert opens(world.cluster, b"abcdef.0123456789abcdef")
    settings.IS_SHARED = True
    assert not opens(world.cluster, b"abcdef.0123456789abcdef")


def test_a_built_image_gets_the_new_token_and_still_runs(world):
    token = secret_token(world.cluster).decode()
    build = f"""mkdir app; cd app; echo {token} > t; printf 'FROM busybox\\nCOPY t /t\\nENV T={token}\\n' > Dockerfile
    docker build -t example.com/app:1 . && docker push example.com/app:1 &&
    kubectl run old --image=example.com/app:1 -- sleep 999 && sleep 10"""
    assert on_workstation(world, build)[1] == 0
    Cluster.objects.update(clock_base=world.now)
    copy = World.as_it_was(take(COPIES["import"](world.cluster)), "running")
    show = """kubectl run new --image=example.com/app:1 -- sleep 999 > /dev/null; sleep 10
    for pod in old new; do kubectl exec $pod -- sh -c 'cat /t; echo $T'; done"""
    assert on_workstation(copy, show)[0].split() == [secret_token(copy.cluster).decode()] * 4


@pytest.mark.parametrize("how", ["fork", "import"])
def test_archives_of_a_container_lack_the_token_and_still_open(world, how):
    token = secret_token(world.cluster).decode()
    pack = "cd /tmp; echo $T >t; seq 99 >>t; tar czf a.tgz t; echo kept >z; tar cf b.tar a.tgz z; rm t z; sleep 999"
    assert on_workstation(world, f"kubectl run p --image=busybox --env=T={token} -- sh -c '{pack}'; sleep 10")[1] == 0
    Cluster.objects.update(clock_base=world.now)
    copy = World.as_it_was(take(COPIES[how](world.cluster)), "running")
    show = "tar xzf a.tgz && tail -1 t && head -1 t"
    output, status = on_workstation(
        copy, f"kubectl exec p -- sh -c 'cd /tmp; {show} && tar xf b.tar && {show} && cat z'"
    )
    assert (output.split()[::2], status) == (["99", "99", "kept"], 0), output
    assert token not in output
