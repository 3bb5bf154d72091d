"""Links that a released version copied. Never regenerate them; add those of a later release beside them."""

import zlib
from base64 import urlsafe_b64decode

import pytest

from core.lib.kube.objects import condition
from tests.support.upgrade.clusters import FIXTURES, resume

pytestmark = pytest.mark.django_db(transaction=True)


def description_in(name):
    """The page decodes the fragment, and posts this text."""
    data = (FIXTURES / name).read_text().strip().removeprefix("#cluster=1.")
    return zlib.decompress(urlsafe_b64decode(f"{data}==")).decode()


def test_a_link_keeps_its_view_placement_and_faults(client):
    url = client.post("/link/cluster", {"text": description_in("7cd8a73a-link.txt")}).url
    assert url == "/clusters/link/?level=components"
    world = resume("link")
    assert world.cluster.members.count() == 1
    nodes = {node["metadata"]["name"]: condition(node, "Ready")["status"] for node in world.all("nodes")}
    assert nodes == {"worker-1": "True", "worker-2": "Unknown"}
    components = client.get("/clusters/link/snapshot.json").json()["status"]["components"]
    assert ["replicaset"] in [component.get("disabled_loops") for component in components]
    assert world.get("deployments.apps", "default", "web")["spec"]["replicas"] == 3
    places = [(pod["metadata"]["name"].split("-")[0], pod["spec"]["nodeName"]) for pod in world.all("pods", "default")]
    assert sorted(places) == [("typo", "worker-2"), ("web", "worker-1"), ("web", "worker-2")]
    assert world.get("configmaps", "default", "menu")["data"] == {"tea": "Grüner Tee"}


@pytest.mark.parametrize("setting", [None, "leniencies:\n- ping\n\n# Why\n- sysctls\n", '"leniencies": [\n  ping\n]\n'])
def test_a_link_that_names_leniencies_opens(client, setting):
    copied = description_in("7cd8a73a-link-leniencies.txt")
    assert "leniencies:\n- ping\n" in copied
    text = f"members: 1\n{setting}view: components\n" if setting else copied
    assert client.post("/link/cluster", {"text": text}).url == "/clusters/link/?level=components"
    assert resume("link").cluster.members.count() == 1


def test_a_link_can_name_a_pod_as_its_release_generated_it(client):
    """Release 7cd8a73a generates this name. One write more or fewer before the Pod's creation changes it."""
    name = "web-7957885594-4qmss"
    commands = ["kubectl create deployment web --image=nginx --replicas=2", "settle", f"kubectl label pod {name} a=b"]
    script = "".join(f"  > {command}\n" for command in commands)
    text = f"members: 1\nworkers: 2\nscript: |\n{script}"
    assert client.post("/link/cluster", {"text": text}).url == "/clusters/link/"
    assert resume("link").get("pods", "default", name)["metadata"]["labels"]["a"] == "b"
