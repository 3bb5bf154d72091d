"""A patch applies to the user's text, and gives the objects that were tried."""

import json
import re
import shlex
import subprocess

import pytest
import yaml

from core.analysis.incidents.fixes.remedies import REMEDIES
from core.analysis.resilience.advice.patches import patch_of, with_changes
from core.analysis.resilience.manifests import read_files
from core.analysis.resilience.masks import Redactor
from core.lib.apimachinery.patches import strategic
from core.lib.kube.resources import find_by_kind
from tests.support.analysis.resilience.advice.examples import WEB, all_candidates, budget, web

SCRIPT = {"args": ["echo ü 🙂\n# no comment\n"]}
DESIGNS = [
    web(budget(maxUnavailable=3), replicas=3),
    web(pod={"volumes": [{"name": "v", "persistentVolumeClaim": {"claimName": "web"}}]}),
    web(budget(minAvailable="100%"), pod={"tolerations": [{"key": "a-b", "operator": "Exists"}]}, container=SCRIPT),
    web(replicas=2, strategy={"type": "Recreate"}, container={"lifecycle": {}}),
    web(
        replicas=None, strategy={"rollingUpdate": {"maxUnavailable": "100%", "maxSurge": 0}}, pod={"tolerations": None}
    ),
]


class Indented(yaml.SafeDumper):
    def increase_indent(self, flow=False, indentless=False):
        return super().increase_indent(flow, indentless=False)

    def represent_scalar(self, tag, value, style=None):
        return super().represent_scalar(tag, "" if value == "null" else value, "|" if "\n" in value else style)


def as_list(objects):
    return {"apiVersion": "v1", "kind": "List", "items": objects}


STYLES = {
    "comments": lambda objects: {"a.yaml": yaml.dump_all(objects).replace("\n", " # ü - 🙂\n# own line\n")},
    "windows": lambda objects: {"a b.yaml": "\ufeff" + yaml.dump_all(objects).replace("\n", "\r\n")},
    "indented": lambda objects: {
        "a.yaml": yaml.dump_all(objects, Dumper=Indented, indent=4, sort_keys=False, allow_unicode=True)
    },
    "no last newline": lambda objects: {"a.yaml": "---\n---\n" + yaml.dump_all(objects[::-1]).rstrip()},
    "flow": lambda objects: {"a.yaml": yaml.dump_all(objects, default_flow_style=None)},
    "all flow": lambda objects: {"a.yaml": "\n---\n".join(yaml.dump(obj, default_flow_style=True) for obj in objects)},
    "list": lambda objects: {"a.yaml": yaml.dump(as_list(objects[::-1]))},
    "json list": lambda objects: {"a.json": json.dumps(as_list(objects))},
    "json files": lambda objects: {f"{obj['kind']}.json": json.dumps(obj, indent="\t") for obj in objects},
}


def read(files):
    return read_files({name: text.encode() for name, text in files.items()})


def objects_of(manifests):
    return {document.key: document.obj for document in manifests.documents}


def patches(files):
    """Yield each candidate, its patch, and the objects that its trial would deploy."""
    manifests = read(files)
    objects = list(objects_of(manifests).values())
    for candidate in all_candidates(objects):
        patch = patch_of(candidate.changes, manifests, Redactor.of(objects))
        yield candidate, patch, objects_of(with_changes(manifests, candidate.changes))


def applied(folder, files, diff, command):
    for name, text in files.items():
        (folder / name).write_bytes(text.encode())
    subprocess.run(command.split(), input=diff.encode(), cwd=folder, check=True)
    return {name: (folder / name).read_bytes().decode() for name in files}


@pytest.mark.system
@pytest.mark.parametrize("style", STYLES)
def test_git_applies_every_remedy_in_every_style(style, tmp_path):
    used = set()
    for files in map(STYLES[style], DESIGNS):
        for candidate, patch, tried in patches(files):
            assert patch.form == "diff", candidate.remedies
            result = applied(tmp_path, files, patch.text, "git apply -p0")
            assert objects_of(read(result)) == tried
            old, new = files[patch.file], result[patch.file]
            assert re.findall("# [üo]", new) == re.findall("# [üo]", old)
            assert new.count("\r\n") == (new.count("\n") if style == "windows" else 0)
            assert not patch.file.endswith(".json") or json.loads(new)
            used.update(candidate.remedies)
    assert used == set(REMEDIES)


def test_a_patch_names_its_line_and_changes_no_other():
    patch = next(patch for candidate, patch, _ in patches({"web.yaml": WEB}) if candidate.remedies == ("replicas",))
    assert WEB.splitlines()[patch.line - 1] == "  replicas: 1"
    assert re.findall(r"(?m)^[-+] .*", patch.text) == ["-  replicas: 1", "+  replicas: 3"]


def test_a_line_that_also_holds_a_secret_gives_commands_with_the_same_effect():
    secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "s"}, "stringData": {"key": "open-sesame"}}
    for candidate, patch, tried in patches(STYLES["json list"](web(secret, budget(maxUnavailable=1)))):
        *command, body = shlex.split(patch.text)
        assert command == ["kubectl", "patch", "deployment", "web", "-n", "default", "-p"]
        assert "sesame" not in body
        result = strategic.apply(
            find_by_kind("apps/v1", "Deployment"), candidate.changes[0].before, yaml.safe_load(body)
        )
        assert result == tried["Deployment/default/web"]


def test_a_diff_that_would_also_change_an_alias_is_not_offered():
    text = WEB.replace("replicas: 1", "replicas: &one 1\n  minReadySeconds: *one")
    forms = {candidate.remedies: patch.form for candidate, patch, _ in patches({"web.yaml": text})}
    assert (forms["replicas",], forms["readiness-probe",]) == ("kubectl", "diff")


def test_the_entries_for_a_kustomization_build_the_objects_that_were_tried():
    text = f"{WEB}---\n{yaml.dump(budget(maxUnavailable=1))}"
    files = {"web.yaml": text, "kustomization.yaml": "resources: [web.yaml]\nnamePrefix: prod-\nnamespace: shop\n"}
    found = list(patches(files))
    assert {patch.form for _, patch, _ in found} == {"kustomize"}
    for _, patch, tried in found:
        assert objects_of(read(files | {"kustomization.yaml": files["kustomization.yaml"] + patch.text})) == tried


def test_a_secret_that_repeats_a_port_or_a_label_does_not_change_the_patches():
    values = {"PORT": "8080", "DB_USER": "app"}
    secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "s"}, "stringData": values}
    with_secret = patches({"web.yaml": WEB, "secret.yaml": yaml.dump(secret)})
    assert [patch for _, patch, _ in with_secret] == [patch for _, patch, _ in patches({"web.yaml": WEB})]
