"""The editor of drills. The author records the fault and the repair, and `drill_completion.py` fills in the rest."""

from collections.abc import Callable
from dataclasses import replace
from functools import partial
from hashlib import sha256
from typing import Any, NamedTuple

from core.lib.kube.page_addresses import parse_address
from core.lib.language import marked, noted, tr
from core.teaching.drills.drill import DIFFICULTIES, DOMAINS
from core.teaching.history_scripts.jobs import Refused
from core.teaching.material import working_cluster
from core.teaching.material.drill_defaults.addresses import Address
from core.teaching.material.drill_defaults.fields import has_users, with_users, without_clue
from core.teaching.material.editor import goal_forms, goals
from core.teaching.material.editor.commands import commands_of, without_command
from core.teaching.material.editor.drill_completion import (
    STATE,
    addresses_of,
    can_complete,
    change_drill,
    complete,
    drill_of,
    in_all_variants,
    namespace_of,
    with_address,
)
from core.teaching.material.editor.drill_fields import CLUE, clues_of, drill_field, lines_of
from core.teaching.material.editor.edit import Edit, EditRefused, OutdatedPage
from core.teaching.material.editor.editor import Action, Editor
from core.teaching.material.editor.fields import TextField, list_in
from core.teaching.material.editor.outline import Entry
from core.teaching.material.editor.recording import Recording
from core.teaching.material.folders.drill import CAUSE, DEBRIEF, REPAIR, SETUP, TICKET, DrillFolder
from core.teaching.material.folders.folder import CARD_KEY, Part
from core.teaching.material.proposals import proposing, rows
from core.teaching.parsing.text import html

ANOTHER_REPAIR = "another-repair"
"""The purpose of a recording that adds a repair."""
TITLES = {
    SETUP: marked("Break the cluster"),
    TICKET: marked("Ticket"),
    REPAIR: marked("Repair"),
    CAUSE: marked("Diagnosis"),
    DEBRIEF: marked("Debrief"),
}


class AddressRow(NamedTuple):
    """The two checkboxes of an address."""

    address: Address
    is_tested: bool
    has_users: bool


