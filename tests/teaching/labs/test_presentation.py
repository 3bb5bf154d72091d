"""A step's `layout`, `level` and `highlight` are checked when the lab is loaded."""

from pathlib import Path

import pytest

from core.teaching.parsing.fields import BadLab, read_fields
from core.teaching.parsing.presentation import SUBJECT_KINDS, Presentation
from core.web.dashboard.inspect.registry import PANELS

pytestmark = pytest.mark.quick


def read(text: str) -> Presentation:
    return Presentation.read(read_fields(Path("lesson.md"), f"title: A step\n{text}"))


def test_a_step_names_its_layout_level_and_highlights() -> None:
    subjects = ("etcd/", "pod/default/web-*", "object/*/default/web", "object/configmaps/default/settings")
    found = read(f"layout: terminal\nlevel: objects\nhighlight: [{', '.join(subjects)}]")
    assert found == Presentation("terminal", "objects", subjects)


@pytest.mark.parametrize(
    ("field", "message"),
    [
        ("level: details", "'level' must be one of overview"),
        ("highlight: [deployment/default/web]", "unknown kind 'deployment'"),
        ("highlight: [fault/scheduler]", "unknown kind 'fault'"),
        ("browse: ftp://web", "'browse': 'ftp://web' is not an address"),
        ("focus: [deployment/web]", "'focus': .*unknown kind"),
        ("omit: [raft]", "'omit' must be .* etcd-members, .* not 'raft'"),
        ("omit: [none, etcd]", "'omit' must be .* not 'none'"),
        ("highlight: [scheduler]", "must have a slash"),
        ("highlight: [node/worker-1 node/worker-2]", "no spaces"),
        ("highlight: [object/deployments/default/web]", "does not draw the resource 'deployments'"),
    ],
)
def test_a_value_that_the_page_cannot_show_is_rejected_with_its_line(field: str, message: str) -> None:
    with pytest.raises(BadLab, match=f"lesson.md:2: .*{message}"):
        read(field)


@pytest.mark.parametrize(
    ("text", "changed"),
    [
        ("kubectl get pod web\nkubectl rollout status deploy/web\nkubectl create -f web.yaml", []),
        ("kubectl -n shop set image deploy/web a=b", ["deployments.apps/shop/web"]),
        ("`kubectl create secret generic db` and `kubectl run web`", ["secrets/*/db", "pods/*/web"]),
        ("kind: StorageClass\nmetadata: {name: NAME}", ["storageclasses.storage.k8s.io/*"]),
        ("kind: Service\nmetadata:\n  name: web", ["services/*/web"]),
    ],
)
def test_the_default_focus_is_the_highlights_and_the_changed_objects(text: str, changed: list[str]) -> None:
    assert read("highlight: [node/a]").with_default_focus(text).focus == (
        "node/a",
        *(f"object/{each}" for each in changed),
    )
    assert read("highlight: [node/a]\nfocus: [node/b]").with_default_focus(text).focus == ("node/b",)


def test_a_step_omits_what_the_lab_does_unless_it_has_its_own_list() -> None:
    lab = read("omit: [etcd, node-usage]")
    assert read("").with_defaults(lab).omitted == ("etcd", "node-usage")
    assert read("omit: [scheduler]").with_defaults(lab).omitted == ("scheduler",)
    assert read("omit: [none]").with_defaults(lab).omitted == ()
    assert read("highlight: [node/*#cpu]").with_defaults(lab).omitted == ("etcd",)


def test_a_highlight_brings_back_the_details_of_containers() -> None:
    lab = read("omit: [container-details]")
    assert read("highlight: [pod/default/web]").with_defaults(lab).omitted == ("container-details",)
    assert read("highlight: [pod/default/web#limits]").with_defaults(lab).omitted == ()


def test_every_kind_of_subject_has_a_panel() -> None:
    assert set(SUBJECT_KINDS) <= set(PANELS)


def test_a_packet_can_be_the_focus_but_not_a_highlight() -> None:
    packet = "packet/node/a,service/default/web"
    assert read(f'focus: ["{packet}"]').focus == (packet,)
    with pytest.raises(BadLab, match="unknown kind 'packet'"):
        read(f'highlight: ["{packet}"]')


def test_a_highlight_does_not_narrow_the_traffic_map() -> None:
    assert read("level: traffic\nhighlight: [service/default/web]").with_default_focus("").focus == ()
