"""Finds the changes to what the simulator makes of an application. No real cluster has these settings."""

from collections.abc import Iterator, Sequence
from contextlib import suppress

from core.kubernetes.runtime.annotations import ANNOTATION, SETTINGS
from core.kubernetes.runtime.built.manifest import SCRATCH, Manifest
from core.kubernetes.runtime.descriptions.configmaps import LAB, SHARED_NAMESPACE, SOURCES
from core.kubernetes.runtime.descriptions.parser import KEY, PREFIX
from core.kubernetes.runtime.images import PullError, description_for, full_name, resolve
from core.kubernetes.runtime.records import Config
from core.lib.kube import stand_ins
from core.lib.kube.objects import Key, Obj, annotations_of, controller_of, is_deleting, key_of
from core.lib.kube.overwritten import before_overwrite
from core.lib.kube.pods import runtime_uid, template_of
from core.lib.kube.users import RESOURCES, USERS, users_of
from core.lib.language import noted
from core.simulator.engine.loop.host import Host
from core.teaching.drills.tampering.override import ANNOTATIONS, DESCRIPTIONS, IMAGES, REPLACED, Override, Write
from core.terminal.kubectl.manifest.resources import row_of

OWN_DESCRIPTION = noted("The check ignores your change to the image description in the ConfigMap {name}.")
OLD_DESCRIPTION = noted("The Pod {name} runs with a changed image description. Undo the change, and replace the Pod.")
OWN_IMAGE = noted("The Pod {name} runs an image of your own in place of {image}.")
OWN_STAND_IN = noted("The Pod {name} runs a stand-in in place of {image}, which cannot be pulled.")
OWN_ANNOTATION = noted("You changed the annotation {annotation} of the {kind} {name}, which only the simulator reads.")
OWN_USERS = noted("The check ignores the simulated users that you added to the {kind} {name}.")