class DrillEditor(Editor):
    """The parts are fixed. A drill with several causes has no recording, because one cluster shows only one cause."""

    template = "material/editor/drill/part.html"
    card_template = "material/editor/drill/card.html"

    def entries(self, edit: Edit) -> list[Entry]:
        """Name each part by its kind."""
        return [Entry(part.key, _title(edit, part), number) for number, part in enumerate(edit.folder.parts, 1)]

    def shows_proof(self, edit: Edit, key: str) -> bool:
        """Until a new drill has its defaults, the proof would only list what the editor is going to fill in."""
        is_new = any(part.kind == CAUSE and not part.fields.get("cause") for part in edit.folder.parts)
        is_waiting = is_new and not drill_of(edit.folder).repairs
        is_earlier = edit.draft.proof.get("version", 0) < edit.state(STATE).get("first_version", 0)
        return key == SETUP or not (is_waiting or is_earlier)

    def view(self, edit: Edit) -> dict[str, Any]:
        """Open on the application, and then leave the view to the author."""
        return {"level": "application"} if edit.key in (CARD_KEY, SETUP) else {}

    def field(self, name: str) -> TextField | None:
        """A drill's steps have no title."""
        return None if name == "title" else drill_field(name) or super().field(name)

    def actions(self) -> dict[str, Action]:
        """Add the actions for the card, the addresses, the diagnosis and the debrief."""
        shared = super().actions()
        with_goals = {name: partial(_without_clues, shared[name]) for name in ("toggle-goal", "add-goal")}
        return shared | {
            **with_goals,
            "choose-domain": partial(_choose_on_card, "domain", DOMAINS),
            "choose-difficulty": partial(_choose_on_card, "difficulty", DIFFICULTIES),
            "choose-object": _choose_object,
            "toggle-address": _toggle_address,
            "toggle-users": _toggle_users,
            "add-address": _add_address,
            "delete-clue": _delete_clue,
            "complete": complete,
        }

    def context(self, edit: Edit) -> dict[str, Any]:
        """Return the form of the open part."""
        if edit.key == CARD_KEY:
            domains = {key: label.translated() for key, label in DOMAINS.items()}
            return {"domains": domains, "difficulties": {key: each.translated() for key, each in DIFFICULTIES.items()}}
        part = edit.part
        context = {"part": part, "preview": html(part.text), "can_complete": can_complete(drill_of(edit.folder))}
        return context | CONTEXTS[part.kind](edit) if part.kind in CONTEXTS else context

    def position(self, edit: Edit) -> str:
        """The fault starts from the healthy cluster, and the repair from the broken one."""
        return _position(drill_of(edit.folder), edit.key)

    def open_cluster(self, edit: Edit) -> None:
        """Open the healthy or the broken cluster."""
        position = working_cluster.HEALTHY if edit.key in (SETUP, CARD_KEY) else working_cluster.BROKEN
        self.open_cluster_at(edit, position)

    def record(self, edit: Edit) -> None:
        """Record the fault or a repair."""
        if edit.key not in (SETUP, REPAIR) or drill_of(edit.folder).has_several_causes:
            raise OutdatedPage
        super().record(edit)

    def keep_recording(self, edit: Edit, recorded: Recording) -> None:
        """Store the fault or a repair. If the defaults cannot be found, the recording is still kept."""
        script = in_all_variants(edit, recorded.script)
        is_another = recorded.purpose == ANOTHER_REPAIR
        proposed = _propose(edit, recorded) if edit.key == REPAIR and not is_another else None
        if is_another:
            change_drill(edit, lambda folder: folder.with_repair(len(folder.repairs), script))
        else:
            undo = noted("You replaced the recording.") if edit.part.script.strip() else ""
            change_drill(edit, lambda folder: folder.with_script(edit.key, script), undo=undo)
        if not can_complete(drill_of(edit.folder)):
            return
        try:
            complete(edit, proposed)
        except (EditRefused, Refused) as error:
            edit.notice = tr("The editor cannot fill in the other parts. {reason}", reason=error)

    def delete_command(self, edit: Edit) -> None:
        """A command can belong to any repair. A repair ends with its last command."""
        if edit.key != REPAIR:
            super().delete_command(edit)
            return

        def delete(folder: DrillFolder) -> DrillFolder:
            bodies = [each.body for each in folder.repairs]
            owners = (index for index, body in enumerate(bodies) if _has_command(body, edit.value))
            index = next(owners, 0)
            return folder.with_repair(index, without_command("".join(bodies[index : index + 1]), edit.value))

        change_drill(edit, delete, undo=noted("You deleted a command."))


def _title(edit: Edit, part: Part) -> str:
    is_set_up = part.kind == SETUP and drill_of(edit.folder).is_task
    title = tr("Set-up") if is_set_up else tr(TITLES.get(part.kind, ""))
    return f"{title} ({part.fields['name']})" if "name" in part.fields else title


def _position(folder: DrillFolder, key: str) -> str:
    scripts = {SETUP: "", REPAIR: folder.setup.fault}
    return sha256(f"{folder.setup.start}{scripts[key]}".encode()).hexdigest() if key in scripts else ""


def _has_command(script: str, command_id: str) -> bool:
    return any(each.id == command_id for each in commands_of(script))


def _propose(edit: Edit, recorded: Recording) -> list[dict[str, Any]]:
    """Offer the goals that describe the repair, and return those that a lab would check."""
    namespace = namespace_of(edit)
    proposed = proposing.propose(
        edit.request, recorded.cluster, recorded.mark, recorded.script, namespace=namespace, is_repair=True
    )
    checked, optional = in_all_variants(edit, [proposed.goals, proposed.optional])
    edit.set_state(offered={REPAIR: list(map(without_clue, [*checked, *optional]))})
    return list(checked)


