"""The routes of the classroom, the login page and read-only links."""

from dataclasses import replace

from django.contrib.auth.views import LogoutView
from django.urls import include, path

from core.teaching.classes.access_views import Login, embedded, shared
from core.teaching.classes.assigned_exams import exam_views
from core.teaching.classes.assigning import week_views
from core.teaching.classes.class_settings import course_views, image_views, kit_views, staff_views
from core.teaching.classes.console import help_views, load_views, views
from core.teaching.classes.enrollment import new_name_views, roster_views
from core.teaching.classes.faults import views as fault_views
from core.teaching.classes.grading import grade_views, gradebook_views, written_views
from core.teaching.classes.live_drills.challenge import urls as live_challenge_urls
from core.teaching.classes.live_drills.console import urls as live_console_urls
from core.teaching.classes.live_drills.debrief import urls as debrief_urls
from core.teaching.classes.live_drills.faults import urls as fault_urls
from core.teaching.classes.live_drills.students import urls as live_student_urls
from core.teaching.classes.room import views as room_views
from core.teaching.classes.room.ballot import ballot
from core.teaching.classes.student_work import student_views
from core.teaching.classes.submissions import review_views
from core.teaching.classes.submissions import views as submission_views
from core.teaching.classes.watching import urls as watching_urls
from core.terminal.kits.folders import ZIP_MAX
from core.web.common.access.staff import StaffRole
from core.web.common.body_limits import DEFAULT, FORM_OVERHEAD, MIB, ZIP_TOO_LARGE, BodyLimit
from core.web.common.policies import ALWAYS_OPEN, ASSISTANTS_READ, ENTER, POLLED, TEACH, route

CLASS = "class/<slug:code>"
ASSIGNMENT, STUDENT = f"{CLASS}/assignments/<int:number>", f"{CLASS}/students/<int:number>"
RUN, SUBMISSION = f"{CLASS}/runs/<int:number>", f"{CLASS}/submissions/<int:number>"
SUBMISSIONS_HELP = "reference/classes/#frozen-submissions"
WEEKS_HELP = "reference/classes/#weeks-and-weights"
KIT_ZIP = BodyLimit(ZIP_MAX, ZIP_TOO_LARGE, FORM_OVERHEAD)
ROSTER = BodyLimit(2 * MIB, DEFAULT.message)  # the preview sends the largest roster file back in Base64
SEND_ROSTER = replace(TEACH, body_limit=ROSTER)
ASSISTANTS_WRITE = replace(ASSISTANTS_READ, write_role=StaffRole.ASSISTANT)
OWNER_WRITES = replace(ASSISTANTS_READ, write_role=StaffRole.OWNER)
OWN_ASSIGNMENT = replace(ENTER, opens_assignment=True)
WAITING = replace(OWN_ASSIGNMENT, is_polled=True)

