"""The test platform with the rules of Canvas or Moodle. The rules were read in their source; none of their code runs."""

import re
from collections import Counter
from datetime import datetime
from ipaddress import ip_address
from urllib.parse import parse_qsl, urlsplit

import jwt

from core.lib.instance.paths import ROOT
from core.teaching.campus.lti import CLAIM
from tests.support.teaching.campus.platform import Platform, Refused

EXTENSION = "https://canvas.instructure.com/lti/submission"
MOODLE_DEFAULTS = {
    "Public key type": "Keyset URL",
    "Public key": "",
    "Tool configuration usage": "Show as preconfigured tool when adding an external tool",
    "IMS LTI Assignment and Grade Services": "Do not use this service",
    "Share launcher's name with tool": "Never",
    "Accept grades from the tool": "As specified in Deep Linking definition or Delegate to teacher",
}


def seconds(text):
    return datetime.fromisoformat(text).timestamp()


class Mode(Platform):
    """What both share. `student_ids` and `submitted` are by user, and a launch's hint works once."""

    missing_id = ""

    def __init__(self, tool):
        super().__init__(tool)
        self.student_ids, self.submitted, self.attempts, self.used_hints = {}, {}, Counter(), set()
        self.due, self.allowed_attempts = None, None

    def authorize(self, query):
        if query["lti_message_hint"] in self.used_hints:
            raise Refused(400, {"error": "invalid_request"})
        self.used_hints.add(query["lti_message_hint"])
        student_id = self.student_ids.get(query["login_hint"], self.missing_id)
        self.lti.set_extra_claim({f"{CLAIM}lis": {"person_sourcedid": student_id}})
        return super().authorize(query)

    def late(self):
        """Return the users whose submission is dated after `due`."""
        return {user for user, time in self.submitted.items() if self.due is not None and time > self.due}

    def updated(self, user):
        return seconds(self.scores[user]["timestamp"]) if user in self.scores else 0


class Canvas(Mode):
    """Hosted Canvas, after `scores_controller.rb` and `submission.rb`. Scores go to another host than logins."""

    missing_id, leeway = "$Person.sourcedId", 30

    def __init__(self, tool):
        super().__init__(tool)
        self.school, self.is_published = f"http://127.0.0.1:{self.server_port}", True
        self.line_item = self.line_item.replace(self.url, self.school)

    @property
    def registration(self):
        return [*super().registration, f"--score-origin={self.school}"]

    def take_score(self, score):
        user, extension = score["userId"], score.get(EXTENSION, {})
        is_new = extension.get("new_submission", True)
        given = score.get("submission", {}).get("submittedAt") or extension.get("submitted_at")
        time = seconds(given) if given else self.now()
        is_spent = self.allowed_attempts is not None and self.attempts[user] >= self.allowed_attempts
        for is_wrong, status, message in (
            (user in self.refused, 422, "the user is not a student"),
            (not self.is_published, 422, "the assignment is unpublished"),
            (seconds(score["timestamp"]) < self.updated(user), 400, "the result is newer than the timestamp"),
            ("scoreGiven" in score and not score.get("scoreMaximum"), 422, "the maximum is missing"),
            (time > self.now() + 60, 400, "the submission is in the future"),
            (is_new and is_spent, 422, "all allowed attempts are used"),
        ):
            if is_wrong:
                raise Refused(status, {"errors": {"type": "error", "message": message}})
        if is_new and score["activityProgress"] != "Initialized":
            self.attempts[user] += time != self.submitted.get(user)
            self.submitted[user] = time
        self.scores[user] = score


class Moodle(Mode):
    """After `mod/lti`: its two forms, `token.php` and `scores.php`. It stores no submission, so nothing is late.

    `settings` are the tool's, by label. `has_http_security` stands for the default blocked hosts and allowed ports.
    It only inspects `keyset_url`; the keys always come from loopback.
    """

    def __init__(self, tool):
        super().__init__(tool)
        self.settings, self.has_http_security = dict(MOODLE_DEFAULTS), True
        self.keyset_url = f"{tool}/campus/lti/keys"

    def configure(self, manage):
        """Follow the manual's recipe."""
        recipe = (ROOT / "docs/deployment.md").read_text().partition("### Connect Moodle")[2].partition("\n## ")[0]
        for labels, value in re.findall(r"\| (.+) \| (.+) \|", recipe):
            self.settings |= dict.fromkeys(labels.split(", "), value)
        for command, label in re.findall(r'output of `./manage.py (.+)` into "(.+)"', recipe):
            self.settings[label] = manage(*command.split())

    def login_url(self, target, user, name="Student", role="student"):
        if self.settings["Tool configuration usage"] != "Show in activity chooser and as a preconfigured tool":
            raise LookupError("the tool is not in the activity chooser")
        shares_name = self.settings["Share launcher's name with tool"] == "Always"
        return super().login_url(target, user, name if shares_name else "", role)

    def set_target(self, url):
        """An activity has no URL field, so the teacher pastes the query as a custom parameter."""
        self.lti.set_custom_parameters(dict(parse_qsl(urlsplit(url).query)))

    def grade_column(self):
        return (
            self.line_item if self.syncs_grades() and self.settings["Accept grades from the tool"] == "Always" else None
        )

    def syncs_grades(self):
        return self.settings["IMS LTI Assignment and Grade Services"].startswith("Use this service for grade sync")

    def is_keyset_blocked(self):
        url = urlsplit(self.keyset_url)
        try:
            is_private = ip_address(url.hostname).is_private
        except ValueError:
            is_private = url.hostname in ("localhost", "testserver")
        return self.has_http_security and (is_private or url.port not in (None, 80, 443))

    def issue_token(self, form):
        if self.settings["Public key type"] == "RSA key":
            try:
                jwt.PyJWS().decode(form["client_assertion"], jwt.Key.load(self.settings["Public key"], "RS256"))
            except jwt.PyJWTError, ValueError:
                raise Refused(400, {"error": "invalid_client"}) from None
        elif self.is_keyset_blocked():
            raise Refused(404, "<html>")
        if not self.syncs_grades():
            raise Refused(400, {"error": "invalid_scope"})
        return super().issue_token(form)

    def take_score(self, score):
        user = score["userId"]
        if user in self.refused:
            raise Refused(400, {"status": 400, "reason": "the user is not a student"})
        if int(seconds(score["timestamp"])) <= int(self.updated(user)):
            raise Refused(409, {"status": 409, "reason": "the grade is not older than the timestamp"})
        self.scores[user] = score
