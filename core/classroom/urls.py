"""The routes of the classroom, the login page and read-only links."""

from django.contrib.auth.views import LogoutView
from django.urls import path

from core.classroom import (
    course_views,
    grade_views,
    gradebook_views,
    image_views,
    kit_views,
    load_views,
    review_views,
    roster_views,
    staff_views,
    student_views,
    views,
    written_views,
)
from core.classroom.access_views import Login, embedded, shared
from core.classroom.room import views as room_views
from core.classroom.room.ballot import ballot

urlpatterns = [
    path("login/", Login.as_view(), name="login"),
    path("logout/", LogoutView.as_view(next_page="home"), name="logout"),
    path("shared/<slug:door>/", shared, name="shared"),
    path("shared/<slug:door>/<path:rest>", shared, name="shared-page"),
    path("embed/<slug:door>/<slug:key>/<slug:lang>/", embedded, name="embed"),
    path("embed/<slug:door>/<slug:key>/<slug:lang>/<path:rest>", embedded, name="embed-page"),
    path("class/", course_views.classes, name="classes"),
    path("class/<slug:code>/", views.console, name="class"),
    path("class/<slug:code>/load", load_views.warning, name="class-load"),
    path("class/<slug:code>/projector/", views.projector, name="projector"),
    path("class/<slug:code>/room/", room_views.room_view, name="room-view"),
    path("class/<slug:code>/polls/new", room_views.new_poll, name="new-poll"),
    path("class/<slug:code>/polls/do", room_views.do_poll, name="do-poll"),
    path("class/<slug:code>/do/<slug:deed>", views.do, name="do-class"),
    path("class/<slug:code>/results.<slug:form>", views.results, name="results"),
    path("class/<slug:code>/settings/", course_views.class_settings, name="class-settings"),
    path("class/<slug:code>/images/", image_views.class_images, name="class-images"),
    path("class/<slug:code>/kit/", kit_views.class_kit, name="class-kit"),
    path("class/<slug:code>/assignments/", course_views.assignment_list, name="assignments"),
    path("class/<slug:code>/assignments/<int:number>/", course_views.assignment_page, name="assignment"),
    path("class/<slug:code>/gradebook/", gradebook_views.page, name="gradebook"),
    path("class/<slug:code>/gradebook.csv", gradebook_views.export, name="gradebook-csv"),
    path("class/<slug:code>/runs/<int:number>/", gradebook_views.run, name="student-run"),
    path("class/<slug:code>/written-answers/", written_views.page, name="written-answers"),
    path("class/<slug:code>/roster/", roster_views.import_roster, name="import-roster"),
    path("class/<slug:code>/access-words/", roster_views.access_words, name="access-words"),
    path("class/<slug:code>/students/", roster_views.students, name="students"),
    path("class/<slug:code>/students/<int:number>/", roster_views.student, name="student"),
    path("class/<slug:code>/students/<int:number>/grades/<int:assignment_id>/", grade_views.page, name="grade"),
    path("class/<slug:code>/students/add", roster_views.add_student, name="add-student"),
    path("class/<slug:code>/runs/<int:number>/review/", review_views.page, name="review-run"),
    path("class/<slug:code>/runs/<int:number>/changes", review_views.allow_changes, name="allow-changes"),
    path("class/<slug:code>/staff/", staff_views.class_staff, name="class-staff"),
    path("own-labs/<slug:pack>/staff/", staff_views.upload_staff, name="upload-staff"),
    path("join/", student_views.join, name="join"),
    path("join/<slug:code>", student_views.join, name="join-class"),
    path("me/", student_views.me, name="me"),
    path("me/labs/", student_views.my_assignments, name="my-labs"),
    path("me/assignments/<int:number>/open", student_views.open_assignment, name="open-assignment"),
    path("me/assignments/<int:number>/wait", student_views.wait, name="wait-for-cluster"),
    path("me/assignments/<int:number>/hand-in", student_views.hand_in, name="hand-in-assignment"),
    path("me/poll/<slug:code>/", ballot, name="ballot"),
    path("me/word", student_views.word, name="word"),
]
