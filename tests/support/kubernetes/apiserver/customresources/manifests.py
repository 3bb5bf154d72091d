"""A CustomResourceDefinition with printer columns and subresources, and manifests for kubectl."""

import json

from tests.support.kubernetes.apiserver.customresources.widgets import SCALE, definition, version

INTEGER = {"type": "integer"}
SCHEMA = {
    "type": "object",
    "description": "A widget.",
    "properties": {
        "spec": {
            "type": "object",
            "properties": {"replicas": INTEGER | {"description": "How many."}, "color": {"type": "string"}},
        },
        "status": {"type": "object", "x-kubernetes-preserve-unknown-fields": True},
    },
}
COLUMNS = [{"name": "Color", "type": "string", "jsonPath": ".spec.color"}]
DEFINITION = definition(
    version(schema=SCHEMA, subresources={"status": {}, "scale": SCALE}, additionalPrinterColumns=COLUMNS),
    version("v1beta1", storage=False, schema=SCHEMA, deprecated=True),
    names={"shortNames": ["wd"], "categories": ["all", "toys"]},
)


def manifest(*objects):
    return "\n---\n".join(map(json.dumps, objects))
