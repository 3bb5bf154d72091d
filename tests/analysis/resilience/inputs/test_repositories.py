"""Reading a whole repository: zips, other files, variants, placeholders and charts."""

import io
import shutil
import zipfile

import pytest

from core.analysis.resilience.manifests import BadInput, read_paths
from core.terminal.kubectl.cli.files import BYTES_MAX
from tests.support.analysis.resilience.inputs.samples import lines_with, manifest, read, web

PLAYBOOK = "- k8s:\n    definition:\n        apiVersion: v1\n        kind: {{ kind }} [\n"
REPOSITORY = {
    "shop-main/README.md": "# Shop",
    "shop-main/docker-compose.yml": "services: [",
    "shop-main/.github/workflows/ci.yml": web(name="ci"),
    "shop-main/src/app.js": "",
    "shop-main/src/img/logo.png": b"\x89PNG\0" * 20_000,
    "shop-main/k8s/web.yaml": web(),
    "shop-main/.k8s/api.yaml": web(name="api"),
    "__MACOSX/shop-main/k8s/._web.yaml": b"\0\5",
}
CHART = {
    "chart/Chart.yaml": "apiVersion: v2\nname: shop\nversion: 1.0.0",
    "chart/values.yaml": "image: acme/shop:2",
    "chart/templates/web.yaml": web(name='"{{ .Release.Name }}"', image='"{{ .Values.image }}"'),
}


def zipped(files):
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, content in files.items():
            archive.writestr(name, content)
    return buffer.getvalue()


def workloads(found):
    return [(each.name, each.file) for each in found.documents if each.kind == "Deployment"]


@pytest.fixture
def helm(settings):
    settings.HELM = shutil.which("helm")


@pytest.mark.parametrize("is_uploaded", [True, False])
def test_a_zip_of_a_repository_gives_its_manifests_and_lists_the_rest(tmp_path, is_uploaded):
    (tmp_path / "shop.zip").write_bytes(zipped(REPOSITORY))
    found = read({"shop.zip": zipped(REPOSITORY)}) if is_uploaded else read_paths([tmp_path / "shop.zip"])
    assert workloads(found) == [("api", ".k8s/api.yaml"), ("web", "k8s/web.yaml")]
    assert [each.file for each in found.skipped] == ["README.md", "docker-compose.yml", "src/"]
    assert found.invalid == found.untested == ()


