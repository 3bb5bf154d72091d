"""A learning platform on loopback. Open edX's code signs its launches, and issues and checks its access tokens.

Only the HTTP routes and the stored scores are ours, because those of Open edX need its whole Django project.
"""

import json
import sys
import threading
import time
from contextlib import contextmanager
from datetime import datetime
from functools import cache
from html import escape
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from importlib import import_module
from types import ModuleType, SimpleNamespace
from urllib.parse import parse_qsl, urlencode
from uuid import uuid4

import jwt

from core.teaching.campus.grade_service import SCORE_SCOPE, SCORE_TYPE
from core.teaching.campus.registration import _new_key
from tests.support.tools.table import TOOLS

platform_key = cache(_new_key)


@cache
def open_edx():
    """Import the protocol code without the rest of Open edX."""
    stubs = {
        "lti_consumer": {"__path__": [str(TOOLS["Open edX's LTI platform"].prefix / "lti_consumer")]},
        "lti_consumer.utils": {
            "cache_lti_1p3_launch_data": lambda launch: json.dumps(vars(launch)),
            "get_data_from_cache": str,
            "check_token_claim": None,
        },
        "edx_django_utils.monitoring": {"function_trace": lambda name: lambda function: function},
    }
    for name, members in stubs.items():
        vars(sys.modules.setdefault(name, ModuleType(name))).update(members)
    module = import_module("lti_consumer.lti_1p3.consumer")
    module.settings = SimpleNamespace(PLATFORM_NAME="Platform")
    return module


class Refused(Exception):
    """An error response. The arguments are its status, its body and, optionally, its headers."""


class Platform(ThreadingHTTPServer):
    """`scores` has the newest score of each user. `refused` are users who get a 422, and `is_down` answers 503.

    `posted` counts the requests with a score, and `refusal` answers them all. `modes.py` adds Canvas and Moodle.
    """

    leeway = 0  # seconds by which an assertion may be issued in the future

    def __init__(self, tool):
        super().__init__(("127.0.0.1", 0), Handler)
        self.tool, self.url = tool, f"http://localhost:{self.server_port}"  # another site than the tool's
        self.scores, self.refused, self.is_down, self.tool_keys = {}, set(), False, None
        self.now, self.posted, self.refusal = time.time, 0, None
        self.line_item = f"{self.url}/items/1?type=2"
        self.lti = open_edx().LtiAdvantageConsumer(
            *(self.url, f"{tool}/campus/lti/login", f"{tool}/campus/lti/launch", "tool", "1", platform_key(), "key-1"),
            redirect_uris=[f"{tool}/campus/lti/launch"],
            tool_keyset_url=f"{tool}/campus/lti/keys",
        )

    @property
    def registration(self):
        """The arguments of `manage.py`."""
        urls = [f"--{name}-url={self.url}/{name}" for name in ("authorization", "token", "keys")]
        return [
            "campus",
            "lti",
            type(self).__name__,
            f"--issuer={self.url}",
            "--client-id=tool",
            "--deployment=1",
            *urls,
        ]

    def configure(self, manage):
        """Finish the setup of the registered tool. `manage` runs a command, and returns its output."""

    def login_url(self, target, user, name="Student", role="student"):
        """Return the address at which a launch of the assignment `target` begins."""
        launch = SimpleNamespace(external_user_id=user, target=target, name=name, role=role, key=uuid4().hex)
        return self.lti.prepare_preflight_url(launch)

    def framed(self, url):
        return f"{self.url}/course?{urlencode({'src': url})}"

    def authorize(self, query):
        """Return the fields of the launch's form."""
        launch = json.loads(query["lti_message_hint"])
        self.set_target(launch["target"])
        self.lti.set_user_data(query["login_hint"], launch["role"], launch["name"], "same@example.com")
        self.lti.set_resource_link_claim("link-1")
        self.lti.set_context_claim("course-1")
        self.lti.enable_ags(f"{self.url}/items", self.grade_column())
        return self.lti.generate_launch_request(query)

    def set_target(self, url):
        self.lti.set_dl_content_launch_parameters(url=url)

    def grade_column(self):
        return self.line_item

    def issue_token(self, form):
        claims = jwt.decode(form["client_assertion"], options={"verify_signature": False})
        if claims["iat"] > self.now() + self.leeway:
            raise Refused(400, {"error": "invalid_client"})
        return self.lti.access_token(form)

    def take_score(self, score):
        if score["userId"] in self.refused:
            raise Refused(422, {})
        self.scores[score["userId"]] = score

    def points(self):
        return {user: (score.get("scoreGiven"), score.get("scoreMaximum")) for user, score in self.scores.items()}


class Handler(BaseHTTPRequestHandler):
    def log_message(self, *args):
        pass

    def handle_one_request(self):
        try:
            super().handle_one_request()
        except Refused as refusal:
            status, body, *headers = refusal.args
            self.respond(body, status, *headers)

    def respond(self, body, status=200, headers=None):
        self.send_response(status)
        for name, value in (headers or {}).items():
            self.send_header(name, value)
        self.send_header("Content-Type", "text/html" if isinstance(body, str) else "application/json")
        self.end_headers()
        self.wfile.write((body if isinstance(body, str) else json.dumps(body)).encode())

    def do_GET(self):
        path, _, text = self.path.partition("?")
        query = dict(parse_qsl(text))
        if path == "/authorization":
            fields = "".join(
                f'<input name={name} value="{value}">' for name, value in self.server.authorize(query).items()
            )
            self.respond(
                f'<form method=post action="{query["redirect_uri"]}">{fields}</form>'
                "<script>document.forms[0].submit()</script>"
            )
        elif path == "/course":
            self.respond(f'<iframe src="{escape(query["src"])}"></iframe>')
        else:
            self.respond(self.server.tool_keys if path == "/tool-keys" else self.server.lti.get_public_keyset())

    def do_POST(self):
        platform, body = self.server, self.rfile.read(int(self.headers["Content-Length"])).decode()
        if platform.is_down:
            return self.respond({}, 503)
        if self.path == "/token":
            return self.respond(platform.issue_token(dict(parse_qsl(body))))
        score = json.loads(body)
        assert (self.path, self.headers["Content-Type"]) == ("/items/1/scores?type=2", SCORE_TYPE)
        assert platform.lti.check_token(self.headers["Authorization"].removeprefix("Bearer "), [SCORE_SCOPE])
        assert datetime.fromisoformat(score["timestamp"]).tzinfo
        platform.posted += 1
        if platform.refusal:
            raise platform.refusal
        platform.take_score(score)
        return self.respond({})


@contextmanager
def running_platform(tool, mode=Platform):
    with mode(tool) as platform:
        threading.Thread(target=platform.serve_forever, args=(0.02,), daemon=True).start()
        try:
            yield platform
        finally:
            platform.shutdown()
