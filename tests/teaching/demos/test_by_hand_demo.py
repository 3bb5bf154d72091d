"""In the demo `by-hand`, the presenter can send any choice, and the script then goes on."""

import pytest

from core.analysis.by_hand import work_of
from core.lib.kube.manual_roles import ManualRole
from core.teaching.demos.script_registry import script_named
from tests.support.teaching.labs.demo_claims import drawn_in, scene_problems
from tests.support.teaching.labs.playing import settle, shown

pytestmark = pytest.mark.django_db(transaction=True)

ROLES_ASKED = (ManualRole.REPLICA_SET, ManualRole.SCHEDULER, ManualRole.NODE_LIFECYCLE)


@pytest.mark.soak
def test_each_choice_at_a_question_can_be_sent_and_undone():
    play, driver = shown(script_named("by-hand"))
    roles, sent = iter(ROLES_ASKED), []
    with driver:
        settle(play, driver)
        while play.row.act < len(play.script.acts) - 1:
            items = work_of(driver.look(), next(roles)).items if play.act.is_prediction else ()
            for choice in (choice for item in items for choice in item.choices):
                play.return_to_script()
                driver.do_by_hand(choice.action)
                play.follow()
                assert (play.is_off_script, driver.speed > 0) == (True, True)
                driver.run(10)
                sent.append(choice.action.verb)
            play.go_on(play.row.act)
            settle(play, driver)
            assert all(is_action for line, _, is_action in play.commands if "by-hand" in line)
            assert not list(scene_problems(play, driver, drawn_in("by-hand")))
    assert sent == ["create-pod", "bind", "bind", "bind", "mark-node-unknown"]
