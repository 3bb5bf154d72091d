"""The part of the manual that explains each page of the product. The page links to it as *Help for this page*."""

from collections.abc import Mapping

TOPICS: Mapping[str, str] = {
    "home": "first-failure/",
    "stage": "dashboard/",
    "text": "dashboard/#find-out-what-happened",
    "compare": "time-travel/#fork-a-cluster",
    "history": "history/",
    "record": "recordings/",
    "fault-page": "faults/#impact-reports",
    "labs": "labs/#the-path-and-progress",
    "lab": "dashboard/",
    "own-labs": "first-lab/",
    "drills": "drills/",
    "begin-drill": "drills/",
    "save-drill": "drills/#save-a-cluster-as-a-drill",
    "begin-exam": "drills/#exams",
    "exam": "drills/#exams",
    "game-day-runs": "game-days/",
    "demos": "first-demo/",
    "showing": "first-demo/",
    "login": "deployment/#logins-and-permissions",
    "join": "classroom/#recovery-words",
    "join-class": "classroom/#recovery-words",
    "me": "classroom/#student-data",
    "my-labs": "classroom/#handing-in",
    "classes": "first-class/",
    "class": "classroom/#teach-a-lecture",
    "new-poll": "classroom/#ask-your-own-question",
    "students": "classroom/#the-roster",
    "import-roster": "files/#rosters",
    "assignments": "classroom/#run-a-course",
    "assignment": "classroom/#dates-and-extensions",
    "gradebook": "classroom/#the-gradebook",
    "written-answers": "labs/#written-answers",
}
"""Addresses below /manual/, by the name of the page's route."""
