"""A small course, and ways to pack it and to give it to a cluster."""

import io
import stat
import zipfile

from core.terminal.kits.attachment import attach_to_cluster
from core.terminal.kits.kit import kit_from_zip
from core.terminal.kits.storage import store
from tests.support.terminal.kubectl.programs import archive

REMOTE = "https://github.com/acme/course"
RAW = "https://raw.githubusercontent.com/acme/course/main"
CHARTS = "https://charts.example.com"


def configmap(name):
    return f"apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: {name}\n"


def chart(name, version, *dependencies):
    listed = "".join(f"- {{name: {each}, version: 1.x, repository: '{CHARTS}'}}\n" for each in dependencies)
    return f"apiVersion: v2\nname: {name}\nversion: {version}\ndescription: The {name}\ndependencies:\n{listed}"


COURSE = {
    "kit.toml": f"""
[git]
"{REMOTE}.git" = "."
"{REMOTE}#solved" = "base"
[urls]
"https://example.com/one.yaml" = "labs/one.yaml"
"https://files.example.com/labs/" = "labs/"
[helm]
"{CHARTS}/" = "charts"
"oci://registry.example.com/charts" = "charts"
[images."acme/shop"]
script = "echo from the kit; sleep 999"
""",
    "labs/one.yaml": configmap("one"),
    "labs/two.yaml": "\ufeff" + configmap("two").replace("\n", "\r\n"),
    "labs/ä/notes": "a\nb\n",
    "setup.sh": "\ufeff#!/bin/sh\r\necho ready\r\n",
    "base/kustomization.yaml": "namePrefix: k-\nresources: [three.yaml, 'https://example.com/one.yaml']\n",
    "base/three.yaml": configmap("three"),
    "charts/web/Chart.yaml": chart("web", "1.10.0", "cache"),
    "charts/web/templates/a.yaml": configmap("web-{{ .Chart.Version }}"),
    "charts/cache/Chart.yaml": chart("cache", "1.0.0"),
    "charts/cache/templates/a.yaml": configmap("cache"),
    "charts/web-1.9.0.tgz": archive(
        {"web/Chart.yaml": chart("web", "1.9.0").encode(), "web/templates/a.yaml": configmap("old").encode()}
    ),
}


def zipped(files, prefix="", links=()):
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w") as packed:
        for path, content in files.items():
            info = zipfile.ZipInfo(prefix + path)
            info.external_attr = (stat.S_IFLNK if path in links else stat.S_IFREG) << 16
            packed.writestr(info, content, zipfile.ZIP_DEFLATED, 1)
    buffer.seek(0)
    buffer.name = "course.zip"
    return buffer


def kit_of(files, **options):
    return kit_from_zip("course.zip", zipped(files, **{"prefix": "course-main/", **options}))


def with_kit(world, files=COURSE):
    attach_to_cluster(world.cluster, store(kit_of(files)))
    return world
