"""Campus accounts and scores in the tables of 0.2.0."""

import pytest

from core.models import Identity, OutgoingScore
from tests.support.upgrade.migrating import Stored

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


@pytest.mark.parametrize("release", [Stored("a43662dc", ROWS)])
def test_a_score_stays_sent_and_an_account_loses_only_its_unfilled_id(migrated_database):
    score = OutgoingScore.objects.get()
    assert (score.points, score.retry_at, score.accepted_hand_in) == (5, None, 0)
    assert score.link.assignment.course.has_unconfirmed_totals
    assert (score.identity.basis, score.identity.enrollment.student_id) == (Identity.Basis.PROOF, "")
