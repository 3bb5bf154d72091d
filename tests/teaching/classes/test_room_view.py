"""What the room view shows and withholds, and an instructor's own polls from the question to the export."""

from dataclasses import replace

import pytest
from django.test import Client
from django.utils.html import escape

from core.models import Assignment, AssignmentWork, Enrollment, OwnPoll, Vote
from core.teaching.classes.class_settings import courses
from core.teaching.classes.console.answers import Reveal
from core.teaching.classes.enrollment import roster
from core.teaching.classes.room import views
from core.teaching.classes.room.lab_polls import lab_chart
from core.teaching.exercise_format.answer_types import Click, Number
from core.teaching.exercise_format.loading.registry import drill_catalog, lab_named
from core.teaching.runs.activities import activities

pytestmark = pytest.mark.django_db(transaction=True)

HTMX = {"HX-Request": "true"}
QUESTION = {"question": "Who <b>binds</b> a Pod?", "A": "kubelet", "C": "scheduler", "correct": "C", "open": "yes"}


def projected(code: str) -> str:
    """Return the page followed by its fragment, so that a test of what is absent covers both."""
    page, fragment = (Client().get(f"/class/{code}/room/", headers=headers).text for headers in ({}, HTMX))
    assert fragment.strip() in page
    return page + fragment


def joined(code: str, name: str) -> tuple[Client, str]:
    browser = Client()
    return browser, browser.post("/join/", {"code": code, "name": name}).headers["Location"]


def test_a_lab_shows_no_name_answer_or_misconception_before_its_time(client):
    lab = lab_named("why-three")
    code, step = roster.open_class(lab).code, lab.steps[1]
    student, page = joined(code, "Lovelace")
    student.post(f"{page}do/on")
    student.post(f"{page}do/answer", {"answer": "lost"})
    private = ["Lovelace", Enrollment.objects.get().word, "✓", *(each.belief for each in lab.misconceptions)]
    private += [each.title for each in lab.steps]

    def act(path: str, **data: object) -> str:
        client.post(f"/class/{code}/{path}", data)
        shown = projected(code)
        assert code in shown
        assert [text for text in private if escape(text) in shown] == []
        return shown

    assert "1 student has joined" in act("do/thaw")
    question = act("polls/do", step=step.id)
    assert (step.question.ask in question, "1 response" in question, "<rect" in question) == (True, True, False)
    assert '<rect width="100%"' in act("do/tell", step=step.id, shown="guesses")
    assert "No cluster has shown the answer yet" in act("do/tell", step=step.id, shown="truth")
    mirrored = act("do/mirror", student=AssignmentWork.objects.get().pk)
    assert "A student’s cluster" in mirrored
    assert "lovelace" not in client.get(mirrored.partition("<iframe")[2].split('src="')[1].split('"')[0]).text.lower()
    student.post("/me/word", {"answer": "named"})
    assert "Lovelace" in projected(code)
    student.post("/me/word", {"answer": "not"})
    assert "<iframe" not in act("do/thaw")

    belief = lab.misconceptions[1]
    act("do/tell", step=belief.step, shown="guesses")
    client.post(f"/class/{code}/do/tell", {"step": belief.step, "shown": "truth"})
    shown = " ".join(projected(code).split())
    assert shown.count(belief.belief) == shown.count(f"✗ False:</strong> {belief.belief}") == 2
    assert student.get(f"/class/{code}/room/").status_code == 403


@pytest.mark.parametrize("kind", activities())
def test_a_drill_shows_only_how_many_students_work_on_it(client, kind):
    classroom = roster.open_class(lab_named("why-three"))
    joined(classroom.code, "Lovelace")
    drill = next(iter(drill_catalog().labs.values()))
    AssignmentWork.objects.update(shown=AssignmentWork.Shown.NAMED)
    client.post(f"/class/{classroom.code}/do/mirror", {"student": AssignmentWork.objects.get().pk})
    for step in drill.steps:
        Assignment.objects.update(kind=kind, lab=drill.name, projected_step=step.id, told={step.id: "truth"})
        shown = projected(classroom.code)
        assert "Working" in shown
        assert [text for text in (drill.name, drill.title, "Lovelace", "<iframe", "room-poll") if text in shown] == []


