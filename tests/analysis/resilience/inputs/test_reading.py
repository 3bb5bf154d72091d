"""Reading the input of a report: formats, folders, kustomizations and limits."""

import io
import json

import pytest
import yaml

from core.analysis.resilience.manifests import STDIN, BadInput, read_paths
from core.terminal.kubectl.cli.files import BYTES_MAX
from tests.support.analysis.resilience.inputs.samples import PASSWORD, lines_with, manifest, read, web

OBJECTS = list(yaml.safe_load_all(web()))
FORMS = {
    "CRLF and a BOM": web().replace("\n", "\r\n").encode("utf-8-sig"),
    "UTF-16": web().encode("utf-16"),
    "empty documents": f"---\n# nothing\n---\n{web()}...\n---\nnull\n---\n",
    "a directive": f"%YAML 1.1\n---\n{web()}",
    "the messages of helm": f"Pulled: example/web:1\nDigest: sha256:0\n---\n{web()}",
    "a List": yaml.safe_dump({"apiVersion": "v1", "kind": "List", "items": OBJECTS}),
    "a JSON array with tabs": json.dumps(OBJECTS, indent="\t"),
    "a JSON stream": "\n".join(map(json.dumps, OBJECTS)),
    "an alias": web().replace("matchLabels:", "matchLabels: &own").replace("labels: {app: web}", "labels: *own"),
    "a merge key": web().replace("replicas: 1", "replicas: 1\n  <<: {replicas: 5}"),
    "the same objects twice": f"{web()}---\n{web()}",
}
BOMB = "a0: &a0 [x, x]\n" + "".join(f"a{n + 1}: &a{n + 1} [*a{n}, *a{n}]\n" for n in range(60))
ERRORS = {
    "syntax": (web("ports: ]"), 15, "invalid YAML"),
    "a tab": (web().replace("  replicas", "\treplicas"), 5, "a tab"),
    "a no-break space": (web().replace("replicas: ", "replicas:\xa0"), 5, "no-break space"),
    "an indentation of no-break spaces": (web().replace("  ports", "\xa0\xa0ports"), 23, "no-break space"),
    "a Markdown fence": (f"```yaml\n{web()}```\n", 1, "Markdown"),
    "no separator": (web().replace("---\n", ""), 17, "put a line with ---"),
    "text after a separator": (web().replace("---\n", "--- {}\n"), 17, "separator"),
    "no name": (web().replace("{name: web}", "{}", 1), 3, "metadata.name"),
    "no kind": (web().replace("kind: Service", ""), 18, "kind are required"),
    "a misspelled List": (FORMS["a List"].replace("kind: List", "kind: list"), 29, 'kind "list"'),
    "a template": (web(image="{{ .Values.image }}"), 14, "helm template"),
    "Latin-1": (web("# größer").encode("latin-1"), 15, "UTF-8"),
    "nothing": ("", 0, "no Kubernetes objects"),
    "an alias bomb": (BOMB, 1, "too many values"),
    "a long text in many aliases": (f"a: &a {'x' * 100_000}\nb: [{'*a,' * 1000}]", 1, "too many values"),
    "a recursive alias": ("a: &a [*a]", 1, "unknown anchor"),
    "deep nesting": ("[" * 100_000, 1, "depth"),
    "too many bytes": ("#" * (BYTES_MAX + 1), 0, "too large"),
    "too many documents": ("a: 1\n---\n" * 100_000, 0, "more than 1000 objects"),
    "too many objects": (manifest("ConfigMap", "a") * 1001, 5002, "more than 1000 objects"),
}
OVERLAY = {
    "base/kustomization.yaml": "resources: [web.yaml]",
    "base/web.yaml": FORMS["an alias"],
    "prod/kustomization.yaml": "resources: [../base]\nnamePrefix: prod-\npatches: [{path: more.yaml}]",
    "prod/more.yaml": manifest("Deployment", "web", "apps/v1", spec={"replicas": 3}),
}


def problem_of(files):
    """Return the first problem, whether it is listed beside other objects or leaves nothing to run."""
    try:
        return read(files).invalid[0]
    except BadInput as error:
        return error.problems[0]


@pytest.mark.parametrize("form", FORMS)
def test_each_form_gives_the_same_objects(form):
    found = read({"app.yaml": FORMS[form], "README.md": "# Web"})
    assert [each.obj for each in found.documents] == OBJECTS
    assert found.assumptions == ()


@pytest.mark.parametrize("case", ERRORS)
def test_an_error_has_its_file_and_line(case):
    content, line, words = ERRORS[case]
    problem = problem_of(content)
    assert (problem.file, problem.line) == ("app.yaml", line)
    assert words in problem.text


def test_a_folder_skips_other_files_and_lists_templates_as_untested():
    found = read(
        {
            "k8s/app.yml": web(),
            "k8s/worker.yaml": web(name="{{ name }}"),
            "compose.yaml": "services: [",
            "skaffold.yaml": manifest("Config", "web", "skaffold/v4"),
            "chart/Chart.yaml": "apiVersion: v2\nname: web",
            "chart/templates/web.yaml": web(name='"{{ .Release.Name }}"'),
        }
    )
    assert [each.obj for each in found.documents] == OBJECTS
    assert [each.file for each in found.untested] == ["chart/Chart.yaml", "k8s/worker.yaml"]


