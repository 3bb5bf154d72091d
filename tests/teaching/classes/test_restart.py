"""The power goes in the midst of a class, and everybody goes on where they were."""

from bench.restarting import kill_all
from bench.student import Student
from bench.visitor import Browser
from tests.support.machine import Machine


def test_class_goes_on_after_every_process_was_killed() -> None:
    with Machine("--no-demo") as machine:
        url = f"http://127.0.0.1:{machine.port}"
        teacher = Browser(url)
        teacher.look("/class/")
        console = teacher.press("/class/", lab="why-three")
        student = Student(url, console.split("/")[2], "Ada")
        headers = {"X-CSRFToken": student.browser.cookies["csrftoken"]}
        for deed, answer in (("on", ""), ("answer", "waits")):
            student.browser.post(f"{url}{student.lab_path}do/{deed}", {"answer": answer}, headers=headers, timeout=60)
        teacher.press(f"{console}do/freeze")
        kill_all(machine)
        machine.start()
        assert "checked" in student.browser.look(f"{student.lab_path}step").text
        assert "Your instructor has paused all clusters" in student.browser.look("/me/word").text
        page = teacher.look(console).text
        assert "Ada" in page
        assert "paused all clusters" in page
