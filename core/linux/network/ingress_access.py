"""Who may pass an Ingress: source ranges, basic authentication, and an external authentication Service.

A setting that is invalid or not simulated lets no request pass.
"""

import re
from base64 import b64decode
from collections.abc import Iterator
from dataclasses import dataclass
from ipaddress import ip_address
from urllib.parse import quote

from core.lib.kube.ingress_annotations import given, invalid_names, parse_ranges
from core.lib.kube.objects import Obj, key_of
from core.linux.kernel.encoding import from_bytes
from core.linux.kernel.traces import status_of
from core.linux.network.ingress import Backend, notice, page
from core.linux.network.ingress_rules import Settings, expand
from core.linux.network.objects import Objects
from core.linux.programs.dns_messages import is_address
from core.linux.programs.http import HEAD_MAX, Headers, Request, Response
from core.linux.programs.servers.passwords import credentials_of, has_hash

SERVICE_URL = re.compile(r"http://([a-z0-9-]+)\.([a-z0-9-]+)\.svc\.cluster\.local\.?(?::([0-9]{1,5}))?(/.*)?")
ONLY_SERVICES = "auth-url is simulated only for http://SERVICE.NAMESPACE.svc.cluster.local"
NO_CERTIFICATE = ("off", "optional", "optional_no_ca")  # ingress-nginx takes any other value for `on`
NO_HASH = "this password hash is not simulated; use htpasswd -m or -s"


@dataclass(frozen=True, slots=True)
class Access:
    """One request at an Ingress. `subresponse` is the response of the authentication Service, once it was asked."""

    objects: Objects
    ingress: Obj
    settings: Settings
    request: Request
    variables: Settings
    subresponse: str = ""

    def check(self) -> Response | Backend | None:
        """Return the refusal, or the authentication Service to ask first, or None if the request may pass."""
        if any(name.startswith("auth-") or name.endswith("-source-range") for name in invalid_names(self.ingress)):
            return page(503)
        annotations = given(self.ingress)
        if self.settings.get("auth-type") == "digest":
            return notice("digest authentication is not simulated")
        if "auth-tls-secret" in annotations and annotations.get("auth-tls-verify-client") not in NO_CERTIFICATE:
            return notice("client certificates are not simulated at an Ingress")
        results = list(self._results())
        if self.settings.get("satisfy") == "any":
            return results[-1] if results and None not in results else None
        return next((each for each in results if each is not None), None)

    def passed_headers(self) -> Headers:
        """Return the headers that replace those of the client. An empty value removes one."""
        lines = self.subresponse[:HEAD_MAX].partition("\r\n\r\n")[0].split("\r\n")[1:]
        received = {name.lower(): value.strip() for name, _, value in (line.partition(":") for line in lines)}
        names = filter(None, map(str.strip, self.settings.get("auth-response-headers", "").split(",")))
        passed = [(name, received.get(name.lower(), "")) for name in names]
        return [*passed, ("Authorization", "")] if "auth-type" in self.settings else passed

    def _results(self) -> Iterator[Response | Backend | None]:
        settings, client = self.settings, self.variables["remote_addr"]
        if _contains(settings.get("denylist-source-range", ""), client):
            yield page(403)
        elif allowed := settings.get("allowlist-source-range") or settings.get("whitelist-source-range"):
            yield None if _contains(allowed, client) else page(403)
        if "auth-type" in settings:
            yield self._check_password()
        if "auth-url" in settings:
            yield self._check_subresponse() if self.subresponse else self._authentication_service()

    def _check_password(self) -> Response | None:
        if (hashes := self._password_hashes()) is None:
            return page(503)
        user, password = credentials_of(self.request) or ("", "")
        is_right = bool(user) and user in hashes and has_hash(password, hashes[user])
        if is_right is None:
            return notice(NO_HASH)
        challenge = ("WWW-Authenticate", f'Basic realm="{self.settings.get("auth-realm", "")}"')
        return None if is_right else page(401, challenge)

    def _password_hashes(self) -> dict[str, str] | None:
        """Return None if the Secret or its key is missing. A Secret in another namespace is not allowed."""
        namespace = key_of(self.ingress).namespace
        name = self.settings.get("auth-secret", "").removeprefix(f"{namespace}/")
        encoded = (self.objects.get("secrets", namespace, name) or {}).get("data") or {}
        data = {key: from_bytes(b64decode(value)).strip() for key, value in encoded.items()}
        if self.settings.get("auth-secret-type") == "auth-map":
            return data or None
        if "auth" not in data:
            return None
        entries = (line.strip().split(":") for line in reversed(data["auth"].split("\n")))
        return {fields[0]: fields[1] for fields in entries if len(fields) > 1}

    def _authentication_service(self) -> Response | Backend:
        found = SERVICE_URL.fullmatch(self.settings["auth-url"])
        if found is None:
            return notice(ONLY_SERVICES)
        name, namespace, port, target = found.groups()
        return Backend(f"{namespace}/{name}", int(port or 80), expand(target or "/", self.variables))

    def _check_subresponse(self) -> Response | None:
        status = status_of(self.subresponse)
        if status == 401 and (sign_in := self.settings.get("auth-signin")):
            if "rd=" not in sign_in:
                sign_in += f"{'&' if '?' in sign_in else '?'}rd=$scheme://$http_host$escaped_request_uri"
            return page(302, ("Location", expand(sign_in, self.variables)))
        return None if 200 <= status < 300 else page(status if status in (401, 403) else 500)


def variables_of(request: Request, client: str, *, is_tls: bool) -> Settings:
    """Return the variables of nginx that annotations can use."""
    return {
        "scheme": "https" if is_tls else "http",
        "host": request.header("Host").lower().partition(":")[0],
        "http_host": request.header("Host"),
        "request_uri": request.target,
        "escaped_request_uri": quote(request.target, "", "latin-1"),
        "remote_addr": client,
    }


def _contains(ranges: str, address: str) -> bool:
    return bool(ranges) and is_address(address) and any(ip_address(address) in each for each in parse_ranges(ranges))