urlpatterns = [
    route("login/", Login.as_view(), "login", ALWAYS_OPEN, "security/#logins-and-permissions"),
    route("logout/", LogoutView.as_view(next_page="home"), "logout", ALWAYS_OPEN),
    route("shared/<slug:door>/", shared, "shared", ENTER),
    route("shared/<slug:door>/<path:rest>", shared, "shared-page", ENTER),
    route("embed/<slug:door>/<slug:key>/<slug:lang>/", embedded, "embed", ENTER),
    route("embed/<slug:door>/<slug:key>/<slug:lang>/<path:rest>", embedded, "embed-page", ENTER),
    route("class/", course_views.classes, "classes", TEACH, "first-class/"),
    route(f"{CLASS}/", views.console, "class", ASSISTANTS_READ, "classroom/#use-the-console"),
    route(f"{CLASS}/load", load_views.warning, "class-load", ASSISTANTS_READ),
    route(f"{CLASS}/stuck", views.stuck, "class-stuck", ASSISTANTS_READ),
    route(f"{CLASS}/help-requests", help_views.request_list, "help-requests", ASSISTANTS_WRITE),
    route(f"{CLASS}/new-names", new_name_views.console_list, "new-names", ASSISTANTS_READ),
    route(f"{CLASS}/projector/", views.projector, "projector", ASSISTANTS_READ),
    route(f"{CLASS}/room/", room_views.room_view, "room-view", ASSISTANTS_READ),
    route(f"{CLASS}/polls/new", room_views.new_poll, "new-poll", TEACH, "classroom/#ask-your-own-question"),
    route(f"{CLASS}/polls/do", room_views.do_poll, "do-poll", TEACH),
    path("", include(live_console_urls)),
    path("", include(watching_urls)),
    path("", include(debrief_urls)),
    path("", include(fault_urls)),
    route(f"{CLASS}/fault-fields", fault_views.fields, "class-fault-fields", TEACH),
    route(f"{CLASS}/do/<slug:action_name>", views.do, "do-class", TEACH),
    route(f"{CLASS}/results.<slug:form>", views.results, "results", ASSISTANTS_READ),
    route(
        f"{ASSIGNMENT}/results/",
        views.class_results,
        "exam-results",
        ASSISTANTS_READ,
        "reference/classes/#class-results",
    ),
    route(f"{CLASS}/settings/", course_views.class_settings, "class-settings", TEACH),
    route(f"{CLASS}/images/", image_views.class_images, "class-images", TEACH),
    route(f"{CLASS}/kit/", kit_views.class_kit, "class-kit", replace(TEACH, body_limit=KIT_ZIP), "kits/"),
    route(
        f"{CLASS}/assignments/", course_views.assignment_list, "assignments", ASSISTANTS_READ, "classroom/#run-a-course"
    ),
    route(f"{CLASS}/assignments/topics", course_views.assign_topics, "assign-topics", TEACH),
    route(f"{CLASS}/assignments/weights", course_views.weights, "weights", TEACH),
    route(f"{CLASS}/weeks/<int:number>/", week_views.page, "week", TEACH, WEEKS_HELP),
    route(f"{STUDENT}/weeks/<int:week_id>/", week_views.grade, "week-grade", ASSISTANTS_WRITE, WEEKS_HELP),
    route(f"{ASSIGNMENT}/", course_views.assignment_page, "assignment", TEACH, "grades/#the-policy"),
    route(f"{ASSIGNMENT}/tasks/", exam_views.tasks, "exam-tasks", TEACH, "grades/#assign-an-exam"),
    route(f"{CLASS}/grading", exam_views.grading, "exam-grading", ASSISTANTS_READ),
    route(f"{CLASS}/gradebook/", gradebook_views.page, "gradebook", ASSISTANTS_READ, "grades/#the-gradebook"),
    route(f"{CLASS}/gradebook/confirm", gradebook_views.confirm_totals, "confirm-totals", TEACH),
    route(f"{CLASS}/gradebook.csv", gradebook_views.export, "gradebook-csv", ASSISTANTS_READ),
    route(f"{RUN}/", gradebook_views.run, "student-run", ASSISTANTS_READ),
    route(
        f"{CLASS}/written-answers/",
        written_views.page,
        "written-answers",
        ASSISTANTS_WRITE,
        "reference/labs/#written-answers",
    ),
    route(f"{CLASS}/roster/", roster_views.import_roster, "import-roster", SEND_ROSTER, "reference/formats/#rosters"),
    route(f"{CLASS}/access-words/", roster_views.access_words, "access-words", TEACH),
    route(
        f"{CLASS}/students/", roster_views.students, "students", ASSISTANTS_READ, "classroom/#keep-the-roster-current"
    ),
    route(f"{STUDENT}/", roster_views.student, "student", ASSISTANTS_READ),
    route(
        f"{STUDENT}/grades/<int:assignment_id>/", grade_views.page, "grade", ASSISTANTS_WRITE, "grades/#change-a-grade"
    ),
    route(f"{CLASS}/students/add", roster_views.add_student, "add-student", TEACH),
    route(f"{RUN}/review/", review_views.page, "review-run", ASSISTANTS_READ, SUBMISSIONS_HELP),
    route(f"{RUN}/changes", review_views.allow_changes, "allow-changes", TEACH),
    route(f"{CLASS}/teams/<int:number>/changes", review_views.allow_team_changes, "allow-team-changes", TEACH),
    route(f"{SUBMISSION}/", submission_views.page, "submission", ASSISTANTS_READ, SUBMISSIONS_HELP),
    route(f"{SUBMISSION}/cluster.cvz", submission_views.download, "submission-file", TEACH),
    route(f"{SUBMISSION}/copy", submission_views.open_copy, "submission-copy", TEACH),
    route(f"{CLASS}/staff/", staff_views.class_staff, "class-staff", OWNER_WRITES),
    route("own-labs/<slug:pack>/staff/", staff_views.upload_staff, "upload-staff", OWNER_WRITES),
    route("join/", student_views.join, "join", ALWAYS_OPEN, "classroom/#recovery-words"),
    route("join/<slug:code>", student_views.join, "join-class", ALWAYS_OPEN, "classroom/#recovery-words"),
    route("me/", student_views.me, "me", ALWAYS_OPEN, "security/#student-data"),
    route("me/labs/", student_views.my_assignments, "my-labs", ALWAYS_OPEN, "grades/#when-points-count"),
    route("me/assignments/next", student_views.open_next_assignment, "next-assignment", ENTER),
    route("me/assignments/<int:number>/open", student_views.open_assignment, "open-assignment", OWN_ASSIGNMENT),
    route("me/assignments/<int:number>/wait", student_views.wait, "wait-for-cluster", WAITING),
    route("me/assignments/<int:number>/hand-in", student_views.hand_in, "hand-in-assignment", OWN_ASSIGNMENT),
    path("", include(live_student_urls)),
    path("", include(live_challenge_urls)),
    route("me/poll/<slug:code>/", ballot, "ballot", POLLED),
    route("me/help/<slug:code>/", help_views.ask_for_help, "ask-for-help", replace(ENTER, is_polled=True)),
    route("me/approval/<slug:code>/", new_name_views.wait_for_approval, "wait-for-approval", POLLED),
    route("me/word", student_views.word, "word", POLLED),
]