@pytest.mark.parametrize(
    ("answer", "given", "truth", "bars", "note"),
    [
        (Number("s", 1), [5, 5, 9], 5.5, [("5 s", 2, True), ("9 s", 1, False)], "Observed in the clusters: 5.5 s"),
        (Click("pod/"), ["web", "web", "ada"], "web", [("web", 2, True), ("Other answers", 1, False)], ""),
    ],
    ids=["a number within the tolerance is correct", "the text of one student is not shown"],
)
def test_answers_that_are_not_choices(answer, given, truth, bars, note):
    lab = lab_named("why-three")
    step = lab.steps[1]
    question = replace(step.question, answer=answer)
    records = [{}, *({"given": value, "truth": {"value": truth}} for value in given)]
    hidden, responses, revealed = (lab_chart(lab, step, question, records, shown) for shown in Reveal)
    assert (hidden.answered, hidden.bars) == (3, ())
    assert (any(bar.is_correct for bar in responses.bars), responses.note) == (False, "")
    assert ([(bar.label, bar.count, bar.is_correct) for bar in revealed.bars], revealed.note) == (bars, note)


def test_an_own_poll_takes_one_vote_each_until_its_answer_is_shown(client):
    code = courses.create().code
    (ada, _), (bob, _), (stranger, _) = joined(code, "Ada"), joined(code, "Bob"), joined(courses.create().code, "Eve")
    client.post(f"/class/{code}/polls/new", QUESTION)
    poll = OwnPoll.objects.get()

    def vote(browser: Client, choice: object, number: int = poll.pk) -> str:
        return browser.post(f"/me/poll/{code}/", {"poll": number, "choice": choice}, headers=HTMX).text

    def phase(name: str) -> str:
        client.post(f"/class/{code}/polls/do", {"poll": poll.pk, "phase": name})
        return projected(code)

    assert "Your vote is saved" in vote(ada, 0)
    assert "✓" not in vote(bob, 0)
    assert vote(stranger, 1) == ""
    for refused in (vote(ada, 2), vote(ada, "-1"), vote(ada, ""), vote(ada, 1, poll.pk + 1)):
        assert "not counted" in refused
    shown = projected(code)
    assert (escape(poll.question) in shown, "2 responses" in shown, "<rect" in shown) == (True, True, False)
    assert "✓" not in phase("responses")
    vote(ada, 1)
    assert "✓" in phase("answer")
    assert "not counted" in vote(bob, 1)
    assert "room-poll" not in phase("closed")
    assert "not counted" in vote(bob, 1)
    assert sorted(Vote.objects.values_list("enrollment__name", "choice")) == [("Ada", 1), ("Bob", 0)]
    assert ada.get("/me/?as=json").json()["votes"] == [{"question": poll.question, "vote": "scheduler"}]

    phase("open")
    client.post(f"/class/{code}/polls/new", QUESTION)
    assert list(OwnPoll.objects.values_list("phase", flat=True)) == ["closed", "open"]
    roster.open_class(lab_named("why-three"), course=poll.course)
    ada.post("/me/", {"deed": "forget"})
    assert client.get(f"/class/{code}/results.json").json()["questions"][0]["choices"] == [
        {"text": "kubelet", "votes": 1, "is_correct": False},
        {"text": "scheduler", "votes": 0, "is_correct": True},
    ]
    phase("delete")
    assert (OwnPoll.objects.count(), Vote.objects.count()) == (1, 0)
    client.post(f"/class/{code}/do/close")
    assert "The class has ended" in projected(code)


def test_a_bad_question_is_refused_with_the_reason(client, monkeypatch):
    code = courses.create().code
    monkeypatch.setattr(views, "POLLS_MAX", 0)
    for change, reason in (
        ({"A": "\u200b"}, "at least two choices"),
        ({"A": "scheduler"}, "the same text"),
        ({"correct": "B"}, "marked as correct is empty"),
        ({"question": "x" * 201}, "at most 200 characters"),
        ({"A": "\0"}, "Null characters"),
        ({}, "at most 0 questions"),
    ):
        response = client.post(f"/class/{code}/polls/new", QUESTION | change)
        assert (response.status_code, reason in response.text, 'value="scheduler"' in response.text) == (
            400,
            True,
            True,
        )
    assert not OwnPoll.objects.exists()


def test_the_console_warns_of_a_join_address_that_only_this_computer_reaches(client, settings):
    settings.ALLOWED_HOSTS = ["*"]
    code = roster.open_class(lab_named("why-three")).code
    for host, is_local in (("127.0.0.1:8000", True), ("localhost", True), ("[::1]", True), ("class.example", False)):
        assert ("cannot join" in client.get(f"/class/{code}/", headers={"Host": host}).text) == is_local, host
