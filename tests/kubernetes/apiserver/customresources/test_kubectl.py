"""Custom resources in the built-in kubectl. The messages are those of kubectl and a real API server."""

import pytest

from tests.support.kubernetes.apiserver.customresources.manifests import DEFINITION, manifest
from tests.support.kubernetes.apiserver.customresources.widgets import widget
from tests.support.terminal.workstation.learner import learner_at


def applying(*objects):
    return f"kubectl apply -f - <<EOF\n{manifest(*objects)}\nEOF"


@pytest.fixture
def shell(world):
    with learner_at(world) as shell:
        yield shell


def test_the_objects_of_a_new_definition_need_a_second_apply(shell):
    command = applying(DEFINITION, widget(spec={"color": "red"}))
    out, status = shell.run(command)
    assert "customresourcedefinition.apiextensions.k8s.io/widgets.example.com created" in out
    assert 'resource mapping not found for name: "a" namespace: "default" from "STDIN"' in out
    assert status == 1
    assert "widget.example.com/a created" in shell.run(command).out
    assert "widget.example.com/a unchanged" in shell.run(command).out
    assert "widget.example.com/a configured" in shell.run(applying(widget(spec={"replicas": 1}))).out
    assert '{"replicas":1}' in shell.run("kubectl get wd a -o jsonpath='{.spec}'").out


@pytest.mark.soak
def test_every_verb_finds_a_custom_resource(shell):
    shell.run(applying(DEFINITION))
    shell.run(applying(widget(spec={"color": "red", "replicas": 1})))
    for command, expected in {
        "get wd": "NAME COLOR a red",
        "get toys": "a red",
        "get all": "widget.example.com/a red",
        "get widgets.v1beta1.example.com a -o yaml": "apiVersion: example.com/v1beta1",
        "get widgets.v1beta1.example.com": "Warning: example.com/v1beta1 Widget is deprecated",
        "api-resources --api-group example.com": "widgets wd example.com/v1 true Widget",
        "api-versions": "example.com/v1 example.com/v1beta1",
        "explain widgets.example.com": "DESCRIPTION: A widget. FIELDS: apiVersion <string>",
        "explain widget.spec": "replicas <integer> How many.",
        "explain widget.metadata.name": "FIELD: name <string>",
        "patch widget a -p '{}'": "strategic-merge-patch+json is not supported by example.com/v1, Kind=Widget",
        """patch widget a --type merge -p '{"spec":{"color":"blue"}}'""": "widget.example.com/a patched",
        "scale widget/a --replicas 3": "widget.example.com/a scaled",
        "label widget a size=big": "widget.example.com/a labeled",
        "describe widget a": "Spec: Color: blue Replicas: 3",
        "wait widget/a --for jsonpath='{.spec.replicas}'=3": "widget.example.com/a condition met",
        "wait crd/widgets.example.com --for condition=Established": "condition met",
        "create role r --verb get --resource wd --dry-run=client -o yaml": "- example.com resources: - widgets",
    }.items():
        assert expected in " ".join(shell.run(f"kubectl {command}").out.split()), command
    assert shell.complete("kubectl get wid") == ["widgets"]
    assert shell.complete("kubectl get wd ") == ["a"]
    shell.run("kubectl edit widget a")
    changed = shell.editing.text.replace("\nmetadata:\n", "\nmetadata:\n  generateName: a\n")
    assert shell.save(changed) == ("widget.example.com/a edited\n", 0)
    assert 'widget.example.com "a" deleted' in shell.run("kubectl delete widget a").out