@pytest.mark.parametrize("path", ["base/kustomization.yaml", "prod/kustomization.yaml", "image.web.toml"])
def test_a_file_in_another_encoding_is_named(path):
    problem = problem_of({**OVERLAY, path: "\n# größer".encode("cp1252")})
    assert (problem.file, problem.line) == (path, 2)
    assert "save it with the UTF-8 encoding" in problem.text


@pytest.mark.parametrize("name", ["more.yaml.txt", "image.web.toml.txt", "image.web.toml.toml"])
def test_a_file_with_a_second_extension_is_named(name):
    found = read({"app.yaml": web(), name: web(name="more")})
    assert ([each.obj for each in found.documents], found.images) == (OBJECTS, {})
    assert [each.file for each in found.assumptions if "second extension" in each.text] == [name]


def test_a_broken_document_is_listed_and_the_others_are_read():
    found = read({"a.yaml": web(), "b.yaml": web("ports: ]", name="api"), "c.yaml": web("# größer").encode("latin-1")})
    assert [each.title for each in found.documents] == ["Deployment web", "Service web", "Service api"]
    assert [(each.file, each.line) for each in found.invalid] == [("b.yaml", 15), ("c.yaml", 15)]


def test_the_later_of_two_definitions_applies():
    found = read({"a.yaml": web(), "b.yaml": web(replicas=2)})
    assert found.documents[0].obj["spec"]["replicas"] == 2
    assert lines_with(found.assumptions, "also defined at a.yaml:1") == [1]


def test_paths_and_standard_input_are_one_input(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    for name, text in {**OVERLAY, "prod/image.web.toml": "ports = [80]"}.items():
        (tmp_path / name).parent.mkdir(exist_ok=True)
        (tmp_path / name).write_text(text)
    found = read_paths(["prod", "-"], io.BytesIO(manifest("PodChaos", "kill", "chaos-mesh.org/v1alpha1").encode()))
    assert [(each.file, each.line) for each in found.documents] == [("base/web.yaml", 18), ("base/web.yaml", 1)]
    assert [each.file for each in found.chaos] == [STDIN]
    assert found.images == {"web": "ports = [80]"}
    with pytest.raises(BadInput, match="absent: cannot read it"):
        read_paths(["absent"])


def test_only_the_outermost_kustomization_is_built():
    _, deployment = read(OVERLAY).documents
    assert (deployment.name, deployment.obj["spec"]["replicas"]) == ("prod-web", 3)


def test_of_two_overlays_the_one_for_development_is_built():
    found = read({**OVERLAY, "staging/local/kustomization.yaml": "resources: [../../base]\nnamePrefix: local-"})
    assert {each.name for each in found.documents} == {"local-web"}
    assert [each.file for each in found.assumptions if "staging/local/ defines the same" in each.text] == ["prod/"]


def test_a_kustomization_runs_without_a_missing_or_broken_file():
    files = {"kustomization.yaml": "resources:\n- a.yaml\n- secret.yaml\n- b.yaml", "a.yaml": web(), "b.yaml": "a: ["}
    found = read({**files, "unnamed.yaml": web(name="api")})
    assert {each.name for each in found.documents} == {"web"}
    assert [(each.file, each.line) for each in found.invalid] == [("kustomization.yaml", 3), ("b.yaml", 1)]
    assert [each.file for each in found.skipped] == ["unnamed.yaml"]


@pytest.mark.parametrize("prefix", ["", "../" * 20, "file://", "https://example.invalid"])
@pytest.mark.parametrize("field", ["resources: ['{}']", "configMapGenerator: [{{name: a, files: ['{}']}}]"])
def test_an_uploaded_kustomization_reads_only_the_upload(tmp_path, prefix, field):
    (tmp_path / "web.yaml").write_text(web())
    assert problem_of({"kustomization.yaml": field.format(f"{prefix}{tmp_path}/web.yaml")}).file == "kustomization.yaml"


@pytest.mark.parametrize("text", ["resources:\n- absent.yaml", "namespace: a\nhelmCharts: []"])
def test_an_error_in_a_kustomization_has_its_line(text):
    assert problem_of({"kustomization.yaml": text}).line == 2


def test_an_error_in_a_secret_generator_quotes_no_value():
    problem = problem_of({"kustomization.yaml": f"secretGenerator: [{{name: db, literals: [{PASSWORD}]}}]"})
    assert "literal" in problem.text
    assert PASSWORD not in problem.text


def test_an_error_in_a_description_has_its_line():
    problem = problem_of({"app.yaml": web(), "image.web.toml": "ports = [80]\nworker = 2"})
    assert (problem.file, problem.line) == ("image.web.toml", 2)


@pytest.mark.parametrize("field", ["resources: ['{}']", "configMapGenerator: [{{name: a, files: ['{}']}}]"])
def test_a_kustomization_follows_no_link_to_a_file_outside_its_folder(tmp_path, field):
    folder = tmp_path / "app"
    folder.mkdir()
    (tmp_path / "private.yaml").write_text(web())
    (folder / "own.yaml").write_text(web())
    for link, target in {"inside": "own.yaml", "outside": "../private.yaml", "up": "..", "../linked": "app"}.items():
        (folder / link).symlink_to(target)
    (folder / "kustomization.yaml").write_text(field.format("inside"))
    assert read_paths([tmp_path / "linked"]).documents
    for path in ("outside", "up/private.yaml"):
        (folder / "kustomization.yaml").write_text(field.format(path))
        with pytest.raises(BadInput, match="is not in or below"):
            read_paths([folder])
