"""Service account tokens: JWTs signed by the cluster's own RSA key, bound to an audience and, if asked, to an object.

A token expires in cluster time. Its claims are in client time, and a private claim holds the difference between the two.
Reference: pkg/serviceaccount/{claims,jwt}.go, KEP-1205.
"""

import base64
import hashlib
import random
import uuid
from collections.abc import Sequence
from functools import lru_cache
from typing import Any

import jwt

from core.lib.kube.objects import Obj
from core.lib.kube.requests import service_account
from core.lib.kubeadm import keys
from core.models import Cluster

ISSUER = "https://kubernetes.default.svc.cluster.local"
ALGORITHM = "RS256"
KEY_BITS = 2048
CLOCK_OFFSET = "cluster-viz.dev/clock-offset"
ISSUED_AFTER = "cluster-viz.dev/issued-after"  # the last revocation; `iat` is unusable, because a reset sets it back
CLUSTER_MARK = "-9d41b7"  # in the last group of `jti`, before the number of the cluster


class BadToken(Exception):
    """Not a valid token of this cluster; the message says why."""


class RejectedToken(BadToken):
    """This cluster issued the token, but does not accept it. A TokenReview reports the message."""


def signing_key(cluster: Cluster) -> str:
    """The cluster's private key in PEM; made when first needed, because making it takes a tenth of a second."""
    if not cluster.signing_key:
        Cluster.objects.filter(pk=cluster.pk, signing_key="").update(signing_key=new_key())
        cluster.signing_key = Cluster.objects.values_list("signing_key", flat=True).get(pk=cluster.pk)
    return cluster.signing_key


def new_key() -> str:
    """Return a new signing key in PEM."""
    return str(keys.new_rsa_key(KEY_BITS))


def issue(
    cluster: Cluster,
    account: Obj,
    *,
    audiences: Sequence[str],
    seconds: int,
    now: float,
    draw: random.Random,
    bound: dict[str, Any] | None = None,
    clock_offset: int = 0,
) -> str:
    """A token of the service account `account`. `bound`: {"pod": {"name", "uid"}} and the like."""
    meta = account["metadata"]
    private: dict[str, Any] = {"namespace": meta["namespace"]} | (bound or {})
    private["serviceaccount"] = {"name": meta["name"], "uid": meta["uid"]}
    issued = int(now) + clock_offset
    claims = {
        "aud": list(audiences),
        "exp": issued + seconds,
        "iat": issued,
        "iss": ISSUER,
        "jti": str(uuid.UUID(int=draw.getrandbits(128), version=4)),
        "kubernetes.io": private,
        "nbf": issued,
        "sub": service_account(meta["namespace"], meta["name"]).name,
    }
    if clock_offset:
        claims[CLOCK_OFFSET] = clock_offset
    if cluster.credentials_revoked is not None:
        claims[ISSUED_AFTER] = cluster.credentials_revoked
    return sign(cluster, claims)


def sign(cluster: Cluster, claims: Obj) -> str:
    """Return a token with these claims, whose ID names the cluster."""
    pem = signing_key(cluster)
    claims = claims | {"jti": str(claims.get("jti")).rpartition("-")[0] + _id_suffix(cluster)}
    headers = {"kid": key_id(pem), "typ": ""}  # no `typ`, as in Kubernetes
    key = jwt.Key.load(keys.jwt_keys(pem)[0], ALGORITHM)
    return jwt.encode(claims, key, headers=headers)


def verify(cluster: Cluster, token: str, audiences: Sequence[str], now: float) -> dict[str, Any]:
    """The claims of a valid token for one of `audiences`. Raises BadToken."""
    if not cluster.signing_key:
        raise BadToken("no token was ever issued")
    try:
        claims: dict[str, Any] = jwt.decode(
            token,
            jwt.Key.load(keys.jwt_keys(cluster.signing_key)[1], ALGORITHM),
            issuer=ISSUER,
            # The times are virtual, so they are not for the library to compare with the wall clock.
            options={
                "verify_aud": False,
                "verify_exp": False,
                "verify_nbf": False,
                "verify_iat": False,
                "require": ["exp", "sub", "aud"],
            },
        )
    except (jwt.PyJWTError, ValueError, RecursionError) as error:
        raise BadToken(str(error)) from None
    if not isinstance(claims["exp"], int) or now + claims.get(CLOCK_OFFSET, 0) >= claims["exp"]:
        raise RejectedToken("service account token has expired")
    if not set(audiences) & set(claims["aud"]):
        own, asked = (" ".join(f'"{name}"' for name in names) for names in (claims["aud"], audiences))
        raise RejectedToken(f"token audiences [{own}] is invalid for the target audiences [{asked}]")
    return claims


def unverified_claims(token: str) -> Obj | None:
    """Return the claims of any cluster's ServiceAccount token, or None for other text."""
    try:
        claims: Obj = jwt.decode(token, options={"verify_signature": False})
    except jwt.PyJWTError, ValueError, RecursionError:
        return None
    return claims if claims.get("iss") == ISSUER else None


def is_foreign(cluster: Cluster, token: str) -> bool:
    """Return whether another cluster may have issued a token. A fork has its original's key, so `verify` accepts both."""
    claims = unverified_claims(token)
    return claims is not None and not str(claims.get("jti")).endswith(_id_suffix(cluster))


def _id_suffix(cluster: Cluster) -> str:
    """Return the suffix of a token's ID that identifies the cluster, because a real token has no claim for that."""
    return f"{CLUSTER_MARK}{cluster.pk & 0xFFFFFF:06x}"


def jwks(cluster: Cluster) -> Obj:
    """The public key as `/openid/v1/jwks` shows it."""
    pem = signing_key(cluster)
    modulus, exponent = keys.rsa_numbers(pem)
    return {
        "keys": [
            {
                "use": "sig",
                "kty": "RSA",
                "kid": key_id(pem),
                "alg": ALGORITHM,
                "n": _base64(modulus.to_bytes((modulus.bit_length() + 7) // 8, "big")),
                "e": _base64(exponent.to_bytes(3, "big")),
            }
        ]
    }


@lru_cache(maxsize=64)
def key_id(pem: str) -> str:
    """The name of a key: the SHA-256 of its public half."""
    return _base64(hashlib.sha256(keys.public_half(pem)).digest())


def _base64(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).decode().rstrip("=")
