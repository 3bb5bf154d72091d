"""The migration that renames four models keeps their rows, permissions and log entries."""

import lzma
import sqlite3
from contextlib import closing

import pytest
from django.contrib.admin.models import LogEntry
from django.contrib.auth.models import Permission, User
from django.contrib.contenttypes.models import ContentType
from django.core.management import call_command
from django.db import connection, connections
from django.test import Client

from core import models
from core.models.schema import is_migrated
from tests.support.upgrade.clusters import FIXTURES

NAMES = ("Assignment", "AssignmentWork", "ChaosExperiment", "DemoRun")
ROWS = """
INSERT INTO core_programme (cluster_id, title, text, began, ended, agenda, hides, guesses)
    SELECT min(id), 'over', '', 1, 2, '[]', '[]', 0 FROM core_cluster;
INSERT OR IGNORE INTO core_showing (cluster_id, script, act, line, busy, problem, acts, known, since)
    SELECT min(id), 'rollout', 0, 0, 0, '', '{}', '{}', '{}' FROM core_cluster;
INSERT INTO core_student_other_clusters (student_id, cluster_id)
    SELECT min(s.id), min(c.id) FROM core_student s, core_cluster c;
UPDATE core_course SET teacher_id = 99;
INSERT INTO auth_user
    (id, username, password, first_name, last_name, email, is_superuser, is_staff, is_active, date_joined)
    VALUES (99, 'reader', '', '', '', '', 0, 1, 1, '2026-01-01');
INSERT INTO auth_user_user_permissions (user_id, permission_id) SELECT 99, id FROM auth_permission
    WHERE codename IN ('view_classroom', 'view_student', 'view_programme', 'view_showing');
INSERT INTO django_admin_log (user_id, content_type_id, object_id, object_repr, action_flag, change_message, action_time)
    SELECT 99, id, (SELECT min(id) FROM core_student), '', 2, '', '2026-01-01'
    FROM django_content_type WHERE model = 'student';
"""


@pytest.fixture
def released_database(tmp_path, django_db_blocker, permissions):
    """Use the database of 2f1a4656, not yet migrated, with a row in every table that depends on a model's name."""
    path = tmp_path / "release.sqlite3"
    with closing(sqlite3.connect(path)) as database:
        database.executescript(lzma.decompress((FIXTURES / "2f1a4656.sql.xz").read_bytes()).decode() + ROWS)
    ContentType.objects.clear_cache()
    original = connections["default"]
    connections["default"] = type(original)(original.settings_dict | {"NAME": str(path)}, "default")
    with django_db_blocker.unblock(), closing(connections["default"]):
        yield
    connections["default"] = original
    ContentType.objects.clear_cache()


def core_tables():
    connection.ensure_connection()
    return [statement for statement in connection.connection.iterdump() if '"core_' in statement]


@pytest.mark.usefixtures("released_database")
def test_the_migration_changes_no_table_and_can_be_reversed():
    call_command("migrate", "core", "0057", verbosity=0)
    tables, permissions = core_tables(), set(Permission.objects.values_list("pk", "content_type__model", "codename"))
    call_command("migrate", "core", "0058", verbosity=0)
    assert core_tables() == tables != []
    assert Permission.objects.get(codename="view_assignmentwork").name == "Can view assignment work"
    call_command("migrate", "core", "0057", verbosity=0)
    assert set(Permission.objects.values_list("pk", "content_type__model", "codename")) >= permissions


@pytest.mark.usefixtures("released_database")
def test_relations_grants_and_log_entries_survive_the_migration():
    call_command("migrate", verbosity=0)
    assert is_migrated()
    work, cluster = models.AssignmentWork.objects.earliest("pk"), models.Cluster.objects.earliest("pk")
    assert cluster in work.clusters()
    assert work in cluster.other_students.all()
    assert work in work.classroom.students.all()
    assert (cluster.programmes.last().title, cluster.showing.script) == ("over", "rollout")
    assert LogEntry.objects.get(user=99).get_edited_object() == work

    browser = Client()
    browser.force_login(User.objects.get(username="reader"))
    assert browser.get("/admin/core/cluster/").status_code == 403
    for new in NAMES:
        row = getattr(models, new).objects.earliest("pk")
        address = f"/admin/core/{new.lower()}/"
        assert f"{address}{row.pk}/change/" in browser.get(address).text
        assert browser.get(f"{address}{row.pk}/change/").context["original"] == row
        assert Client().get(address).status_code == 302
