"""The filter knows the values that a user has tried to write to a Secret, although the cluster never stored them."""

import gzip
from base64 import b64encode

import pytest

from core.analysis.readmodel.known_secrets import confidential_values
from core.lib.confidential import MASK, Value
from core.models import AttemptedValue, secret_attempts
from core.models.secret_attempts import attempts_in, record_attempt
from core.simulator.engine.history import forks
from core.simulator.engine.lifecycle import servers
from tests.support.terminal.workstation.learner import learner_at
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

VALUE = "madeUp-7731x"
ENCODED = b64encode(VALUE.encode()).decode()
HEAD = "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\n"
FILES = {
    "value.txt": VALUE,
    "db.env": f"word={VALUE}",
    "valid.yaml": f"{HEAD}data: {{word: {ENCODED}}}",
    "plain.yaml": f"{HEAD}data: {{word: {VALUE}}}",
    "misspelled.yaml": f"{HEAD}stringdata: {{word: {VALUE}}}",
    "broken.yaml": f"{HEAD}stringData:\n  word: {VALUE}\n other: [",
    "kustomization.yaml": "secretGenerator: [{name: db, envs: [db.env]}]",
}


def is_known(cluster):
    return confidential_values(cluster.pk).mask(f"a {VALUE} b") == f"a {MASK} b"


@pytest.fixture
def world():
    return World("lab", workers=0)


@pytest.mark.parametrize(
    "arguments",
    [
        'create secret generic db --from-literal=word="$(cat value.txt)" --dry-run=client -o yaml',
        "create secret generic db --from-file=value.txt --dry-run=client",
        "create secret generic db --from-env-file=db.env --dry-run=server",
        "create secret generic Invalid_Name --from-file=value.txt",
        "create secret generic db --from-literal=word=$(cat value.txt) --no-such-flag",
        "create secret docker-registry db --docker-username=u --docker-password=$(cat value.txt) --dry-run=client",
        """patch secret missing -p "{\\"stringData\\": {\\"word\\": \\"$(cat value.txt)\\"}}" """,
        "apply -f valid.yaml --dry-run=client",
        "apply -f valid.yaml --as nobody",
        "apply -f plain.yaml",
        "create -f misspelled.yaml",
        "apply -f broken.yaml",
        "kustomize .",
        f"create secrte generic db --from-literal=word={VALUE}",
        f"craete secret generic db --from-literal=word={VALUE}",
        f"secret create db --from-literal word={VALUE}",
    ],
)
def test_an_attempt_in_the_terminal(world, arguments):
    with learner_at(world) as shell:
        for name, text in FILES.items():
            shell.run(f"cat > {name} <<EOF\n{text}\nEOF")
        assert not is_known(world.cluster)
        shell.run(f"kubectl {arguments}")
    assert world.all("secrets", "default") == []
    assert is_known(world.cluster)


@pytest.mark.parametrize(("verb", "name"), [("try", "valid.yaml"), ("apply", "plain.yaml"), ("apply", "broken.yaml")])
def test_an_attempt_in_the_editor(world, client, verb, name):
    client.post("/clusters/lab/do/apply", {"text": FILES[name], "verb": verb}, headers={"HX-Request": "true"})
    assert world.all("secrets", "default") == []
    assert is_known(world.cluster)


def test_other_objects_and_stored_secrets_are_not_recorded(world):
    with learner_at(world) as shell:
        shell.run(f"kubectl create configmap db --from-literal=word={VALUE} --dry-run=client")
        assert shell.run("kubectl create secret generic db --from-literal=word=stored-123").status == 0
    assert not AttemptedValue.objects.exists()


def test_the_record_outlasts_the_process_and_follows_a_fork_but_no_file(world):
    position = world.cluster.revision, world.cluster.journal_seq
    record_attempt(world.cluster.pk, {Value(VALUE, "word")})
    servers.forget(world.cluster.pk)
    world.cluster.refresh_from_db()
    assert (world.cluster.revision, world.cluster.journal_seq) == position
    assert is_known(world.cluster)
    assert is_known(forks.fork(world.cluster, "fork"))
    content = gzip.decompress(forks.pack(world.cluster)).decode()
    assert VALUE not in content
    assert ENCODED not in content


@pytest.mark.quick
def test_the_record_keeps_the_newest_values_once(world, monkeypatch):
    monkeypatch.setattr(secret_attempts, "VALUES_MAX", 2)
    for text in ("first", "nul\0 and \udcff", "x" * 5000, "x" * 5000):
        record_attempt(world.cluster.pk, {Value(text)})
    assert attempts_in(world.cluster.pk).values == {Value("nul\0 and \udcff"), Value("x" * 4096)}