class Simulation:
    """Compares a cluster with `originals`, the manifests of its exercise."""

    def __init__(self, host: Host, originals: Sequence[Obj]) -> None:
        self.host, self.cache = host, host.server.cache
        self.originals = {(obj["kind"], key_of(obj)): obj for obj in originals}

    def overrides(self) -> Iterator[Override]:
        """Yield all differences. The ConfigMaps come before the Pods that have read them."""
        described = [obj for obj in (*self.originals.values(), *self.cache.all("configmaps")) if is_description(obj)]
        for key in sorted(set(map(key_of, described))):
            yield from self._changed_description(key)
        yield from self._containers()
        yield from self._annotations()
        yield from self._users()

    def is_replaced(self, reference: str, manifest: str, namespace: str = "") -> bool:
        """Return whether a built or retagged image has the name of a published or described one."""
        with suppress(PullError):
            if manifest and (resolve(reference).known or self._description(namespace, reference)):
                built = Manifest.from_text(manifest)
                return bool(built.steps) or built.base == SCRATCH or full_name(built.base) != full_name(reference)
        return False

    def _configmap(self, namespace: str, name: str) -> Obj | None:
        """Return a ConfigMap as the teacher provided it. The manifests lack those of a class, a kit and the server."""
        if namespace == SHARED_NAMESPACE and name in SOURCES and name != LAB:
            current = self.cache.get("configmaps", namespace, name)
            return current and before_overwrite(current)
        return self.originals.get(("ConfigMap", Key(namespace, name)))

    def _description(self, namespace: str, reference: str) -> str:
        return description_for(reference, namespace, lambda _, within, name: self._configmap(within, name))

    def _changed_description(self, key: Key) -> Iterator[Override]:
        current, original = self.cache.get("configmaps", *key), self._configmap(*key)
        data = (current or {}).get("data") or {}
        if data != ((original or {}).get("data") or {}):
            restored = original and (current or original) | {"data": original.get("data") or {}}
            subject, sentence = f"{key} {sorted(data.items())}", OWN_DESCRIPTION.format(name=key.name)
            yield Override(DESCRIPTIONS, subject, sentence, Write("configmaps", current, restored))

    def _containers(self) -> Iterator[Override]:
        """A container keeps the image and the description with which it was created."""
        for pod in self.cache.all("pods"):
            disk = self.host.disks.get(pod["spec"].get("nodeName", ""))
            if disk is not None and not is_deleting(pod):
                own = [each for each in disk.containers.of_pod(str(key_of(pod))) if each.pod_uid == runtime_uid(pod)]
                newest = {each.name: each.config for each in sorted(own, key=lambda each: each.attempt)}
                yield from filter(None, (self._container(pod, config) for config in newest.values()))

    def _container(self, pod: Obj, config: Config) -> Override | None:
        namespace, name = key_of(pod)
        if self.is_replaced(config.image, config.image_manifest, namespace):
            return Override(IMAGES, config.image, OWN_IMAGE.format(name=name, image=config.image), is_violation=True)
        provided = self._configmap(SHARED_NAMESPACE, stand_ins.CONFIGMAP)
        if config.assumed and config.image not in stand_ins.images_in(provided):
            sentence = OWN_STAND_IN.format(name=name, image=config.image)
            return Override(IMAGES, config.image, sentence, is_violation=True)
        image, used = config.image, config.image_description
        if config.image_manifest:
            built = Manifest.from_text(config.image_manifest)
            image, used = built.base, built.description
        if used == self._description(namespace, image) or (config.image_manifest and not used):
            return None
        if not config.image_manifest and (controller_of(pod) or {}).get("kind") in REPLACED:
            return Override(DESCRIPTIONS, f"{image} {used}", undo=Write("pods", pod, None))
        return Override(DESCRIPTIONS, f"{image} {used}", OLD_DESCRIPTION.format(name=name), is_violation=True)

    def _annotations(self) -> Iterator[Override]:
        provided = {each for obj in self.originals.values() for each in _settings(obj)}
        pods = [pod for pod in self.cache.all("pods") if not is_deleting(pod)]
        changed = [(obj, _settings(obj) - provided) for obj in (*self.cache.all("jobs.batch"), *pods)]
        for original in filter(_settings, self.originals.values()):
            if current := self.cache.get(row_of(original).name, *key_of(original)):
                changed.append((current, {(name, "") for name, _ in _settings(original) - _settings(current)}))
        for obj, settings in changed:
            for name, value in sorted(settings):
                sentence = OWN_ANNOTATION.format(annotation=name, kind=obj["kind"], name=key_of(obj).name)
                yield Override(ANNOTATIONS, f"{name}={value}", sentence, is_violation=True)

    def _users(self) -> Iterator[Override]:
        """Users who request a cheap page lower the share of failed requests, and those of a backend raise its rate."""
        if not any(map(users_of, self.originals.values())):
            return
        for resource in RESOURCES:
            for obj in filter(users_of, self.cache.all(resource)):
                original = self.originals.get((obj["kind"], key_of(obj)), {"metadata": {}})
                declared = users_of(original)
                if len(declared) < len(users_of(obj)):
                    annotations = annotations_of(obj) | {USERS: annotations_of(original).get(USERS, "")}
                    undo = Write(resource, obj, obj | {"metadata": obj["metadata"] | {"annotations": annotations}})
                    sentence = OWN_USERS.format(kind=obj["kind"], name=key_of(obj).name)
                    yield Override(ANNOTATIONS, annotations_of(obj)[USERS], sentence, undo)


def is_description(obj: Obj) -> bool:
    """Return whether an object is a ConfigMap that describes images, or that holds the settings of stand-ins."""
    if obj["kind"] != "ConfigMap":
        return False
    namespace, name = key_of(obj)
    is_shared = namespace == SHARED_NAMESPACE and name in (*SOURCES, stand_ins.CONFIGMAP)
    return is_shared or (name.startswith(PREFIX) and KEY in (obj.get("data") or {}))


def _settings(obj: Obj) -> set[tuple[str, str]]:
    """Return the simulator's annotations of a Pod, or of the Pod template of a workload."""
    if obj["kind"] not in (*REPLACED, "CronJob", "Deployment", "Job", "Pod", "ReplicationController"):
        return set()
    annotations = template_of(obj)["metadata"].get("annotations") or {}
    return {
        each for each in annotations.items() if each[0].startswith(ANNOTATION) and each[0].endswith(tuple(SETTINGS))
    }
