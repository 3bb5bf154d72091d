"""Users and groups, from the container's /etc/passwd and /etc/group."""

from collections.abc import Iterator
from dataclasses import dataclass
from typing import NamedTuple

from core.linux.kernel.calls import System
from core.linux.kernel.errors import SystemCallError

PASSWD, GROUP = "/etc/passwd", "/etc/group"
DATABASE_MAX = 64 << 10  # bytes of each file that are read
ID_MAX = (1 << 32) - 2


class User(NamedTuple):
    """A line of /etc/passwd."""

    name: str
    uid: int
    gid: int
    home: str
    shell: str


class Group(NamedTuple):
    """A line of /etc/group."""

    name: str
    gid: int
    members: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Accounts:
    """Both databases. The first matching line wins."""

    users: tuple[User, ...]
    groups: tuple[Group, ...]

    def user(self, key: str | int) -> User | None:
        """Return the user with a name or an id."""
        return next((user for user in self.users if key in (user.name, user.uid)), None)

    def group(self, key: str | int) -> Group | None:
        """Return the group with a name or an id."""
        return next((group for group in self.groups if key in (group.name, group.gid)), None)

    def user_name(self, uid: int) -> str:
        """Return a user's name, or the number if there is none."""
        return user.name if (user := self.user(uid)) else str(uid)

    def group_name(self, gid: int) -> str:
        """Return a group's name, or the number if there is none."""
        return group.name if (group := self.group(gid)) else str(gid)

    def uid_of(self, text: str) -> int | None:
        """Return the id for a user's name or number."""
        return user.uid if (user := self.user(text)) else id_of(text)

    def gid_of(self, text: str) -> int | None:
        """Return the id for a group's name or number."""
        return group.gid if (group := self.group(text)) else id_of(text)

    def groups_of(self, user: User) -> list[int]:
        """Return the ids of a user's groups, starting with the primary one."""
        return list(dict.fromkeys([user.gid, *(group.gid for group in self.groups if user.name in group.members)]))


def id_of(text: str) -> int | None:
    """Return the user or group id that `text` spells in digits."""
    return int(text) if text.isascii() and text.isdecimal() and len(text) <= 10 and int(text) <= ID_MAX else None


def parse_accounts(passwd: str, group: str) -> Accounts:
    """Return the accounts in the contents of the two files. Malformed lines are skipped."""
    users = (User(row[0], int(row[2]), int(row[3]), row[5], row[6]) for row in _rows(passwd, 7, ids=2))
    groups = (Group(row[0], int(row[2]), tuple(filter(None, row[3].split(",")))) for row in _rows(group, 4, ids=1))
    return Accounts(tuple(users), tuple(groups))


def read_accounts(system: System) -> Accounts:
    """Return the container's accounts. A file that cannot be read counts as empty."""
    passwd, group = system.once(lambda: [_read(system, PASSWD), _read(system, GROUP)], "accounts")
    system.work((len(passwd) + len(group)) // 256)
    return parse_accounts(passwd, group)


def _read(system: System, path: str) -> str:
    try:
        if system.kind_of(path) != "file":  # reading a device such as /dev/stdin could block
            return ""
        fd = system.open(path)
    except SystemCallError:
        return ""
    content = system.read(fd, DATABASE_MAX)
    system.close(fd)
    return content


def _rows(content: str, fields: int, *, ids: int) -> Iterator[list[str]]:
    rows = (line.split(":") for line in content.split("\n"))
    return (row for row in rows if len(row) == fields and None not in map(id_of, row[2 : 2 + ids]))
