"""A wrong alias names its key and its line."""

import pytest

from core.kubernetes.runtime.descriptions.parser import parse
from core.lib.kube.aliases import NO_ALIASES, decode_aliases
from core.terminal.kits.entries import BadFiles
from core.terminal.kits.images import resolve_in_kit
from tests.support.terminal.kits.course import kit_of

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("table", "rows", "message"),
    [
        ("hosts", "", "2: aliases.hosts: use one of"),
        ("images", '"a/b:1" = "redis"', "3: aliases.images.a/b:1: write the name"),
        ("images", '"a/b" = "rediss"', "3: aliases.images.a/b: the value"),
        ("images", '"a/b" = "redis:7"', "3: aliases.images.a/b: the value"),
        ("images", '"a/b" = []', "3: aliases.images.a/b: the value"),
        ("images", 'nginx = "redis"', "3: aliases.images.nginx: .*already simulates"),
        ("images", 'shop = "redis"', "3: aliases.images.shop: .*already has"),
        ("images", '"a/b" = "redis"\n"docker.io/a/b" = "nginx"', "4: aliases.images.docker.io/a/b: .*already has"),
        ("controllers", 'shop = "mesh"', "3: aliases.controllers.shop: write"),
        ("controllers", "shop = []", "3: aliases.controllers.shop: write"),
        ("controllers", 'a.b = "ingress"', "3: aliases.controllers.a: .*quotation marks"),
        ("nodes", 'Big = "worker-1"', "3: aliases.nodes.Big: write"),
        ("nodes", 'worker-1 = "minikube"', "3: aliases.nodes.worker-1: write"),
        ("nodes", 'a = "control-plane-1"', "3: aliases.nodes.a: write"),
        ("nodes", 'a = "worker-1"\nb = "worker-1"', "4: aliases.nodes.b: worker-1 already"),
        ("nodes", 'a1 = "worker-1"\nb01 = "worker-2"', "4: aliases.nodes.b01: the number"),
        ("ports", "80 = 8080\n8080 = true", "4: aliases.ports.8080: write"),
        ("ports", "65536 = 80", "3: aliases.ports.65536: write"),
    ],
)
def test_wrong_alias(table, rows, message):
    with pytest.raises(BadFiles, match=f"^kit.toml:{message}"):
        kit_of({"kit.toml": f"[images.shop]\n[aliases.{table}]\n{rows}"})


def test_key_without_an_effect_on_an_alias():
    with pytest.raises(ValueError, match="line 2: ports has no effect"):
        parse('behaves_as = "redis"\nports = [1]')


@pytest.mark.parametrize("text", ["{", "[]", '{"a": {}}', '{"ports": {"1": "a"}}', '{"ingress": 1}', '{"images": 1}'])
def test_malformed_stored_aliases(text):
    assert decode_aliases(text) == NO_ALIASES


def test_resolving_without_a_cluster():
    config = kit_of({"kit.toml": '[images."a/shop"]\n[aliases.images]\n"a/cache" = "redis"'}).config
    assert resolve_in_kit(config, "a/cache:1").alias == "redis"
    assert "docker.io/a/shop" in resolve_in_kit(config, "b/shop").warning
