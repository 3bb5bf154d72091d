"""The file browser says where each file of a container comes from, and shows nothing that its reader may not see."""

from dataclasses import replace

import pytest
from django.test import Client

from core.analysis.readmodel.cluster_view import NothingThere
from core.analysis.readmodel.secret_filter import NOTICE
from core.web.common.access.rights import Permission
from core.web.dashboard.inspect.files.addresses import decoded, encoded
from core.web.dashboard.inspect.files.panel import files
from core.web.dashboard.inspect.panel_access import as_seen, why_not
from core.web.dashboard.inspect.registry import ONLY_NOW
from core.web.dashboard.inspect.running import activity
from tests.support.web.dashboard.demo import moment_of
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db

SCRIPT = """
echo '<script>alert(1)</script>' > '/tmp/<b>50%'; echo changed > /etc/group; echo kept > /data/note
ln -s /keys/password /tmp/link; ln -s loop /tmp/loop; printf 'a\\0b' > /tmp/binary; seq 20000 > /tmp/long
mkdir /tmp/many; cd /tmp/many; touch $(seq 305); exec sleep 7654321
"""


@played_once
def played(name: str) -> World:
    world = World(name, members=1, workers=1)
    world.create(
        "secrets", {"metadata": {"name": "keys", "namespace": "default"}, "stringData": {"password": "hunter2"}}
    )
    mounts = [{"name": "data", "mountPath": "/data"}, {"name": "keys", "mountPath": "/keys/"}]
    spec = {
        "initContainers": [{"name": "setup", "image": "busybox", "command": ["sh", "-c", "echo done > /tmp/left"]}],
        "containers": [
            {"name": "app", "image": "busybox", "command": ["sh", "-c", SCRIPT], "volumeMounts": mounts},
            {"name": "web", "image": "nginx:1.27"},
        ],
        "volumes": [{"name": "data", "emptyDir": {}}, {"name": "keys", "secret": {"secretName": "keys"}}],
    }
    world.create("pods", {"metadata": {"name": "shop", "namespace": "default"}, "spec": spec})
    world.run(30)
    return world


@pytest.fixture
def world() -> World:
    return played("demo")


def page(client: Client, subject: str) -> str:
    response = client.get(f"/clusters/demo/inspect/{subject}")
    assert response.status_code == 200
    return response.content.decode()


def test_each_file_names_its_layer_or_volume(world: World) -> None:
    moment = moment_of(world)
    listing = files(moment, "default/shop/app/etc")
    assert listing.why.text.startswith("Where do these files come from?")
    entries = {entry.name: entry for entry in listing.facts.entries}
    assert (entries["passwd"].source, entries["passwd"].mode, entries["passwd"].owner[:5]) == (
        "layer",
        "-rw-r--r--",
        "root:",
    )
    assert "A change copies it to the writable layer" in files(moment, "default/shop/app/etc/passwd").why.text

    changed = files(moment, "default/shop/app/etc/group")
    assert "It is lost when the container is replaced" in changed.why.text
    assert changed.notes == ("The image has a file with the same path, which this one hides.",)
    assert (changed.facts.content, changed.facts.entry.size) == ("changed\n", 8)

    mounted = files(moment, "default/shop/app/data/note")
    assert "It is not part of the container’s layers" in mounted.why.text
    assert "data" in mounted.facts.entry.origin
    assert mounted.facts.parents == [("/", ""), ("data/", "/data")]


def test_a_container_that_has_ended_keeps_its_files(world: World) -> None:
    panel = files(moment_of(world), "default/shop/setup/tmp/left")
    assert panel.facts.content == "done\n"
    assert panel.notes == ("The container is not running. These are the files that it left on the node.",)


def test_names_and_content_stay_text(world: World, client: Client) -> None:
    listing, content = (
        page(client, "files/default/shop/app/tmp"),
        page(client, "files/default/shop/app/tmp/~3Cb~3E50~25"),
    )
    assert "&lt;b&gt;50%" in listing
    assert 'data-inspect="files/default/shop/app/tmp/~3Cb~3E50~25"' in listing
    assert "&lt;script&gt;alert(1)" in content
    assert "<script>" not in content
    assert "<b>" not in listing + content


def test_large_and_binary_files_are_not_sent(world: World) -> None:
    moment = moment_of(world)
    long, binary, many = (files(moment, f"default/shop/app/tmp/{name}").facts for name in ("long", "binary", "many"))
    assert (len(long.content), long.is_cut) == (32768, True)
    assert binary.content is None
    assert (len(many.entries), many.more) == (300, 5)


def test_secrets_are_hidden_until_you_ask(world: World, client: Client) -> None:
    for path in ("keys/password", "tmp/link"):
        assert "hunter2" not in page(client, f"files/default/shop/app/{path}")
        assert "hunter2" in page(client, f"secret-file/default/shop/app/{path}")
    for path in ("var/run/secrets/kubernetes.io/serviceaccount/token", "proc/1/environ"):
        assert "Show content" in page(client, f"files/default/shop/app/{path}")


@pytest.mark.parametrize(
    ("subject", "message"),
    [
        ("default/shop/app/nothing", "cannot open /nothing: No such file or directory"),
        ("default/shop/app/tmp/loop", "cannot open /tmp/loop: "),
        ("default/shop/app/../../../etc/passwd/x", "Not a directory"),
        ("default/shop/app/~00", "cannot open /?"),
        ("default/shop/other", "container 'other' of Pod default/shop has not started, or does not exist"),
    ],
)
def test_a_path_that_leads_nowhere_says_why(world: World, subject: str, message: str) -> None:
    with pytest.raises(NothingThere) as error:
        files(moment_of(world), subject)
    assert message in str(error.value)


def test_files_need_the_permission_to_work_and_the_live_view() -> None:
    for kind in ("files", "secret-file"):
        assert why_not(kind, frozenset({Permission.LOOK})).endswith("to see the files of its containers")
        assert not why_not(kind, frozenset({Permission.LOOK, Permission.WORK}))
        assert ONLY_NOW[kind].startswith("files are shown only in the live view")


def test_a_hidden_node_shows_no_files_or_processes(world: World) -> None:
    moment = moment_of(world)
    rows = [
        row | {"fog": "hidden in this lab"} if row["kind"] == "node" else row for row in moment.status["components"]
    ]
    hidden = replace(moment, status=moment.status | {"components": rows})
    with pytest.raises(NothingThere, match="this component is hidden in this lab"):
        files(hidden, "default/shop/app")
    assert activity(hidden, "default", "shop", "app") == {}


def test_processes_and_ports_are_listed_and_a_viewer_gets_no_arguments(world: World) -> None:
    moment = moment_of(world)
    assert activity(moment, "default", "shop", "app")["processes"] == [(1, "root", "sleep 7654321")]
    assert ("tcp", "0.0.0.0:80", 1) in activity(moment, "default", "shop", "web")["ports"]
    viewer = as_seen(moment, frozenset({Permission.LOOK}))
    assert activity(viewer, "default", "shop", "app")["processes"] == [(1, "0", NOTICE)]


@pytest.mark.parametrize("path", ["/", "/a b/~41%41", "/new\nline/\xff\xfe", "/#?/..data"])
def test_any_name_survives_an_address(path: str) -> None:
    assert decoded(encoded(path)) == path
    assert not set(encoded(path)) & set(" %#?\n")
