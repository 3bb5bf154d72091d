"""Runs a class's common forms of `kubectl apply` with the built-in kubectl.

The real kubectl cannot take over after a write, so every check precedes the first request.
"""

import re
from functools import partial
from typing import Any

from django.conf import settings
from django.db import DatabaseError

from core.kubernetes.apiserver.admission.connections import needs_admission
from core.lib.kube.definitions import definition_of
from core.lib.kube.objects import Obj, annotations_of
from core.lib.kube.resources import Resource, find_by_kind
from core.lib.kube.wellknown import LAST_APPLIED
from core.models.running_exams import is_closed_by_exam
from core.simulator.engine.clock import wall_time
from core.terminal.kubectl.cli import builtin
from core.terminal.kubectl.cli.arguments import Command
from core.terminal.kubectl.cli.class_reads import exact_client
from core.terminal.kubectl.cli.sandbox import explain
from core.terminal.kubectl.cli.verified_forms import APPLY, NAME, form_of
from core.terminal.kubectl.cli.verified_manifests import is_mergeable, is_verified_object, read_documents
from core.terminal.kubectl.client import Client
from core.terminal.kubectl.errors import Refused, Unverified
from core.terminal.kubectl.manifest.documents import DOCUMENTS_MAX
from core.terminal.kubectl.process import Process
from core.terminal.kubectl.threads import in_thread

MANIFESTS_MAX = 128 << 10  # characters; the real kubectl parses larger input outside the web process


async def answer(process: Process, command: Command) -> int | None:
    """Apply the manifests and return the exit status, or return None if the command needs the real kubectl."""
    if not (settings.BUILT_IN_READS and process.cluster.guest and form_of(command, (APPLY,))):
        return None
    try:
        client = await in_thread(partial(_check, process, command))
    except Unverified:
        return None
    try:
        return await builtin.run_verb(builtin.Backend(process), client, command)
    except DatabaseError as error:
        raise Refused(explain(error)) from None


def _check(process: Process, command: Command) -> Client:
    """Return the client that applies the manifests. Raises Unverified."""
    client = exact_client(process, command)
    client.unverified_if(command.names or not command.text or len(command.text) > MANIFESTS_MAX)
    server = client.entry.server
    client.unverified_if(needs_admission(server.cache) or server.has_webhooks)  # kubectl retries their status 429
    client.unverified_if(is_closed_by_exam(process.cluster.pk, wall_time()))
    documents = [document for manifest in command.manifests for document in read_documents(manifest.text)]
    client.unverified_if(len(documents) > DOCUMENTS_MAX)
    for document in documents:
        row, namespace, name = _target(command, document)
        stored = server.cache.get(row.name, namespace, name)
        client.unverified_if(stored and not _can_patch(row, stored))
    return client


def _target(command: Command, document: Any) -> tuple[Resource, str, str]:
    """Return the resource, namespace and name of a document. Raises Unverified."""
    row = isinstance(document, dict) and find_by_kind(str(document.get("apiVersion")), str(document.get("kind")))
    if not row or row.stored_as or row.plural not in APPLY.kinds.split() or not is_verified_object(row, document):
        raise Unverified
    name = document["metadata"].get("name")
    namespace = document["metadata"].get("namespace", command.value("namespace", command.default_namespace))
    has_valid_path = all(re.fullmatch(NAME, part or "") for part in (namespace, name))
    if not has_valid_path or command.value("namespace", namespace) != namespace:
        raise Unverified
    return row, namespace if row.namespaced else "", name


def _can_patch(row: Resource, stored: Obj) -> bool:
    if (last_applied := annotations_of(stored).get(LAST_APPLIED)) is not None:
        original = read_documents(last_applied)[0] if last_applied.startswith("{") else {}
        if not is_verified_object(row, original):
            return False
    content = {name: value for name, value in stored.items() if name not in ("metadata", "status")}
    return is_mergeable(content, definition_of(row))
