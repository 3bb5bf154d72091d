"""Images that a teacher describes in a ConfigMap."""

import pytest

from core.kubernetes.runtime.images import PullError, find_description, pull
from tests.support.linux.kernel.node import Node
from tests.support.linux.programs.servers.client import get, status

pytestmark = pytest.mark.quick

SHOP = """
tags = ["v1"]
ports = [8080]
required = ["DB"]
files = { "/app/a.ini" = "debug" }
responses = [{ body = "$tag uses $DB" }]
"""


def test_a_described_image_has_its_files_responses_and_rules():
    objects = {("configmaps", "image.shop"): {"data": {"image.toml": SHOP}}}
    description = find_description("example.com/shop:v1", lambda *key: objects.get(key))
    node = Node()
    server = node.start("shop:v1", image_description=description, env={"DB": "db"})
    node.restart()
    assert get(server, port=8080).body == "v1 uses db"
    assert server.exec("cat", "/app/a.ini").out == "debug"
    refused = node.start("shop:v1", image_description=description)
    assert (status(refused), refused.log()) == (1, "error: DB is not set\n")


@pytest.mark.parametrize(
    ("description", "message"),
    [
        (SHOP, "shop:v2: not found"),
        ("port = 1", 'line 1: port is an unknown key; did you mean "ports"'),
        ("zzz = 1", "choose from: tags, logins"),
        ("\nports = [0]", r"line 2: ports\[0\] must be a whole number from 1 to 65535"),
        ("[[responses]]\nstatus = 200\n[[responses]]\n\nstatus = 7", r"line 5: responses\[1\].status must be"),
        ('responses = [\n{ body = "x" },\n{ boddy = "x" },\n]', 'line 3: .*boddy .* did you mean "body"'),
        ('[[responses]]\ndelay = "soon"', "line 2: .* a duration such as"),
        ("ports = [80]\nlog = [", "at end of document"),
        ('files = { "/a/../b" = "" }', "the absolute path of a file"),
        pytest.param("a = " + "[" * 5000, "is invalid", id="nested"),
    ],
)
def test_a_pull_fails_with_the_reason(description, message):
    with pytest.raises(PullError, match=message):
        pull("shop:v2", description)
