"""Tables that say something of each resource name resources that exist."""

import pytest

from core.kubernetes.apiserver import strategies, tables
from core.lib.apimachinery import conversion, defaults, fieldselectors, validation
from core.lib.kube.resources import REGISTRY

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    "table",
    [
        *(
            strategies.table.STRATEGIES,
            tables.TABLES,
            defaults.DEFAULTERS,
            fieldselectors.FIELDS,
            conversion.CONVERSIONS,
        ),
        *(validation.NAMES, validation.RULES, validation.CREATES, validation.CHANGES),
        [resource for resource, _ in validation.PARTS],
    ],
    ids=[
        *("strategies", "columns", "defaults", "fields", "conversions"),
        *("names", "rules", "creations", "changes", "subresources"),
    ],
)
def test_a_table_of_resources_names_real_ones(table):
    assert set(table) - REGISTRY.keys() == set()
