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


class PlatformGradebook:
    """Has several grade columns. It takes the requests of the outbox in place of the network."""

    def __init__(self, monkeypatch):
        self.scores, self.posted = {}, 0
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
        score = json.loads(body)
        self.scores[score["userId"], url.split("/")[-2]] = score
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

    def total(self, name):
        """A platform scales each score to the activity's maximum grade, and sums those that it has."""
        earned = possible = 0
        for (user, key), score in self.scores.items():
            if user == name and "scoreGiven" in score:
                earned += self.maxima[key] * score["scoreGiven"] / score["scoreMaximum"]
                possible += self.maxima[key]
        return 100 * earned / possible if possible else None
