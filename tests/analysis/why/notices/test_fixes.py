"""The correction of a notice is tried on a copy, and never loses data without saying so."""

import pytest

from core.analysis.incidents.fixes.applying import apply_fix
from core.analysis.incidents.fixes.client import can_have_fix, find_fix_for_inline
from core.analysis.incidents.fixes.model import Fix
from core.analysis.why.notices.table import notices_of
from core.lib.kube.objects import Obj
from tests.support.analysis.incidents.manifests import create, manifest, workload
from tests.support.terminal.kubectl.virtual import client_of
from tests.support.traffic.clusters import view_of
from tests.support.volumes import VOLUMES, make_claim, make_volume, phase
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

APP, CLAIM = "object/deployments.apps/default/app", "claim/default/data"
USES_CLAIM = "volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]"
POSTGRES = "image: 'postgres:16', env: [{name: POSTGRES_PASSWORD, value: x}]"


def world_with(*objects: Obj) -> World:
    world = World(members=1, workers=1)
    for obj in objects:
        create(world, obj, is_component=False)
    world.run(30)
    return world


def fixed(world: World, address: str) -> Fix:
    result = find_fix_for_inline(view_of(world), address)
    assert result.fix, result.reason
    apply_fix(result.fix, client_of(world).send)
    world.run(60)
    assert notices_of(view_of(world)) == ()
    return result.fix


def test_a_waiting_claim_gets_the_prepared_volume() -> None:
    world = world_with(make_volume(), make_claim())
    fixed(world, CLAIM)
    assert phase(world, VOLUMES, "disk") == "Bound"


def test_a_bound_claim_has_no_fix() -> None:
    user = workload("app", "volumeMounts: [{name: v, mountPath: /v}]", USES_CLAIM)
    view = view_of(world_with(make_volume(), make_claim(), user))
    assert notices_of(view, CLAIM)
    assert not can_have_fix(view, CLAIM)


def test_the_fix_of_a_database_warns_of_the_lost_data() -> None:
    database = workload("app", f"{POSTGRES}, volumeMounts: [{{name: v, mountPath: /var/data}}]", USES_CLAIM)
    fix = fixed(world_with(make_claim(), database), APP)
    assert "data that is not on a volume is lost" in fix.result


def test_a_configuration_file_is_moved_to_where_nginx_reads_it() -> None:
    settings = manifest("ConfigMap", "site") | {"data": {"site": "server { listen 80; }"}}
    mount = "volumeMounts: [{name: v, mountPath: /etc/nginx/sites-enabled}]"
    fix = fixed(world_with(settings, workload("app", mount, "volumes: [{name: v, configMap: {name: site}}]")), APP)
    assert "lost" not in fix.result
