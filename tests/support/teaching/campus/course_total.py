"""The course total of a platform with the defaults of Moodle and Canvas, which leave empty grades out."""

import json
import re
from functools import cache

from core.models import IdentityProvider, Week
from core.teaching.campus import grade_service
from core.teaching.campus.lti import assignment_key
from core.teaching.campus.registration import _new_key

ORIGIN = "http://localhost"
shared_key = cache(_new_key)


def resend_form(campus_page):
    """Return what the button *Send all scores again* posts."""
    return {"resend": "", **dict(re.findall(r'name="(maximum-grades)" value="(.*?)"', campus_page))}


class PlatformGradebook:
    """Has several grade columns. It takes the requests of the outbox in place of the network."""

    def __init__(self, monkeypatch):
        self.scores, self.points, self.maxima, self.posted = {}, {}, {}, 0
        self.provider = IdentityProvider.objects.create(
            name="Campus",
            secret=shared_key(),
            kind=IdentityProvider.Kind.LTI,
            options={"score_origins": [grade_service.origin_of(ORIGIN)]},
            next_delivery=0,
        )
        monkeypatch.setattr(grade_service, "access_token", lambda *_: "token")
        monkeypatch.setattr(grade_service, "send", self.take_score)

    def take_score(self, url, body, headers):
        """Like Canvas, scale a score once, to the maximum grade that its activity has at that time."""
        score, key = json.loads(body), url.split("/")[-2]
        self.scores[score["userId"], key] = score
        self.points.pop((score["userId"], key), None)
        if "scoreGiven" in score:
            self.points[score["userId"], key] = self.maxima[key] * score["scoreGiven"] / score["scoreMaximum"]
        self.posted += 1

    def connect(self, person):
        self.provider.identities.create(subject=person.name, enrollment=person, contexts=["course"])

    def link(self, target):
        key, field = assignment_key(target), "week" if isinstance(target, Week) else "assignment"
        return self.provider.links.create(context="course", key=key, line_item=f"{ORIGIN}/{key}", **{field: target})

    def follow_recipe(self, campus_page):
        """Give each activity the maximum grade that the Campus page lists."""
        rows = re.findall(r'Maximum grade: ([\d.]+)<.*?data-copy="assignment=(.+?)"', campus_page, re.DOTALL)
        self.maxima = {key: float(maximum) for maximum, key in rows}

    def follow_page(self, teacher, url):
        """Do what the Campus page asks for, and nothing else."""
        page = teacher.get(url).text
        if 'id="outdated"' in page:
            self.follow_recipe(page)
            teacher.post(url, resend_form(page))

    def total(self, name):
        """A platform sums the scores that it has."""
        earned = possible = 0
        for (user, key), points in self.points.items():
            if user == name:
                earned += points
                possible += self.maxima[key]
        return 100 * earned / possible if possible else None
