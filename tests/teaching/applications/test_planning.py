"""The objects that an import plans to create."""

import pytest
import yaml

from core.analysis.resilience.manifests import read_files
from core.lib.kube.stand_ins import StandIn, configmaps_of, is_settings, stand_ins_in
from core.teaching.applications.planning import plan_import
from core.teaching.scripts.virtual_cluster import START
from tests.support.teaching.applications import workload

pytestmark = pytest.mark.quick

SERVERS = workload("api", "api:dev", 8080) + workload("mail", "mail:dev", 8025)


def planned_stand_ins(configmap):
    manifests = read_files({"app.yaml": f"{yaml.safe_dump(configmap)}{SERVERS}".encode()})
    configmaps = plan_import(manifests, START).plan.of_kind("ConfigMap")
    [settings] = [each.obj for each in configmaps if is_settings(each.obj)]
    return stand_ins_in(settings)


def test_the_settings_in_the_input_win_over_inferred_ones():
    edited = {"Deployment/default/api": {"api": StandIn(ports=(9000,), memory=64)}}
    [configmap] = configmaps_of(edited, ["batch:dev"])
    planned = planned_stand_ins(configmap)
    assert planned.settings["Deployment/default/api"] == edited["Deployment/default/api"]
    assert "Deployment/default/mail" in planned.settings
    assert planned.images == {"api:dev", "batch:dev", "mail:dev"}


@pytest.mark.parametrize("data", [None, [], "text", {"images": 1}])
def test_malformed_settings_leave_the_inferred_ones(data):
    [configmap] = configmaps_of({}, ["batch:dev"])
    assert planned_stand_ins(configmap | {"data": data}).images == {"api:dev", "mail:dev"}
