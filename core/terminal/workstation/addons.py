"""The manifests of the add-ons that a user can install, as files of the workstation."""

import json

import yaml

from core.lib.instance.paths import STATIC
from core.lib.kube.objects import Obj

DIRECTORY = "/usr/share/addons"
LOADER, DUMPER = getattr(yaml, "CSafeLoader", yaml.SafeLoader), getattr(yaml, "CSafeDumper", yaml.SafeDumper)


def addon_files() -> dict[str, str]:
    """Return the files in `static/addons` by path. Their aliases are expanded, because the built-in kubectl has none."""
    files = {}
    for path in sorted(STATIC.glob("addons/*.yaml")):
        documents = addon_objects(path.name)
        text = yaml.dump_all(documents, Dumper=DUMPER, sort_keys=False, default_flow_style=None, width=160)
        files[f"{DIRECTORY}/{path.name}"] = text
    return files


def addon_objects(name: str) -> list[Obj]:
    """Return the objects of a file in `static/addons`. They share no part, although the file has aliases."""
    text = (STATIC / "addons" / name).read_text("ascii")
    objects: list[Obj] = json.loads(json.dumps(list(yaml.load_all(text, LOADER))))
    return objects
