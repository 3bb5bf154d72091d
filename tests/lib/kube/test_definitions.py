"""Claims about how the schema is kept."""

import pytest

from core.lib.kube.definitions import definition_of, definitions, one_by_one, read_definitions
from core.lib.kube.resources import TABLE

pytestmark = pytest.mark.quick


def test_definitions_read_one_by_one_are_those_of_the_file() -> None:
    assert dict(one_by_one()) == read_definitions()


def test_kept_definitions_have_every_field_and_no_prose() -> None:
    pod = definitions()["io.k8s.api.core.v1.Pod"]
    assert set(pod["properties"]) == {"apiVersion", "kind", "metadata", "spec", "status"}
    assert "description" not in pod
    assert len(definitions()) == len(read_definitions())


def test_every_kind_has_a_definition_with_the_fields_of_all_objects() -> None:
    for row in TABLE:
        assert definition_of(row)["properties"].keys() >= {"apiVersion", "kind", "metadata"}, row.name
