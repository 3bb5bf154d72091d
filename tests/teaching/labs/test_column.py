"""The lesson shows the controls and the feedback that a step needs, and nothing else."""

from contextlib import closing

import pytest
from django.template.loader import render_to_string

from core.teaching.authoring.solutions.player import Player, create_cluster
from core.teaching.exercise_format.loading.loader import read_lab, read_steps
from core.teaching.exercise_format.loading.registry import CATALOGUE
from core.teaching.expressions.recent_traffic import recent_traffic
from core.teaching.labs.views import column_context
from core.teaching.parsing.problems import BadLab
from core.teaching.scripts.scenario import Exchange
from core.web.dashboard.inspect.waterfall import example_links
from core.web.dashboard.outlook import report_of
from tests.support.analysis.why.asked import asked
from tests.support.teaching.labs.solved_lab import write_lab
from tests.support.teaching.labs.words import PlayedWorld
from tests.support.traffic import clusters

pytestmark = pytest.mark.django_db(transaction=True)


def playing(folder):
    lab = read_lab(CATALOGUE / folder)
    return closing(Player(lab, create_cluster(lab, "test")))


def column(player, *commands):
    for command in commands:
        player.execute(Exchange(1, command, [], []))
    return render_to_string("labs/step.html", column_context(player.session) | {"csrf_token": "token"})


def view_of(player):
    return clusters.view_of(PlayedWorld(player.cluster))


def test_lab_that_names_no_controls_starts_with_none(tmp_path):
    with playing(write_lab(tmp_path)) as player:
        hidden = "clock health find levels timeline panes terminal power scale by-hand"
        assert f'data-hidden-controls="{hidden}"' in column(player)


def test_a_named_control_appears_for_its_step_and_a_listed_one_stays(tmp_path):
    folder = write_lab(tmp_path)
    (folder / "lesson.md").write_text(
        "---\nkind: explain\ntitle: One\ncontrols: [find]\n---\nSet the speed to 10×.\n\n"
        "---\nkind: explain\ntitle: Two\n---\nLook at the timeline.\n"
    )
    with playing(folder) as player:
        assert 'data-hidden-controls="health levels timeline panes terminal power scale by-hand"' in column(player)
        assert "data-opens-timeline" not in column(player)
        assert 'data-hidden-controls="clock health levels panes terminal power scale by-hand"' in column(player, "next")
        assert "data-opens-timeline" in column(player)


def test_unknown_control_is_rejected():
    with pytest.raises(BadLab, match=r"lesson.md:4: 'controls' can list clock, .* but not 'clocks'"):
        read_steps("---\nkind: explain\ntitle: One\ncontrols: [clocks]\n---\nText.")


def test_first_lab_says_each_thing_once_and_when_it_matters():
    with playing("basics-pods") as player:
        assert " download>" not in column(player, "kubectl run web --image=nginx:1.27", "run 10s")
        page = column(player, "open predict-delete", "answer back", "next", "kubectl delete pod web")
        assert page.count("It does not bring back a deleted Pod") == 1
        page = column(player, "kubectl run db --image=postgres:17", "run 10s", "open manifest")
        assert page.count('class="goal-reason"') == 0
        page = column(player, "kubectl delete pod db", "kubectl run db --image=postgres:17")
        assert page.count('class="goal-reason"') == 1
        assert " download>" in column(player, "open summary")


@pytest.mark.parametrize("is_late", [False, True])
def test_explanation_follows_the_wrong_prediction_and_no_other_question(is_late):
    with playing("basics-pods") as player:
        column(player, "kubectl run web --image=nginx:1.27", "run 10s", "open predict-exit", "answer stopped", "next")
        if is_late:
            column(player, "open predict-delete")
        page = column(player, "kubectl exec web -- nginx -s stop", "run 15s")
        assert (
            page.index("stays stopped</span>") < page.index("starts again in the same") < page.index("That is Docker")
        )
        before, _, after = column(player, "open predict-delete").partition('id="asked"')
        assert "That is Docker" not in after
        assert ("That is Docker" in before) == is_late


def test_result_leaves_the_footer_with_its_step_also_in_an_idle_cluster():
    with playing("basics-pods") as player:
        column(player, "kubectl run web --image=nginx:1.27", "run 10s", "open predict-exit", "answer stopped", "next")
        page = column(player, "kubectl exec web -- nginx -s stop", "run 15s")
        assert "That is Docker" in page.partition("</article>")[0]
        steps = player.session.lab.steps[player.session.run.step + 1 :]
        later = next(step for step in steps if not hasattr(step, "question"))
        assert "That is Docker" not in column(player, f"open {later.id}")
        player.session.go_to([step.id for step in player.session.lab.steps].index("predict-exit"))
        assert "That is Docker" in column(player)


@pytest.mark.soak
def test_timeout_that_is_too_short_is_measured_named_and_reset():
    with playing("operations-cascading-failures") as player:
        column(player, "open slow", "kubectl set env deployment/payments BANK_DELAY=2s", "run 90s")
        examples = [each.name for each in example_links(view_of(player), "default/storefront")]
        page = column(player, "open contain", "run 20s")
        column(player, "kubectl set env deployment/orders TIMEOUT=1ms", "run 50s")
        why, _ = asked(view_of(player), "service/default/storefront")
        later = column(player, "open flood", "run 30s")
        traffic = recent_traffic(player.session.cluster_view, 0)
    assert "storefront: 0% of 40 requests/s succeed" in page
    assert "The caller's timeout ended a request to payments after 1.0 ms" in why
    assert "catalog: 100% of" in later
    assert traffic["default/storefront"]["failed"] == 0
    assert "Typical request" not in examples


def test_puzzle_hides_its_cause_until_the_student_moves_on():
    with playing("operations-resources") as player:
        column(player, "open autoscale", "kubectl autoscale deployment catalog --cpu-percent=50 --max=4")
        column(player, "open challenge", "run 60s")
        assert {"headline", "pane", "marked"}.isdisjoint(report_of(view_of(player), may_work=True))
        column(player, "open summary")
        assert report_of(view_of(player), may_work=True)["marked"]["service/default/catalog"] == "bad"


def test_the_status_line_does_not_answer_the_question_about_the_probe():
    with playing("basics-probes") as player:
        assert "data-hides-cause" in column(player, "open event")
