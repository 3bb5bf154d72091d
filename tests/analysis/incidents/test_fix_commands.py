"""The commands of a fix work in a shell with the real kubectl, and do what the fix itself does."""

import asyncio
import os
from fnmatch import fnmatch

import pytest
from django.core.management import call_command

from core.analysis.incidents.fixes.applying import apply_fix
from core.analysis.incidents.fixes.client import find_fix_inline
from core.analysis.incidents.grouping import incidents
from core.lib.kube.manifests import configuration_of, manifest_of
from core.simulator.jobs.runner import Runner, state_of
from core.terminal.kubectl.threads import in_thread
from tests.support.analysis.incidents.corrections import check_proposals
from tests.support.analysis.incidents.fix_cases import CASES, base, play
from tests.support.soak import sweep
from tests.support.terminal.kubectl.cli.comparison import comparing
from tests.support.traffic.clusters import view_of
from tests.support.web.dashboard.recorded_site import in_virtual_time

pytestmark = [pytest.mark.system, pytest.mark.django_db(transaction=True)]


async def run_in_shell(world, commands, home):
    async with comparing(world):
        await in_thread(lambda: call_command("kubeconfig", world.cluster.name, output=home / "config"))
        environment = {"PATH": os.environ["PATH"], "HOME": str(home), "KUBECONFIG": str(home / "config")}
        shell = await asyncio.create_subprocess_exec("timeout", "30", "sh", "-ec", "\n".join(commands), env=environment)
        while shell.returncode is None:
            await asyncio.sleep(0.2)
            await in_thread(lambda: world.run(5))
    assert shell.returncode == 0


def manifests(cluster, fix):
    found = (each for edit in fix.edits for each in cluster.all(*edit[:2]) if each["metadata"]["name"] == edit.name)
    return [configuration_of(manifest_of(each)) for each in found]


@pytest.mark.parametrize("name", sweep(CASES, checked=["delayed", "new-claim"]))
def test_the_commands_end_the_incident(name, tmp_path):
    steps, expected = CASES[name]
    world = play(base(), *steps, 60)
    view = view_of(world)
    check_proposals(view)
    result = find_fix_inline(view, incidents(view)[0])
    assert result.fix, result
    titles = [each.title.replace("default/", "") for each in result.fix.diff]
    assert all(fnmatch(*pair) for pair in zip(titles, expected, strict=True)), titles

    copy = Runner.restore(state_of(world.cluster, world.now))
    apply_fix(result.fix, copy.execute)
    with in_virtual_time(world):
        asyncio.run(run_in_shell(world, result.fix.commands, tmp_path))
    assert manifests(world, result.fix) == manifests(copy, result.fix)
    assert not incidents(view_of(play(world, 90)))
