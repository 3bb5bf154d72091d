"""Campus accounts and scores in the tables of 0.2.0."""

import lzma
import sqlite3
from contextlib import closing

from django.core.management import call_command

from core.models import Identity, OutgoingScore
from tests.support.upgrade.clusters import FIXTURES
from tests.support.upgrade.databases import default_database

ROWS = """
UPDATE core_enrollment SET student_id = '$Person.sourcedId';
INSERT INTO core_identityprovider
    (id, name, kind, issuer, client_id, secret, authorization_url, token_url, keys_url, options, last_resync)
    VALUES (1, 'LMS', 'lti', '', '', '', '', '', '', '{}', 1);
INSERT INTO core_identity (id, provider_id, subject, contexts, enrollment_id)
    SELECT 1, 1, 'u1', '[]', min(id) FROM core_enrollment;
INSERT INTO core_resourcelink (id, provider_id, context, key, line_item, assignment_id)
    SELECT 1, 1, '', '', '', min(id) FROM core_classroom;
INSERT INTO core_outgoingscore (link_id, identity_id, points, maximum, failures, error) VALUES (1, 1, 5, 8, 0, '');
"""


def test_a_score_stays_sent_and_an_account_loses_only_its_unfilled_id(tmp_path, django_db_blocker):
    path = tmp_path / "release.sqlite3"
    with closing(sqlite3.connect(path)) as database:
        database.executescript(lzma.decompress((FIXTURES / "a43662dc.sql.xz").read_bytes()).decode() + ROWS)
    with django_db_blocker.unblock(), default_database(path):
        call_command("migrate", verbosity=0)
        score = OutgoingScore.objects.get()
        assert (score.points, score.retry_at, score.accepted_hand_in) == (5, None, 0)
        assert score.link.assignment.course.has_unconfirmed_totals
        assert (score.identity.basis, score.identity.enrollment.student_id) == (Identity.Basis.PROOF, "")
