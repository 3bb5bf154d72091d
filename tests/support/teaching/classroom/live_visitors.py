"""A private class in a live drill on a shared server, with a browser for each kind of visitor."""

import re

from django.contrib.auth import get_user
from django.http import HttpResponse
from django.test import Client, RequestFactory

from core.kubernetes.apiserver.access.kubeconfig import issue_token
from core.kubernetes.apiserver.http.application import KubernetesApplication
from core.simulator.engine.clock import WallClock
from core.simulator.engine.lifecycle.servers import server_by_name
from core.web.common.guards.middleware import check_permissions
from core.web.dashboard.routing import SOCKETS
from core.web.dashboard.socket_guard import admitted
from tests.support.kubernetes.apiserver.http.client import Client as KubernetesClient
from tests.support.teaching.classroom.live import LiveRoom
from tests.support.teaching.classroom.staff import login


class VisitedRoom(LiveRoom):
    """Students 1 and 2 are team 1, and student 3 is team 2."""

    def __init__(self):
        super().__init__()
        self.assistant = login("assistant")
        self.course.assistants.add(get_user(self.assistant))
        self.course.is_private = True
        self.course.save()
        self.browsers = {
            "teammate": self.students[2],
            "other team": self.students[3],
            "assistant": self.assistant,
            "instructor": self.teacher,
            "unrelated instructor": login("unrelated"),
            "user": login("user", teaches=False),
            "stranger": Client(),
        }

    def page(self, rest="", team=1):
        return f"/clusters/{self.cluster(team).name}/{rest}"

    def allow_changes(self, team=1):
        return self.teacher.post(f"{self.base}teams/{self.cluster(team).team.pk}/changes", {"allow": ""})

    def paths(self, routes, team=1):
        """Return the path of each route by its name, with the room's class, live drill and the team's cluster."""
        values = dict.fromkeys(("name", "one", "other"), self.cluster(team).name)
        values |= {"code": self.course.code, "number": self.live.pk}

        def value(match):
            return str(values.get(match[2], 1 if match[1] == "int:" else "x"))

        return {route.name: "/" + re.sub(r"<(\w+:)?(\w+)>", value, str(route.pattern)) for route in routes}

    def admitted(self, who, paths, methods):
        """Return the names of the paths that the guards let a visitor reach with any of the methods. No view runs."""
        guard, browser = check_permissions(lambda request: HttpResponse()), self.browsers[who]
        session, user = browser.session, get_user(browser)

        def is_admitted(method, path):
            request = RequestFactory().generic(method, path)
            request.session, request.user, request.htmx = session, user, True
            return guard(request).status_code == 200

        return {name for name, path in paths.items() if any(is_admitted(method, path) for method in methods)}

    def sockets(self, who, team=1):
        """Return the names of the WebSocket routes that the guard opens for a visitor."""
        cookies = {name: each.value for name, each in self.browsers[who].cookies.items()}
        return {
            name for name, path in self.paths(SOCKETS, team).items() if admitted({"path": path, "cookies": cookies})
        }

    def kubectl(self, team=1, *, token="", is_instructor=False):
        """Return a client of the API port. By default, it has the token of a new kubeconfig."""
        cluster, wall = self.cluster(team), WallClock().wall
        token = token or issue_token(cluster, "admin", ["system:masters"], wall(), is_instructor=is_instructor)
        return KubernetesClient(KubernetesApplication(server_by_name, wall), f"/clusters/{cluster.name}", token)
