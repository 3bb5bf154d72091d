"""Field selectors: which fields one may select by, how they read, and what is refused."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from core.lib.apimachinery.fieldselectors import FIELDS, field_selector
from core.lib.kube.errors import BadRequest
from core.lib.kube.resources import REGISTRY

META = {"name": "web", "namespace": "shop"}
POD = {"metadata": META, "spec": {"nodeName": "node-1", "hostNetwork": True}, "status": {"phase": "Running"}}
EVENT = {
    "metadata": META,
    "involvedObject": {"kind": "Pod", "name": "web-1"},
    "source": {"component": "kubelet"},
    "reportingComponent": "scheduler",
}


@pytest.mark.parametrize(
    ("resource", "obj", "text"),
    [
        ("pods", POD, ""),
        ("pods", POD, ","),
        ("pods", POD, "spec.nodeName=node-1,status.phase!=Failed"),
        ("pods", POD, "metadata.name==web"),
        ("pods", POD, "spec.host=node-1"),
        ("pods", POD, "spec.hostNetwork=true"),
        ("pods", POD, "status.podIP="),
        ("pods", {"metadata": META}, "spec.hostNetwork=false"),
        ("nodes", {"metadata": META, "spec": {}}, "spec.unschedulable=false"),
        ("replicationcontrollers", {"metadata": META, "status": {"replicas": 0}}, "status.replicas=0"),
        ("replicationcontrollers", {"metadata": META}, "status.replicas=0"),
        ("jobs.batch", {"metadata": META, "status": {"succeeded": 2}}, "status.successful=2"),
        ("deployments.apps", {"metadata": META}, "metadata.namespace=shop"),
        ("events", EVENT, "involvedObject.name=web-1,source=kubelet"),
        ("events", {"metadata": META, "reportingComponent": "scheduler"}, "source=scheduler"),
        ("events.events.k8s.io", EVENT, "regarding.name=web-1,reportingController=scheduler"),
        ("secrets", {"metadata": META, "type": r"a\b,c=d"}, r"type=a\\b\,c\=d"),
    ],
)
def test_a_text_selects_by_fields(resource, obj, text):
    assert field_selector(text, resource)(obj)


@pytest.mark.parametrize("text", ["spec.nodeName=node-2", "spec.nodeName!=node-1", "metadata.name=web,status.phase="])
def test_every_term_has_to_hold(text):
    assert not field_selector(text, "pods")(POD)


@pytest.mark.parametrize(
    ("resource", "text", "told"),
    [
        ("pods", "a", "invalid selector: 'a'; can't understand 'a'"),
        ("pods", "spec.nodeName=a,x", "invalid selector: 'spec.nodeName=a,x'; can't understand 'x'"),
        ("pods", "spec.bogus=x", "field label not supported: spec.bogus"),
        ("pods", "metadata.name = web", "field label not supported: metadata.name "),
        ("nodes", "metadata.namespace=x", "field label not supported: metadata.namespace"),
        ("events.events.k8s.io", "source=x", "field label not supported: source"),
        ("jobs.batch", "spec.parallelism=2", 'field label "spec.parallelism" not supported for Job'),
        (
            "replicasets.apps",
            "status.replicas=0",
            '"status.replicas" is not a known field selector: only "metadata.name", "metadata.namespace"',
        ),
        ("pods", r"metadata.name=a\b", r"invalid field selector: invalid escape sequence: \b"),
        ("pods", "metadata.name=a\\", "invalid field selector: invalid escape sequence: \\"),
        ("pods", "metadata.name=a=b", "invalid field selector: unescaped character in value: 61"),
    ],
)
def test_what_cannot_be_selected_by_is_told(resource, text, told):
    with pytest.raises(BadRequest) as error:
        field_selector(text, resource)
    assert error.value.message == told


@pytest.mark.quick
def test_fields_are_those_of_known_resources():
    assert REGISTRY.keys() >= FIELDS.keys()


@given(st.text())
def test_any_value_can_be_selected_by(value):
    escaped = "".join("\\" + letter if letter in "\\,=" else letter for letter in value)
    assert field_selector(f"type={escaped}", "secrets")({"metadata": META, "type": value})


@given(st.text(st.sampled_from("ab=!,\\") | st.characters(codec="utf-8")))
def test_any_text_is_a_selector_or_refused(text):
    try:
        test = field_selector(text, "pods")
    except BadRequest as error:
        assert error.message
    else:
        assert test(POD) in (True, False)
