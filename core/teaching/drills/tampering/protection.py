"""Undoes a learner's overrides in the copy of a cluster, and keeps them out while a check runs there."""

from collections.abc import Callable, Collection, Iterator, Sequence

from core.lib.kube.errors import Forbidden
from core.lib.kube.objects import Obj, controller_of, key_of
from core.lib.kube.overwritten import ENDPOINT_FIELDS
from core.lib.kube.requests import Credential, Request
from core.lib.kube.resources import ADMISSION
from core.lib.kube.webhooks import MUTATING_WEBHOOKS
from core.lib.language import noted
from core.linux.kernel.encoding import from_text
from core.linux.kernel.trusted_programs import TrustedPrograms
from core.linux.programs.registry import PROGRAMS
from core.teaching.drills.tampering.override import DESCRIPTIONS, IMAGES, MUTATION, STATUS, Override
from core.teaching.drills.tampering.simulation import Simulation, is_description
from core.teaching.drills.tampering.statuses import forged_objects, forgery, misled_jobs
from core.teaching.scripts.virtual_cluster import VirtualCluster

MUTATORS = (f"mutatingadmissionpolicies.{ADMISSION}", MUTATING_WEBHOOKS)
RECOVERY = 15.0  # virtual seconds in which kubelets and controllers report again
NO_WRITES = noted("The cluster does not accept changes.")
OWN_HOSTS = noted("The check ignores the host aliases that you added to a Pod.")
REFUSED = "cluster-viz: a Pod cannot write this object during a check"


def overrides_in(cluster: VirtualCluster, originals: Sequence[Obj]) -> Iterator[Override]:
    """Yield the overrides of a cluster that has started with the manifests `originals`."""
    cache, simulation = cluster.host.server.cache, Simulation(cluster.host, originals)
    cache.catch_up()
    yield from forged_objects(cache)
    yield from misled_jobs(cache)
    yield from simulation.overrides()
    for disk in cluster.host.disks.values():
        yield from (
            Override(IMAGES, each.name) for each in disk.images if simulation.is_replaced(each.name, each.manifest)
        )
    for resource in MUTATORS:
        added = (obj for obj in cache.all(resource) if (obj["kind"], key_of(obj)) not in simulation.originals)
        yield from (Override(MUTATION, f"{resource}/{key_of(obj).name}") for obj in added)


def _is_from_check(request: Request) -> bool:
    return not request.is_component and request.credential is Credential.IN_PROCESS


class Protection:
    """`exemptions` returns the categories and keys of the overrides that belong to the exercise.

    It is costly, so it is called only once the cluster has an override. `notices` say what the check has ignored.
    """

    def __init__(
        self,
        cluster: VirtualCluster,
        originals: Sequence[Obj],
        exemptions: Callable[[], set[str]],
        allow: Collection[str],
    ) -> None:
        self.cluster, self.originals = cluster, originals
        self.notices: list[str] = []
        self._read_exemptions: Callable[[], set[str]] = exemptions
        self._exempt = {DESCRIPTIONS} & {entry.partition(" ")[0] for entry in allow}
        self._mutators: set[str] = set()
        self._found_at_start: list[Override] = []
        self._created: set[str] = set()  # the UIDs of the check's own objects, and of their dependents

    def start(self) -> list[str]:
        """Protect the copy, and return a sentence if that is impossible."""
        overrides, server = self._overrides(), self.cluster.host.server
        self._found_at_start = overrides
        self.notices += [each.sentence for each in overrides if each.sentence and each.undo]
        self._mutators = {each.subject for each in overrides if each.category == MUTATION}
        server.write_filter = self
        self.cluster.host.tasks.kernel.trusted_locate = TrustedPrograms(PROGRAMS, self._provided_files()).locate
        self._remove_images({each.subject for each in overrides if each.category == IMAGES})
        undos = [each.undo for each in overrides if each.undo]
        if writes := {(each.resource, key_of(each.old or each.new or {})): each for each in undos}:
            if not server.overwrite(writes.values()):
                return [NO_WRITES]
            self.cluster.run(RECOVERY)
        return []

    def ignore_added_hosts(self) -> None:
        """Make every container and node ask DNS for the names of other machines."""
        self.cluster.host.tasks.kernel.ignores_added_hosts = True
        if any(pod["spec"].get("hostAliases") for pod in self.cluster.all("pods")):
            self.notices.append(OWN_HOSTS)

    def violations(self) -> list[str]:
        """Return one sentence for each change that cannot be undone. A changed template shows only in a new Pod."""
        found = (*self._found_at_start, *self._overrides())
        return list({each.key: each.sentence for each in reversed(found) if each.is_violation}.values())

    def skips_admission(self, resource: str, name: str, request: Request) -> bool:
        """The learner's mutations apply neither to the check's requests and objects, nor to statuses and endpoints."""
        if f"{resource}/{name}" not in self._mutators:
            return False
        stored = self.cluster.host.server.cache.get(request.resource, request.namespace, request.name)
        is_of_check = _is_from_check(request) or self._belongs_to_check(stored or request.body)
        return is_of_check or request.subresource == "status" or request.resource in ENDPOINT_FIELDS

    def hides_dry_run(self, request: Request) -> bool:
        """A policy must not tell the check's requests from real ones."""
        return _is_from_check(request)

    def check_write(self, resource: str, obj: Obj, request: Request) -> None:
        """Raise Forbidden if a program of the learner, which goes on running in the copy, repeats an override."""
        cache = self.cluster.host.server.cache
        if self._mutators and cache.get(resource, *key_of(obj)) is None:
            self._record_creation(obj, request)
        if request.credential is Credential.IN_PROCESS:
            return
        found = Override(DESCRIPTIONS, "") if is_description(obj) else forgery(resource, obj, cache)
        if found and not self._is_exempt(found):
            raise Forbidden(REFUSED)

    def _record_creation(self, obj: Obj, request: Request) -> None:
        if _is_from_check(request) or self._belongs_to_check(obj):
            self._created.add(obj["metadata"]["uid"])

    def _belongs_to_check(self, obj: object) -> bool:
        if not isinstance(obj, dict) or not obj.get("metadata"):
            return False
        return any(each.get("uid") in self._created for each in (obj["metadata"], controller_of(obj) or {}))

    def _overrides(self) -> list[Override]:
        found = [each for each in overrides_in(self.cluster, self.originals) if not self._is_exempt(each)]
        if found:
            self._exempt |= self._read_exemptions()
            self._read_exemptions = set
        return [each for each in found if not self._is_exempt(each)]

    def _is_exempt(self, override: Override) -> bool:
        if STATUS in self._exempt and override.category.startswith(STATUS):
            return True
        return override.category in self._exempt or override.key in self._exempt

    def _provided_files(self) -> set[tuple[str, str]]:
        """An exercise can mount a script of its own from a ConfigMap."""
        files = (obj.get("data") or {} for obj in self.originals if obj["kind"] == "ConfigMap")
        return {(name, from_text(str(text))) for each in files for name, text in each.items()}

    def _remove_images(self, names: set[str]) -> None:
        for disk in self.cluster.host.disks.values():
            for image in [each for each in disk.images if each.manifest and each.name in names]:
                disk.images.delete(image)
