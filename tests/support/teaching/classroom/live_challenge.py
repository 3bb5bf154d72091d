"""A class that plays the challenge live, on clusters that have no workers."""

from core.models.team_roles import members_with_roles
from core.teaching.classes.live_drills import upkeep
from tests.support.teaching.classroom.live import LiveRoom
from tests.support.teaching.labs.challenge_games import Game
from tests.support.wall_clock import stop_wall_clock

CHALLENGE = "be-the-control-plane"
HTMX = {"HX-Request": "true"}


class ChallengeRoom(LiveRoom):
    """It stops the wall clock, so time passes only in `run`."""

    def __init__(self, **options):
        stop_wall_clock()
        super().__init__(CHALLENGE, kind="challenge", **options)

    def page(self, rest="", team=1):
        return f"/clusters/{self.cluster(team).name}/{rest}"

    def run(self, seconds, teams=None):
        """Do what the workers of `teams`, or of all, and the periodic job do."""
        for number in teams or self.live.teams.values_list("number", flat=True):
            Game(None, self.page(team=number)).run(seconds)
        upkeep.sync_all()
        self.live.refresh_from_db()

    def roles(self, team=1):
        """Return the roles of each member, by the student's number."""
        members = members_with_roles(self.live.teams.get(number=team).pk)
        return {int(member.enrollment.name.split()[1]): sorted(member.manual_roles) for member in members}

    def act(self, student, action):
        return self.students[student].post(self.page("do/by-hand"), {"action": action}, headers=HTMX)

    def take_over(self, student, role):
        return self.students[student].post(f"/me/live/{self.course.code}/role", {"role": role}, headers=HTMX)
