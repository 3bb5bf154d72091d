"""The routes of exams. The views check who owns the exam."""

from dataclasses import replace

from core.teaching.exams import views
from core.web.common.access.staff import StaffRole
from core.web.common.policies import ENTER, MAKE, route

VIEW_EXAM = replace(ENTER, read_role=StaffRole.ASSISTANT)
TAKE_EXAM = replace(ENTER, student_only=True)

urlpatterns = [
    route("exams/<int:exam_id>/", views.exam_page, "exam", VIEW_EXAM, "drills/#take-an-exam"),
    route("exams/<int:exam_id>/timer", views.timer, "exam-timer", VIEW_EXAM),
    route("exams/<int:exam_id>/tasks/<int:number>", views.task, "exam-task", replace(ENTER, pause_redirect="exam")),
    route("exams/<int:exam_id>/tasks/<int:number>/flag", views.flag, "exam-flag", TAKE_EXAM),
    route("exams/<int:exam_id>/end", views.end, "end-exam", TAKE_EXAM),
    route("exams/<slug:kind>/", views.begin, "begin-exam", MAKE, "drills/#take-an-exam"),
]
