"""Editing the files of a drill."""

import pytest

from core.teaching.drills.drill_lab import DrillLab
from core.teaching.drills.reading import DrillFormat
from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.history_scripts.capture import Capture
from core.teaching.material.folders.folder import CannotEdit
from core.teaching.material.folders.on_disk import written
from core.teaching.material.folders.opening import new_files, open_folder

BUILT_IN = sorted(path.parent for path in DrillFormat.catalog.glob("*/lab.yaml"))
SCALE = "> kubectl scale deployment web --replicas={}\n"


def opened(path):
    files = {str(each.relative_to(path)): each.read_bytes() for each in path.rglob("*") if each.is_file()}
    return open_folder("drill", files)


def built_in(name):
    return opened(next(path for path in BUILT_IN if path.name.endswith(name)))


def loaded(folder, seed=1):
    with written("copy", folder.files) as path:
        return DrillLab(read_lab(path, seed=seed))


def commands(script):
    return [each.command for each in script.commands]


def new_drill():
    start = Capture(1, 2, "classroom", setup=["kubectl cordon worker-1"])
    return open_folder("drill", new_files("drill", "web", "Web is down", start))


def test_saving_every_value_of_every_built_in_drill_changes_no_byte():
    for path in BUILT_IN:
        folder = saved = opened(path)
        for name, value in folder.card.items():
            saved = saved.with_card_field(name, value)
        for part in folder.parts:
            saved = saved.with_script(part.key, f"{part.script}\n")
            for name, value in part.fields.items():
                saved = saved.with_field(part.key, name, value).with_text(part.key, part.text)
        for index, repair in enumerate(folder.repairs):
            saved = saved.with_repair(index, repair.body)
        assert all(part.fields for part in folder.parts[1:]), path.name
        assert saved.with_setup(folder.setup).files == folder.files, path.name


def test_an_edited_copy_keeps_its_variables_repairs_and_shortcuts():
    folder = built_in("service-unreachable")
    hints = [*folder.part("ticket").fields["hints"], "{{app}} is the one."]
    edited = folder.with_field("ticket", "hints", hints).with_script("repair", "> echo {{app}}")
    before, after = loaded(folder), loaded(edited)
    app = after.card.variant.values["app"]
    assert after.ticket.hints == (*before.ticket.hints, f"{app} is the one.")
    assert list(map(commands, after.scripts.repairs)) == [[f"echo {app}"], commands(before.scripts.repairs[1])]
    assert list(map(commands, after.scripts.shortcuts)) == list(map(commands, before.scripts.shortcuts))
    assert edited.files["lab.yaml"] == folder.files["lab.yaml"]


def test_each_of_several_causes_has_its_own_parts():
    folder = built_in("pod-stays-pending")
    name = loaded(folder).scripts.cause
    edited = folder.with_script(f"cause {name}", "> echo fault").with_text(f"debrief {name}", "Why.")
    assert (commands(loaded(edited).scripts.setup)[0], loaded(edited).debrief.text) == ("echo fault", "Why.")
    assert edited.key_at("scripts.txt", loaded(edited).scripts.setup.commands[0].line) == f"cause {name}"


def test_a_new_fault_replaces_the_last_one_and_keeps_the_start():
    folder = new_drill().with_script("setup", SCALE.format(1)).with_script("setup", SCALE.format(0))
    assert [part.key for part in folder.parts] == ["setup", "ticket", "repair", "cause", "debrief"]
    assert commands(loaded(folder).scripts.setup) == ["kubectl cordon worker-1", SCALE.format(0)[2:-1]]
    assert commands(loaded(folder.without_fault()).scripts.setup) == ["kubectl cordon worker-1"]


def test_the_card_follows_the_number_of_repairs():
    both = new_drill().with_repair(0, SCALE.format(2)).with_repair(1, SCALE.format(3))
    assert (len(loaded(both).scripts.repairs), loaded(both).card.has_single_repair) == (2, False)
    second = loaded(both.with_repair(0, ""))
    assert (commands(second.scripts.repairs[0]), second.card.has_single_repair) == ([SCALE.format(3)[2:-1]], True)


def test_the_description_follows_the_ticket_until_the_author_changes_it():
    folder = new_drill().with_text("ticket", "It is").with_text("ticket", "It is **down** in {{namespace}}.")
    assert folder.card["about"] == "It is down in …."
    assert folder.with_card_field("about", "Mine").with_text("ticket", "Other").card["about"] == "Mine"


def test_a_script_cannot_start_another_section():
    with pytest.raises(CannotEdit, match="cannot start with =="):
        new_drill().with_script("repair", "> true\n== setup\n> false")
