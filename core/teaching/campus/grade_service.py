"""The client of a platform's Assignment and Grade Services."""

import secrets
from datetime import UTC, datetime
from functools import lru_cache
from hashlib import sha256
from http import HTTPStatus
from typing import Any
from urllib.parse import urlencode

import jwt
import orjson
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat, load_pem_private_key
from jwt.algorithms import RSAAlgorithm

from core.lib.language import tr
from core.models import IdentityProvider, OutgoingScore
from core.teaching.campus.endpoints import EndpointError, fetch_json, origin_of, send
from core.teaching.classes.grading.grades import minutes_late

SCORE_SCOPE = "https://purl.imsglobal.org/spec/lti-ags/scope/score"
SCORE_TYPE = "application/vnd.ims.lis.v1.score+json"
CANVAS_SUBMISSION = "https://canvas.instructure.com/lti/submission"
ASSERTION_SECONDS = 300
CLOCK_SKEW = 60  # seconds; a platform refuses an assertion that was issued in its future


@lru_cache(maxsize=32)
def public_key(private_pem: str) -> dict[str, Any]:
    """Return the public half of our key as a JWK."""
    key = RSAAlgorithm.to_jwk(RSAAlgorithm(RSAAlgorithm.SHA256).prepare_key(private_pem), as_dict=True)
    key_id = sha256(key["n"].encode()).hexdigest()[:16]
    return {"kty": "RSA", "alg": "RS256", "use": "sig", "kid": key_id, "n": key["n"], "e": key["e"]}


@lru_cache(maxsize=32)
def public_pem(private_pem: str) -> str:
    """Return the public half of our key as PEM, for a platform that cannot fetch the keyset."""
    key = load_pem_private_key(private_pem.encode(), None).public_key()
    return key.public_bytes(Encoding.PEM, PublicFormat.SubjectPublicKeyInfo).decode()


def access_token(platform: IdentityProvider, now: float) -> str:
    """Request a token that may post scores. Raises EndpointError."""
    audience = platform.options["token_audience"] or platform.token_url
    claims = {"iss": platform.client_id, "sub": platform.client_id, "aud": audience, "jti": secrets.token_hex()}
    claims |= {"iat": int(now) - CLOCK_SKEW, "exp": int(now) + ASSERTION_SECONDS}
    key = jwt.Key.load(platform.secret, "RS256")
    form = {
        "grant_type": "client_credentials",
        "client_assertion_type": "urn:ietf:params:oauth:client-assertion-type:jwt-bearer",
        "client_assertion": jwt.encode(claims, key, headers={"kid": public_key(platform.secret)["kid"]}),
        "scope": SCORE_SCOPE,
    }
    token = fetch_json(platform.token_url, urlencode(form).encode()).get("access_token")
    if not token:
        raise EndpointError(f"POST {platform.token_url}: the response has no access_token", HTTPStatus.OK)
    return str(token)


def post_score(platform: IdentityProvider, token: str, score: OutgoingScore, now: float) -> bool:
    """Send one score, or withdraw it. Return whether the platform took it as a new submission. Raises EndpointError.

    Canvas refuses a submission beyond its allowed attempts, even one that it already has. It then gets only the points.
    """
    if problem := host_problem(platform, score.link.line_item):
        raise EndpointError(problem, HTTPStatus.FORBIDDEN)
    path, mark, query = score.link.line_item.partition("?")
    url = f"{path.rstrip('/')}/scores{mark}{query}"
    headers = {"Authorization": f"Bearer {token}", "Content-Type": SCORE_TYPE}
    if score.is_new_submission:
        try:
            send(url, _body(score, now, is_new=True), headers)
        except EndpointError as error:
            if error.status != HTTPStatus.UNPROCESSABLE_ENTITY or "allowed attempts" not in str(error):
                raise
        else:
            return True
    send(url, _body(score, now, is_new=False), headers)
    return False


def host_problem(platform: IdentityProvider, line_item: str) -> str:
    """Return why no score may go to this grade column, or an empty string."""
    try:
        origin = origin_of(line_item)
    except ValueError as error:
        return str(error)
    if origin in platform.options["score_origins"]:
        return ""
    return tr("no score is sent until the operator registers the platform with --score-origin {origin}", origin=origin)


def _body(score: OutgoingScore, now: float, *, is_new: bool) -> bytes:
    """Without the extension, Canvas counts every score as an attempt. Older versions also read the date only there."""
    body: dict[str, Any] = {
        "userId": score.identity.subject,
        "timestamp": _timestamp(now),
        "activityProgress": "Initialized",
        "gradingProgress": "NotReady",
        CANVAS_SUBMISSION: {"new_submission": is_new},
    }
    if score.points is not None:
        body |= {"activityProgress": "Completed", "gradingProgress": "FullyGraded"}
        body |= {"scoreGiven": score.points, "scoreMaximum": score.maximum}
    if score.handed_in is not None:
        submitted = _timestamp(_submitted(score.handed_in, score.link.target.due))
        body["submission"] = {"submittedAt": submitted}
        body[CANVAS_SUBMISSION]["submitted_at"] = submitted
    return orjson.dumps(body)


def _submitted(handed_in: float, due: float | None) -> float:
    """The gradebook accepts the whole due minute, but a platform counts seconds."""
    return handed_in if due is None or minutes_late(handed_in, due) else min(handed_in, due)


def _timestamp(time: float) -> str:
    return datetime.fromtimestamp(time, UTC).isoformat(timespec="milliseconds")
