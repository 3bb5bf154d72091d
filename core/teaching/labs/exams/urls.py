"""The routes of exams."""

from django.urls import path

from core.teaching.labs.exams import views

urlpatterns = [
    path("exams/<int:exam_id>/", views.exam_page, name="exam"),
    path("exams/<int:exam_id>/timer", views.timer, name="exam-timer"),
    path("exams/<int:exam_id>/tasks/<int:number>", views.task, name="exam-task"),
    path("exams/<int:exam_id>/tasks/<int:number>/flag", views.flag, name="exam-flag"),
    path("exams/<int:exam_id>/end", views.end, name="end-exam"),
    path("exams/<slug:kind>/", views.begin, name="begin-exam"),
]
