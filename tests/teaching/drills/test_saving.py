"""Save as drill, from a cluster that is broken by hand to a folder that passes the proofs."""

import io
import re
import zipfile
from html import unescape

import pytest
import yaml
from django.core import signing

from core.lib.kube.manifests import merge_patch
from core.models import Cluster
from core.teaching.authoring.uploads import remove
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.drills.saving import views
from core.teaching.drills.saving.files import as_markdown
from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.exercise_format.loading.registry import drill_catalog
from core.teaching.history_scripts.yaml_text import as_yaml
from core.teaching.parsing.text import displayed_text, html, misfits
from core.teaching.parsing.variants import VARIABLE
from tests.support.web.dashboard.hand import kubectl
from tests.support.world import World

TEXTS = [
    "---\nkind: act\n---",
    "<script>alert(1)</script> &amp; <b>",
    "![a b](my map.png) [x](javascript:y) [[term:nonsense]] <http://a.test>",
    "{{app}} {{{unknown}}} `code` **bold** _it_ ~~~ C:\\dir\\",
    "# Heading\n===\n- item\n1. one\n22) two\n    indented\n> quote\n| a |\n|---|",
    "yes: 'no' # \"n\" &a *a !!tag \u2028--- Größe 🙂",
    "n",
    "1e3",
]


@pytest.mark.parametrize("text", TEXTS)
def test_typed_text_stays_text(text):
    markdown, dumped = as_markdown(text), as_yaml({"field": text})
    assert displayed_text(markdown) == " ".join(text.split())
    assert set(re.findall(r"<(\w+)", html(markdown))) <= {"p", "br"}
    assert not list(misfits(markdown))
    assert (yaml.safe_load(dumped), len(dumped.splitlines())) == ({"field": text}, 1)
    assert not VARIABLE.search(markdown + dumped)


def test_merge_patch_has_only_the_differences():
    assert merge_patch({"a": {"b": 1, "c": 2}, "d": [1]}, {"a": {"b": 1, "e": 3}, "d": [1]}) == {
        "a": {"c": None, "e": 3}
    }


@pytest.mark.django_db(transaction=True)
def test_broken_cluster_becomes_a_proven_drill(client, tmp_path, monkeypatch):
    monkeypatch.setattr(views, "SEEDS", [1])
    world = World(members=1, workers=1)
    for line in (
        "create deployment web --image=nginx:1.27",
        "create configmap page --from-literal=text={{name}}",
        "label node worker-1 rack=a",
        "set image deployment/web nginx=nginx:1.72",
    ):
        world.run(10)
        kubectl(world, line)
    world.run(10)
    Cluster.objects.update(clock_base=world.now, paused=True)
    url = f"/clusters/{world.cluster.name}/save-as-drill/"
    page = client.get(url)
    initial, found = page.context["form"].initial, signing.loads(page.context["signed"], salt=views.SALT)
    assert [obj["metadata"]["name"] for obj in found["objects"]] == ["page", "web"]
    assert [line.split()[2] for line in found["setup"]] == ["node/worker-1", "deployment/web"]
    assert initial["repair"] == "kubectl rollout undo deployment/web -n default"
    entered = initial | {
        "captured": page.context["signed"],
        "title": "404: Größe",
        "domain": "workloads",
        "difficulty": "easy",
        "ticket": "\n\n".join(TEXTS),
        "hints": "Look.\r\n<b>{{app}}",
        "object": "deployment/web -n default",
        "cause": "A wrong `tag`.",
        "others": "A\nB\nC",
        "output": "0/1",
        "debrief": "It was the tag.",
        "prevention": "Test it.",
    }

    def errors(**changes):
        return {
            name: unescape(found[0])
            for name, found in client.post(url, entered | changes).context["form"].errors.items()
        }

    assert errors(others="A\nA\nB", repair="echo {{app}}").keys() == {"others", "repair"}
    found = errors(healthy=["1"], output="Nothing like this", repair="kubectl delete deployment web")
    assert found.keys() == {"healthy", "output", "repair"}
    assert "healthy without a repair" in found["healthy"]
    assert "The Deployment web no longer exists." in found["repair"]
    assert client.post(url, entered | {"captured": "x"}).status_code == 409
    assert "grosse" not in drill_catalog().labs
    try:
        assert "has passed its checks" in client.post(url, entered, follow=True).text
        assert drill_catalog().labs["grosse"].title == "404: Größe"
        zipfile.ZipFile(io.BytesIO(client.get("/own-labs/grosse.zip").content)).extractall(tmp_path)
    finally:
        remove("grosse")
    drill = DrillLab(read_lab(tmp_path / "grosse"))
    assert displayed_text(drill.ticket.text) == " ".join(" ".join(TEXTS).split())
    assert drill.lab.beginning.objects[0]["data"] == {"text": "{{name}}"}


@pytest.mark.django_db(transaction=True)
def test_owner_of_a_cluster_must_be_an_instructor(client, settings, django_user_model):
    settings.IS_SHARED = True
    client.force_login(owner := django_user_model.objects.create_user("owner"))
    name = World(members=1, workers=0).cluster.name
    Cluster.objects.update(owner=owner)
    assert "Save as drill" not in client.get(f"/clusters/{name}/").text
    response = client.post(f"/clusters/{name}/save-as-drill/")
    assert (response.status_code, response.context["refusal"]) == (403, "Only an instructor can save a drill.")
