"""The image descriptions that come with cluster-viz."""

import pytest

from core.kubernetes.runtime.descriptions.library import shipped_descriptions
from core.kubernetes.runtime.descriptions.parser import parse
from core.kubernetes.runtime.images import find_description, image_of

pytestmark = pytest.mark.quick

IMAGE = "registry.k8s.io/serve_hostname"


def no_objects(*_):
    return None


@pytest.mark.parametrize("repository", shipped_descriptions())
def test_a_shipped_description_is_valid_and_found_by_its_name(repository):
    description = find_description(f"{repository}:v1", no_objects)
    assert description == shipped_descriptions()[repository]
    assert parse(description)


def test_it_is_found_under_an_earlier_name_of_its_registry():
    assert find_description("k8s.gcr.io/serve_hostname", no_objects) == shipped_descriptions()[IMAGE]


def test_a_configmap_overrides_it():
    objects = {("configmaps", "image.serve-hostname"): {"data": {"image.toml": "ports = [81]"}}}
    assert find_description(IMAGE, lambda *key: objects.get(key)) == "ports = [81]"


def test_a_container_that_was_stored_without_it_stays_a_stand_in():
    assert not image_of(IMAGE, "").known


@pytest.mark.parametrize(("source", "wins"), [("images.lab", True), ("images.class", False), ("images.server", False)])
def test_of_the_shared_sources_only_a_lab_replaces_a_shipped_description(source, wins):
    shared = {source: {"data": {"image.cart.toml": "ports = [81]"}}}
    found = find_description("cluster-viz.dev/shop/cart:1.0", no_objects, lambda _, name: shared.get(name))
    assert (found == "ports = [81]") == wins