@pytest.mark.parametrize(
    ("content", "words"),
    [
        (b"PK\3\4 cut off", "not a zip"),
        (zipped({"../web.yaml": web()}), "leaves the folder"),
        (zipped({f"{n}.yaml": web() + "#" * (BYTES_MAX // 3) for n in range(3)}), "too large"),
    ],
    ids=["damaged", "a path that leaves it", "too large when unpacked"],
)
def test_a_bad_zip_is_refused_with_its_cause(content, words):
    with pytest.raises(BadInput, match=words):
        read({"shop.zip": content})


def test_a_kustomization_in_a_zip_reads_no_file_of_the_disk(tmp_path):
    (tmp_path / "base").mkdir()
    (tmp_path / "base/kustomization.yaml").write_text("resources: [web.yaml]")
    (tmp_path / "base/web.yaml").write_text(web())
    (tmp_path / "shop.zip").write_bytes(zipped({"kustomization.yaml": f"resources: [../base, ..{tmp_path}/base]"}))
    with pytest.raises(BadInput, match="no such file"):
        read_paths([tmp_path / "shop.zip"])


def test_a_file_that_only_quotes_a_manifest_is_no_problem():
    found = read({"web.yaml": web(), "playbook.yml": PLAYBOOK.replace("{{ kind }}", "a:")})
    assert (found.invalid, [each.file for each in found.skipped]) == ((), ["playbook.yml"])


def test_folders_with_the_same_workloads_are_not_mixed():
    early = web(replicas=2) + manifest("Service", "old", spec={"selector": {"tier": "web"}})
    found = read({"2-final/app.yaml": f"{web()}---\n{web(name='db')}", "first/app.yaml": early})
    assert {each.file for each in found.documents} == {"2-final/app.yaml"}
    assert [each.file for each in found.assumptions if "2-final/ defines the same" in each.text] == ["first/"]


def test_placeholders_get_values_only_where_they_are_invalid():
    container = "args: ['${HOME}']\n        env: [{name: A, value: '${A}'}]"
    text = web(container, name='"${APP}"', image="${REGISTRY}/web:$TAG", replicas="${COUNT:-3}")
    found = read(text + manifest("Secret", "db", data={"password": "${PASSWORD}"}))
    deployment, service, secret = (each.obj for each in found.documents)
    (main,) = deployment["spec"]["template"]["spec"]["containers"]
    assert (deployment["metadata"]["name"], service["spec"]["selector"]) == ("app", {"app": "app"})
    assert (deployment["spec"]["replicas"], main["image"]) == (3, "registry/web:latest")
    assert (main["args"], main["env"][0]["value"]) == (["${HOME}"], "${A}")
    assert (secret["data"], secret["stringData"]) == ({}, {"password": "${PASSWORD}"})
    assert lines_with(found.assumptions, "read as registry/web:latest") == [14]
    assert lines_with(found.assumptions, "Deployment app has a placeholder as a value") == [16]


def test_no_note_about_a_placeholder_quotes_a_secret():
    found = read(web() + manifest("Secret", "${APP}", stringdata={"name": "hunter2$AB"}))
    assert found.documents[-1].name == "app"
    assert "hunter2" not in str(found.assumptions)


def test_without_helm_a_chart_names_the_command(settings):
    settings.HELM = ""
    with pytest.raises(BadInput, match=r"Chart\.yaml:1: Helm is not installed.*`helm template chart`"):
        read(CHART)


@pytest.mark.system
@pytest.mark.usefixtures("helm")
def test_a_chart_is_rendered_unless_plain_manifests_run_the_same_images():
    assert workloads(read(CHART)) == [("shop", "helm template chart")]
    found = read({**CHART, "k8s/web.yaml": web(image="acme/shop:1")})
    assert workloads(found) == [("web", "k8s/web.yaml")]
    assert not any("is rendered" in each.text for each in found.assumptions)


@pytest.mark.system
@pytest.mark.usefixtures("helm")
@pytest.mark.parametrize(
    ("files", "words"),
    [
        ({"chart/templates/a.yaml": '{{ env "HOME" }}'}, 'function "env" not defined'),
        ({"chart/values.schema.json": '{"$ref": "other.json"}'}, "must not refer to another document"),
        ({"chart/Chart.yaml": CHART["chart/Chart.yaml"] + "\ndependencies: [{name: db}]"}, "helm dependency build"),
    ],
)
def test_a_chart_that_needs_more_than_its_files_is_listed(files, words):
    found = read({**CHART, **files, "api.yaml": web(name="api")})
    assert workloads(found) == [("api", "api.yaml")]
    assert [each.file for each in found.invalid if words in each.text] == ["chart/Chart.yaml"]


@pytest.mark.system
@pytest.mark.usefixtures("helm")
@pytest.mark.parametrize(
    ("files", "words"),
    [
        ({"chart/values.schema.json": '{"properties": {"password": {"pattern": "^.{12}"}}}'}, "/password"),
        ({"chart/templates/a.yaml": "{{ range .Values.password }}{{ end }}"}, "shop/templates/a.yaml:1"),
        ({"chart/values.yaml": "password: *hunter2"}, "unknown anchor"),
        ({"chart/values.yaml": "password: {{ hunter2 }}"}, "invalid map key"),
    ],
)
def test_the_error_of_a_chart_quotes_no_value(files, words):
    found = read({**CHART, "chart/values.yaml": "password: 'hunter2' # change it", **files, "a.yaml": web()})
    (problem,) = found.invalid
    assert words in problem.text
    assert "hunter2" not in problem.text


@pytest.mark.system
@pytest.mark.usefixtures("helm")
def test_a_chart_follows_no_link_out_of_its_folder(tmp_path):
    data = "data: {a: '{{ .Files.Get \"inside\" }}', b: '{{ .Files.Get \"outside\" }}'}"
    files = {**CHART, "chart/templates/web.yaml": manifest("ConfigMap", "a") + data, "chart/inside": "1", "other": "2"}
    for name, text in files.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text)
    (tmp_path / "chart/outside").symlink_to("../other")
    assert read_paths([tmp_path / "chart"]).documents[0].obj["data"] == {"a": "1", "b": ""}
