"""In the demo `by-hand`, the presenter can send whatever the room calls out, and the script then goes on."""

import pytest

from core.analysis.by_hand import work_of
from core.lib.kube.manual_roles import ManualRole
from core.teaching.labs.demos.script_registry import script_named
from tests.support.teaching.labs.demo_claims import drawn_in, scene_problems
from tests.support.teaching.labs.playing import settle, shown

pytestmark = [pytest.mark.long, pytest.mark.django_db(transaction=True)]

ROLES_ASKED = (ManualRole.REPLICA_SET, ManualRole.SCHEDULER, ManualRole.NODE_LIFECYCLE)


def test_each_choice_at_a_question_can_be_sent_and_undone():
    play, driver = shown(script_named("by-hand"))
    roles, sent = iter(ROLES_ASKED), []
    with driver:
        settle(play, driver)
        while play.row.act < len(play.script.acts) - 1:
            choices = work_of(driver.look(), next(roles)).items[0].choices if play.act.is_prediction else ()
            for choice in choices:
                play.return_to_script()
                driver.do_by_hand(choice.action)
                play.follow()
                assert (play.is_off_script, driver.speed > 0) == (True, True)
                driver.run(10)
                sent.append(choice.action.verb)
            play.go_on(play.row.act)
            settle(play, driver)
            assert not list(scene_problems(play, driver, drawn_in("by-hand")))
    assert sent == ["create-pod", "bind", "bind", "bind", "mark-node-unknown"]
