"""Who the process of a container is: its numbers, and the names that its image has for them.

What the pod says goes before the image's USER, as containerd does it (`pkg/oci`: WithUser, WithAdditionalGIDs). A group that
nobody names is that of the user in the image's `/etc/passwd`, and root's where the user is not in it.
"""

from collections.abc import Mapping
from functools import lru_cache
from typing import Any

from core.kubernetes.runtime.built.images import base_of
from core.kubernetes.runtime.capabilities import DEFAULT_CAPABILITIES, kept
from core.kubernetes.runtime.images import Image
from core.kubernetes.runtime.records import User
from core.kubernetes.runtime.rootfs import file_of
from core.linux.programs.accounts import GROUP, PASSWD, Accounts, parse_accounts


@lru_cache(maxsize=256)
def accounts_of(image: Image) -> Accounts:
    """Return the users and groups in an image's /etc/passwd and /etc/group."""
    base, changed = (base_of(image.manifest), image.manifest.accounts) if image.manifest else (image, {})
    return parse_accounts(*(changed.get(path, file_of(base, path)) for path in (PASSWD, GROUP)))


def user_of(image: Image, context: Mapping[str, Any]) -> User | None:
    """Whom the container runs as; `context`: its security context over the pod's. None: nobody knows."""
    return _user_of(image, context) if context else _default_user(image)


@lru_cache(maxsize=256)
def _default_user(image: Image) -> User | None:
    return _user_of(image, {})


def _user_of(image: Image, context: Mapping[str, Any]) -> User | None:
    name, _, group = image.user.partition(":")
    asked, accounts = context.get("runAsUser"), accounts_of(image)
    if asked is None:
        uid = accounts.uid_of(name or "0") if image.known else None
        if uid is None:
            return None
    else:
        uid, group = int(asked), ""
    listed = accounts.user(uid)
    gid = int(context.get("runAsGroup", accounts.gid_of(group) or (listed.gid if listed and not group else 0)))
    more = {gid, *context.get("supplementalGroups", ()), *([context["fsGroup"]] if "fsGroup" in context else ())}
    if listed is not None and context.get("supplementalGroupsPolicy") != "Strict":
        more.update(each.gid for each in accounts.groups if listed.name in each.members)
    has = kept(context)
    return User(uid, gid, tuple(sorted(more)), tuple(name for name in DEFAULT_CAPABILITIES if name not in has))