def _repair_context(edit: Edit) -> dict[str, Any]:
    folder, wants, addresses = drill_of(edit.folder), goals.wants_of(edit.folder, edit.key), addresses_of(edit)
    others = [goal for goal in wants if not any(each.is_tested_by(goal) for each in addresses)]
    found = rows.rows_of(others, edit.state("offered").get(REPAIR, []), "")
    return {
        "repairs": [(each.cause, commands_of(each.body)) for each in folder.repairs],
        "addresses": [
            AddressRow(each, any(map(each.is_tested_by, wants)), has_users(folder, each)) for each in addresses
        ],
        # A ticket states no values: the student finds them.
        "rows": [replace(row, unstated=[], warns_of_placement=False) for row in found],
        "has_other_goals": bool(others),
        "goal_forms": goal_forms.empty_forms(),
        "allow": lines_of(edit.part, "allow"),
        "changes": lines_of(edit.part, "changes"),
    }


def _cause_context(edit: Edit) -> dict[str, Any]:
    faulty, suspects = lines_of(edit.part, "object"), edit.state(STATE).get("suspects", [])
    return {
        "faulty": faulty,
        "suspects": suspects if not faulty or faulty in suspects else [],
        "others": lines_of(edit.part, "others"),
    }


CONTEXTS: dict[str, Callable[[Edit], dict[str, Any]]] = {
    SETUP: lambda edit: {"commands": commands_of(edit.part.script)},
    TICKET: lambda edit: {"hints": list_in(edit.part.fields, "hints")},
    REPAIR: _repair_context,
    CAUSE: _cause_context,
    DEBRIEF: lambda edit: {"clues": [*clues_of(edit.part), CLUE]},
}


def _without_clues(action: Action, edit: Edit) -> None:
    """A task may name its objects."""
    action(edit)
    if not drill_of(edit.folder).is_task:
        goals.change_wants(
            edit, lambda wants: [without_clue(each) if isinstance(each, dict) else each for each in wants]
        )


def _choose_on_card(name: str, choices: dict[str, Any], edit: Edit) -> None:
    if edit.value not in choices:
        raise OutdatedPage
    edit.change(lambda folder: folder.with_card_field(name, edit.value))


def _choose_object(edit: Edit) -> None:
    if edit.part.kind != CAUSE or edit.value not in edit.state(STATE).get("suspects", ()):
        raise OutdatedPage
    edit.change(lambda folder: folder.with_field(edit.key, "object", edit.value))


def _address(edit: Edit) -> tuple[Address, bool]:
    """Return the address of the action's checkbox, and whether that is checked."""
    for address in addresses_of(edit):
        if address.url == edit.value:
            return address, edit.request.POST.get("checked") == "true"
    raise OutdatedPage


def _toggle_address(edit: Edit) -> None:
    address, is_checked = _address(edit)
    change_drill(edit, lambda folder: with_address(folder, address, is_tested=is_checked))


def _toggle_users(edit: Edit) -> None:
    address, is_checked = _address(edit)
    change_drill(edit, lambda folder: with_users(folder, address, is_checked))


def _add_address(edit: Edit) -> None:
    page = parse_address(edit.request.POST.get("address", ""))
    if page is None:
        raise EditRefused(tr("Enter an address such as {example}.", example="quiz.example.com/api/"))
    complete(edit, page=page)


def _delete_clue(edit: Edit) -> None:
    def delete(folder: DrillFolder) -> DrillFolder:
        clues = [each for each in clues_of(folder.part(edit.key)) if str(each.get("run", "")) != edit.value]
        return folder.with_field(edit.key, "path", clues)

    if edit.part.kind != DEBRIEF:
        raise OutdatedPage
    change_drill(edit, delete, undo=noted("You deleted a command."))
