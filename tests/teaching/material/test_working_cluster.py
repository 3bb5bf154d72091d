"""The working cluster of a draft, at the start of each part."""

import pytest
from django.contrib.auth.models import User

from core.models import Cluster, HomeFile
from core.simulator.engine.creation import clusters
from core.simulator.engine.history import forks
from core.teaching.material import drafts, working_cluster
from core.teaching.material.draft_clusters import WORKING_MAX
from core.teaching.material.working_cluster import NotOpened
from tests.support.teaching.drafts import LAB, configmaps, lab_draft, local_request

pytestmark = pytest.mark.django_db(transaction=True)


def open_at(draft, key):
    backups = working_cluster.open_at(local_request(), draft, key)
    return configmaps(draft.cluster), backups


def home():
    return {file.path: bytes(file.content) for file in HomeFile.objects.filter(kind="file")}


def test_it_starts_with_the_objects_and_is_built_again_after_its_deletion(client):
    draft = lab_draft()
    client.get(f"/material/{draft.pk}/")
    first = Cluster.objects.get()
    assert working_cluster.ensure(draft) == first
    clusters.delete(first)
    client.get(f"/material/{draft.pk}/")
    assert configmaps(Cluster.objects.get()) == {"start"}


def test_a_step_opens_after_the_earlier_ones_and_keeps_the_authors_files():
    draft = lab_draft()
    assert open_at(draft, "two") == ({"start", "one"}, [])
    forks.go_back(draft.cluster)
    assert configmaps(draft.cluster) == {"start", "one"}
    assert home() == {"/notes.txt": b"solved\n"}
    HomeFile.objects.filter(path="/notes.txt").update(content=b"mine\n")
    assert open_at(draft, "one") == ({"start"}, ["/backup-1/notes.txt"])
    assert home() == {"/backup-1/notes.txt": b"mine\n"}


def test_unfinished_steps_do_not_keep_a_step_from_opening():
    def unfinish(folder):
        folder, _ = folder.with_field("one", "setup", "> kubectl create cm prepared\n").with_new_part("predict", "one")
        return folder.with_field("one", "unknown", 1).with_field("two", "wants", [{"that": "(("}])

    draft = drafts.change(lab_draft(), unfinish)
    assert open_at(draft, "two")[0] == {"start", "prepared", "one"}


def test_an_earlier_step_that_fails_is_named_and_changes_nothing():
    draft = drafts.change(lab_draft(), lambda folder: folder.with_script("one", "> kubectl delete cm missing\n"))
    with pytest.raises(NotOpened, match=r"“Create one” fails.*\"missing\" not found"):
        open_at(draft, "two")
    assert configmaps(draft.cluster) == set()


def test_an_invalid_manifest_gives_an_empty_cluster_and_a_warning(client):
    draft = drafts.create(None, "lab", LAB | {"lab.yaml": LAB["lab.yaml"].replace(b"ConfigMap\n", b"Config\n")})
    assert "cannot start: lab.yaml:" in client.get(f"/material/{draft.pk}/").text
    assert configmaps(Cluster.objects.get()) == set()


def test_an_author_has_few_clusters_and_they_go_with_the_author():
    user = User.objects.create_user("grace", is_staff=True)
    recording, oldest, *others = [lab_draft(user) for _ in range(WORKING_MAX + 2)]
    drafts.update_state(recording, recording={"key": "one"})
    for draft in (recording, oldest, *others):
        working_cluster.ensure(draft)
    assert set(Cluster.objects.all()) == {draft.cluster for draft in (recording, *others)}
    user.delete()
    assert not Cluster.objects.exists()
