"""Validates the `profiles` of a KubeSchedulerConfiguration."""

from collections.abc import Sequence
from pathlib import Path
from typing import Any

from core.lib.kube.settings.fields import decode
from core.lib.kube.settings.setting import read_declarations
from core.linux.programs.shell.flavors import names

DECLARATIONS = Path(__file__).with_suffix(".toml")
PLUGINS = names(
    "DefaultBinder DefaultPreemption DynamicResources GangScheduling ImageLocality InterPodAffinity NodeAffinity "
    "NodeDeclaredFeatures NodeName NodePorts NodeResourcesBalancedAllocation NodeResourcesFit NodeUnschedulable "
    "NodeVolumeLimits PodTopologySpread PrioritySort SchedulingGates TaintToleration VolumeBinding VolumeRestrictions "
    "VolumeZone"
)


def check_profiles(profiles: Sequence[dict[str, Any]]) -> None:
    """Raise ValueError for the first mistake."""
    seen = set()
    for index, document in enumerate(profiles):
        path = f"profiles[{index}]"
        profile = _decoded(document, "KubeSchedulerProfile", path)
        name = profile.get("schedulerName", "default-scheduler" if len(profiles) == 1 else "")
        if not name:
            raise ValueError(f"{path}.schedulerName: Required value")
        if name in seen:
            raise ValueError(f'{path}.schedulerName: Duplicate value: "{name}"')
        seen.add(name)
        if not 0 <= (percentage := profile.get("percentageOfNodesToScore", 0)) <= 100:
            raise ValueError(
                f"{path}.percentageOfNodesToScore: Invalid value: {percentage}: not in valid range [0-100]"
            )
        for number, config in enumerate(profile.get("pluginConfig", ())):
            _decoded(config, "PluginConfig", f"{path}.pluginConfig[{number}]")
        for field in (each for each in profile if each.startswith("plugins.")):
            _check_plugins(profile[field], f"{path}.{field}", name)


def _check_plugins(plugins: Sequence[dict[str, Any]], path: str, scheduler: str) -> None:
    """The scheduler accepts any name in `disabled`."""
    point, state = path.split(".")[-2:]
    for index, plugin in enumerate(plugins):
        name = _decoded(plugin, "Plugin", f"{path}[{index}]").get("name", "")
        if state == "enabled" and name not in PLUGINS:
            problem = f'{point[0].upper()}{point[1:]}Plugin "{name}" does not exist'
            raise ValueError(f"initializing profiles: creating profile for scheduler name {scheduler}: {problem}")


def _decoded(document: dict[str, Any], kind: str, path: str) -> dict[str, Any]:
    fields = decode(document, read_declarations(DECLARATIONS)[kind], kind)
    fields.unknown = [f"{path}.{name}" for name in fields.unknown]
    if fields.unknown:
        raise ValueError(fields.strict_error)
    return fields.values
