"""Keeps the credentials of a cluster out of its copies: objects, history, files, variables, logs and images.

An export loses the signatures of ServiceAccount tokens, and a new cluster signs those tokens again. Both lose the tokens of
kubeconfigs and the signatures of client certificates, which are valid only for the original.
"""

import hashlib
import logging
import re
import secrets
from collections.abc import Callable, Iterable
from dataclasses import replace
from functools import cache, cached_property, partial
from typing import Any

from django.db import transaction

from core.kubernetes.apiserver.access import clientcertificates, command_tokens, tokens
from core.kubernetes.apiserver.access.kubeconfig import INSTRUCTOR_PREFIX
from core.kubernetes.runtime.built.manifest import digest_of
from core.lib.kube.objects import Obj
from core.models import ApiToken, Cluster, ClusterObject, Image, ImageRecord
from core.models.fields import dump_json, load_json
from core.models.turns import turn
from core.simulator.engine.history.encoded_text import WORD_MIN, Rewriter
from core.simulator.engine.lifecycle.checkpoint import Checkpoint, Restrict, Table, put
from core.simulator.engine.nodes.image_store import DIGEST

logger = logging.getLogger(__name__)

JWT = re.compile(r"(eyJhbGci[\w-]{1,200}+\.eyJ[\w-]{1,8192}+\.)([\w-]{342})", re.ASCII)
STATIC_TOKEN = re.compile(rf"[\w-]{{{WORD_MIN},}}", re.ASCII)
COLUMNS = ("value", "data", "content")  # that can hold what a user wrote
REISSUED_MAX = 2000  # tokens of one cluster; each takes about a millisecond


def without_credentials(checkpoint: Checkpoint) -> Checkpoint:
    """Return a checkpoint that can leave the server."""
    return _rewritten(checkpoint, _Redaction().rewriter)


def redacted(value: Any) -> Any:
    """Return a JSON value that can leave the server."""
    return load_json(_Redaction().rewriter.in_json(dump_json(value)))


def put_with_own_credentials(checkpoint: Checkpoint, name: str, restrict: Restrict | None = None) -> Cluster:
    """Create a cluster, as `put` does, whose ServiceAccount tokens are its own."""
    (row,) = checkpoint.cluster
    issuer = _Issuer(Cluster(signing_key=row["signing_key"]))
    checkpoint = _rewritten(checkpoint, _Redaction(issuer.reissue).rewriter)
    own_row = checkpoint.cluster.with_values(signing_key=issuer.cluster.signing_key)
    return put(replace(checkpoint, cluster=own_row), name, pk=issuer.cluster.pk, restrict=restrict)


class _Issuer:
    """Signs tokens for a cluster that is not stored yet, so that the search for them holds no lock."""

    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster
        self._count = 0

    def reissue(self, claims: Obj) -> str:
        if self.cluster.pk is None:
            self.cluster.pk = _reserve_id()
            self.cluster.signing_key = self.cluster.signing_key or tokens.new_key()
        self._count += 1
        return tokens.sign(self.cluster, claims) if self._count <= REISSUED_MAX else ""


class _Redaction:
    """Replaces each credential with text of the same length, so that offsets in files and buffers stay valid."""

    def __init__(self, reissue: Callable[[Obj], str] = lambda claims: "") -> None:
        self.rewriter = Rewriter(self._replace_word, clientcertificates.without_signature)
        self._reissue = reissue
        self._cached_jwt = cache(self._replace_jwt)

    @cached_property
    def _digests(self) -> set[str]:
        return set(ApiToken.objects.values_list("digest", flat=True)) | command_tokens.digests()

    def _replace_word(self, word: str) -> str:
        word = JWT.sub(lambda found: self._cached_jwt(*found.groups()), word)
        return STATIC_TOKEN.sub(self._replace_static_token, word)

    def _replace_jwt(self, signed: str, signature: str) -> str:
        token = signed + signature
        if (claims := tokens.unverified_claims(token)) is None:
            return token
        new = self._reissue(claims)
        return new if len(new) == len(token) else signed + _filler(signature)

    def _replace_static_token(self, found: re.Match[str]) -> str:
        word = found[0]
        for secret in (word[:WORD_MIN], word[-WORD_MIN:]):
            digests = (hashlib.sha256((prefix + secret).encode()).hexdigest() for prefix in ("", INSTRUCTOR_PREFIX))
            if not self._digests.isdisjoint(digests):
                word = word.replace(secret, _filler(secret))
        return word


def _filler(secret: str) -> str:
    return "REDACTED".ljust(len(secret), "A")


def _rewritten(checkpoint: Checkpoint, rewriter: Rewriter) -> Checkpoint:
    """The current objects go before the history, so that it cannot use up the limits."""
    parts = dict(checkpoint.parts)
    digests = _new_digests(parts.get(ImageRecord, ()), rewriter)
    rewrite = partial(_rewritten_text, rewriter, digests)
    if digests:
        parts[ImageRecord] = _rewritten_column(parts[ImageRecord], "name", rewrite)
        parts[Image] = _rewritten_column(parts[Image], "reference", rewrite)
    for model in sorted(parts, key=lambda model: model is not ClusterObject):
        for column in set(COLUMNS).intersection(parts[model].columns):
            parts[model] = _rewritten_column(parts[model], column, rewrite)
    if rewriter.is_exhausted:
        logger.warning("A copy of a cluster has too much encoded data to search, so it may contain credentials")
    return replace(checkpoint, parts=parts)


def _new_digests(records: Iterable[dict[str, Any]], rewriter: Rewriter) -> dict[str, str]:
    """Return the digests that change with the content of built images: of layers, of images, and in the registry."""
    digests: dict[str, str] = {}
    for record in sorted(records, key=lambda record: record["kind"] != ImageRecord.Kind.LAYER):
        if (content := _rewritten_text(rewriter, digests, record["content"])) != record["content"]:
            old, new = digest_of(record["content"]), digest_of(content)
            digests |= {old: new, digest_of(old): digest_of(new)}
    return digests


def _rewritten_text(rewriter: Rewriter, digests: dict[str, str], text: str) -> str:
    text = rewriter.in_json(text)
    return DIGEST.sub(lambda found: digests.get(found[0], found[0]), text) if digests else text


def _rewritten_column(table: Table, column: str, rewrite: Callable[[str], str]) -> Table:
    index, rows = table.columns.index(column), []
    for row in table.rows:
        old = row[index] if isinstance(row[index], str) else dump_json(row[index])
        new = rewrite(old)
        rows.append(row if new == old else (*row[:index], new, *row[index + 1 :]))
    return Table(table.columns, tuple(rows))


def _reserve_id() -> int:
    """Neither database assigns the ID of a deleted cluster again."""
    with turn(), transaction.atomic():
        reserved = Cluster.objects.create(name=secrets.token_hex(16), clock_base=0, clock_anchor=0)
        Cluster.objects.filter(pk=reserved.pk).delete()
    return reserved.pk
