"""Runs the trial of a drill, and stores its defaults.

The editor's state keeps what the forms offer (`addresses` and `suspects`), the URLs that the author has `entered`, and the
last `defaults`, by which it tells them from the author's own text.
`first_version` is the draft's version with its first defaults.
"""

from collections.abc import Callable, Sequence
from dataclasses import asdict, replace
from typing import Any

from core.lib.kube.page_addresses import PageAddress, parse_address
from core.lib.language import tr
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.exercise_format.loading.loader import read_leniently
from core.teaching.history_scripts import jobs
from core.teaching.material.drill_defaults import fields, trial
from core.teaching.material.drill_defaults.addresses import Address
from core.teaching.material.drill_defaults.variables import variable_names, with_variables
from core.teaching.material.editor.edit import Edit, EditRefused
from core.teaching.material.editor.fields import list_in
from core.teaching.material.folders.drill import REPAIR, DrillFolder
from core.teaching.material.folders.folder import ExerciseFolder
from core.teaching.material.folders.on_disk import written
from core.teaching.parsing.problems import Problems

STATE = "drill"
ENTERED_MAX = 8


def drill_of(folder: ExerciseFolder) -> DrillFolder:
    """Return the same folder, with its type."""
    assert isinstance(folder, DrillFolder), "the registry selects the editor by the draft's kind"
    return folder


def change_drill(edit: Edit, change: Callable[[DrillFolder], DrillFolder], *, undo: str = "") -> None:
    """Apply a change to the newest files."""
    edit.change(lambda folder: change(drill_of(folder)), undo=undo)


def can_complete(folder: DrillFolder) -> bool:
    """Return whether the drill has what a trial needs: one fault, and a repair."""
    has_repair = any(each.body.strip() for each in folder.repairs[:1])
    return has_repair and not (folder.is_task or folder.has_several_causes)


def addresses_of(edit: Edit) -> list[Address]:
    """Return the addresses that the author can test."""
    return [Address(**each) for each in edit.state(STATE).get("addresses", ())]


def in_all_variants(edit: Edit, value: Any) -> Any:
    """Return what was recorded in the working cluster, with the drill's variables for their values."""
    folder = drill_of(edit.folder)
    return with_variables(value, variable_names(folder, _loaded(folder).card.variant.values))


def namespace_of(edit: Edit) -> str:
    """Return the default namespace of the goals in the working cluster."""
    return _loaded(drill_of(edit.folder)).card.namespace


def complete(edit: Edit, proposed: Sequence[dict[str, Any]] | None = None, page: PageAddress | None = None) -> None:
    """Give the drill its defaults, and also test `page`. Raises EditRefused or Refused."""
    if not can_complete(drill_of(edit.folder)):
        raise EditRefused(tr("Record a repair first."))
    state = edit.state(STATE)
    proposed = state.get("proposed", []) if proposed is None else list(proposed)
    urls = [*state.get("entered", ()), *([page.url] if page else [])]
    urls = list(dict.fromkeys(urls))[-ENTERED_MAX:]
    found = _observe(edit, [each for each in map(parse_address, urls) if each])
    if page and page.url not in found.entered:
        raise EditRefused(_unusable(page))
    new = in_all_variants(
        edit,
        {
            "defaults": fields.defaults_of(found, proposed),
            "addresses": list(map(asdict, found.addresses)),
            "suspects": found.suspects,
            "added": [asdict(found.entered[page.url])] if page else [],
        },
    )
    added = [Address(**each) for each in new.pop("added")]

    def store(folder: DrillFolder) -> DrillFolder:
        before = list_in(folder.part(REPAIR).fields, "wants")
        folder = fields.with_defaults(folder, new["defaults"], state.get("defaults", {}))
        for address in added:
            folder = with_address(folder, address, is_tested=True)
        after = list_in(folder.part(REPAIR).fields, "wants")
        for address in (Address(**each) for each in new["addresses"]):
            is_tested = any(map(address.is_tested_by, after))
            if is_tested != any(map(address.is_tested_by, before)):
                folder = fields.with_users(folder, address, is_tested)
        return folder

    change_drill(edit, store)
    first = state.get("first_version", edit.draft.version)
    edit.set_state(**{STATE: new | {"entered": urls, "proposed": proposed, "first_version": first}})


def with_address(folder: DrillFolder, address: Address, *, is_tested: bool) -> DrillFolder:
    """Add or remove the goal of an address, with its users."""
    wants = list_in(folder.part(REPAIR).fields, "wants")
    if any(map(address.is_tested_by, wants)) == is_tested:
        return folder
    others = [goal for goal in wants if not address.is_tested_by(goal)]
    folder = folder.with_field(REPAIR, "wants", [*others, address.goal()] if is_tested else others)
    return fields.with_users(folder, address, is_tested)


def _observe(edit: Edit, pages: list[PageAddress]) -> trial.Observations:
    """Without the editor's users, a trial finds those of the manifests."""
    folder = drill_of(edit.folder)
    folder = folder.with_setup(replace(folder.setup, users=""))
    drill = _loaded(folder)
    scripts = trial.Scripts(_loaded(folder.without_fault()).scripts.setup, drill.scripts.setup, drill.scripts.repairs)
    if not scripts.repairs:
        raise EditRefused(tr("Correct the problems that the editor shows first."))
    return jobs.call(edit.request, trial.observe, drill.lab.beginning, scripts, drill.card.seed, pages)


def _loaded(folder: DrillFolder) -> DrillLab:
    """Return the variant of the working cluster. Its steps may have errors. Raises EditRefused."""
    with written("drill", folder.files) as path:
        lab = read_leniently(path, Problems(), is_strict=False)
    if lab is None or lab.drill is None or len(lab.steps) < 2:
        raise EditRefused(tr("Correct the problems that the editor shows first."))
    return DrillLab(lab)


def _unusable(page: PageAddress) -> str:
    return tr(
        "{url} does not answer after your repair. Enter an address of a Service, an Ingress or a Gateway.", url=page.url
    )
