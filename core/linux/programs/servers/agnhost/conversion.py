"""`agnhost crd-conversion-webhook`: converts between `hostPort` in version v1, and `host` and `port` in v2."""

import orjson

from core.lib.kube.objects import Obj
from core.lib.kube.server_reasons import ReasonKind, ServerReason
from core.linux.kernel.calls import System
from core.linux.kernel.encoding import from_bytes, to_bytes
from core.linux.programs.http import Request, Response
from core.linux.programs.servers import golang, web
from core.linux.programs.servers.agnhost.webhook import UNDECODABLE

V1, V2 = "stable.example.com/v1", "stable.example.com/v2"


def serve(system: System, request: Request) -> Response:
    """Respond to a ConversionReview in its own version."""
    if request.path != "/crdconvert":
        return web.text("ok") if request.path == "/readyz" else web.not_found(request, ("/readyz", "/crdconvert"))
    try:
        review = orjson.loads(to_bytes(request.body))
        response = {"uid": review["request"]["uid"], **_respond(review["request"])}
        body = orjson.dumps({"kind": "ConversionReview", "apiVersion": review["apiVersion"], "response": response})
    except ValueError, LookupError, TypeError, AttributeError:
        return web.text(UNDECODABLE, 400, cause=ServerReason(ReasonKind.BAD_REQUEST, "not a ConversionReview"))
    golang.say(system, f"{request.path}: {response['result']['status']}")
    return web.text(from_bytes(body), kind="application/json")


def _respond(asked: Obj) -> Obj:
    try:
        converted = [_convert(each, asked["desiredAPIVersion"]) for each in asked["objects"]]
    except ValueError as error:
        return {"result": {"status": "Failure", "message": str(error)}}
    return {"result": {"status": "Success"}, "convertedObjects": converted}


def _convert(obj: Obj, version: str) -> Obj:
    if {obj["apiVersion"], version} != {V1, V2}:
        raise ValueError(f'unexpected conversion version "{version}"')
    new = obj | {"apiVersion": version}
    if version == V1 and ("host" in new or "port" in new):
        new["hostPort"] = f"{new.pop('host', '')}:{new.pop('port', '')}"
    elif version == V2 and "hostPort" in new:
        if new["hostPort"].count(":") != 1:
            raise ValueError(f"invalid hostPort value `{new['hostPort']}`")
        new["host"], new["port"] = new.pop("hostPort").split(":")
    return new
