"""The manifests of the add-ons that a user can install, as files of the workstation."""

import json

import yaml

from core.lib.instance.paths import STATIC

DIRECTORY = "/usr/share/addons"
LOADER, DUMPER = getattr(yaml, "CSafeLoader", yaml.SafeLoader), getattr(yaml, "CSafeDumper", yaml.SafeDumper)


def addon_files() -> dict[str, str]:
    """Return the files in `static/addons` by path. Their aliases are expanded, because the built-in kubectl has none."""
    files = {}
    for path in sorted(STATIC.glob("addons/*.yaml")):
        documents = json.loads(json.dumps(list(yaml.load_all(path.read_text("ascii"), LOADER))))
        text = yaml.dump_all(documents, Dumper=DUMPER, sort_keys=False, default_flow_style=None, width=160)
        files[f"{DIRECTORY}/{path.name}"] = text
    return files
