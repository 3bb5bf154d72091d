"""Keeps a workstation's copy of a home directory in step with the database.

Changes are stored before the terminal shows what follows them. A learner can have several copies, one for each open
cluster, so each copy reloads before a command if another has changed the directory. New lines of the history are the
exception: they are stored in batches, which leave the revision as it is, so each reload reads that one file.

A clone of a course kit is one row. Only a path that differs from the kit has another: a whiteout, if it was deleted.
"""

from base64 import b64encode
from collections.abc import Sequence

from django.contrib.auth.models import User
from django.db import transaction
from django.db.models import F, Q, QuerySet

from core.kubernetes.runtime.layers import BUILT_AT
from core.lib.language import marked, tr
from core.linux.kernel.encoding import from_bytes, from_text, to_bytes, to_text
from core.linux.kernel.filesystem import FileSystem
from core.linux.kernel.indexed_tree import IndexedTree
from core.linux.kernel.inodes import DIRECTORY, FILE, SYMLINK, WHITEOUT, Inode, Tree, child_of, parent_of
from core.linux.kernel.spec import Mount
from core.models import Cluster, Enrollment, Exam, Home, HomeFile, StudentHome
from core.models.homes import homes_with_id
from core.models.prepared import prepared
from core.terminal.kits.kit import Kit
from core.terminal.kits.storage import load
from core.terminal.kubectl.cli.kubeconfig import Kubeconfig
from core.terminal.workstation import history
from core.terminal.workstation.backups import changed_files, exceeds_quota, free_directory
from core.terminal.workstation.history import HISTORY
from core.terminal.workstation.image import HOME, UID
from core.terminal.workstation.kit_files import KitData, children_of, tree_of
from core.terminal.workstation.limits import HOME_BYTES, HOME_FILES
from core.terminal.workstation.pending_lines import HOME_KEY, Line, read_with

FULL = marked("your home directory can hold {size} MiB in {count} files; to free space, delete files with rm")
PATHS_PER_QUERY = 900
OWN_DIRECTORY = Inode(DIRECTORY, mode=0o755, uid=UID, gid=UID, mtime=BUILT_AT)


def home_of_user(user: User | None) -> int:
    """Return the id of a user's home directory, or of the local user's."""
    return Home.objects.get_or_create(owner=f"user/{user.pk}" if user else "local", defaults={"user": user})[0].pk


def home_of_student(enrollment: Enrollment, others: Sequence[Enrollment] = ()) -> int:
    """Return the id of a student's home directory.

    `others` are the students of other classes that the same browser is signed in as. One with the same name and student
    ID is the same person, and shares the directory. These matter because several people can use one browser.
    """
    if (own := StudentHome.objects.filter(student=enrollment).first()) is not None:
        return own.home_id
    with transaction.atomic():
        same_person = [
            other
            for other in others
            if (other.name.casefold(), other.student_id) == (enrollment.name.casefold(), enrollment.student_id)
        ]
        shared = StudentHome.objects.filter(student__in=same_person).order_by("-student").first()
        home = shared.home if shared else Home.objects.get_or_create(owner=f"student/{enrollment.pk}")[0]
        return StudentHome.objects.get_or_create(student=enrollment, defaults={"home": home})[0].home_id


def create_exam_home(exam: Exam) -> int:
    """Give an exam an empty home directory, which replaces the learner's own in its clusters. Return its id."""
    return Home.objects.create(owner=f"exam/{exam.pk}", exam=exam).pk


def home_of_exam(exam: Exam) -> int | None:
    """Return the id of an exam's home directory. Only an exam that has ended can lack one."""
    return Home.objects.filter(exam=exam).values_list("pk", flat=True).first()


def files_of_student(enrollment: Enrollment) -> dict[str, str]:
    """Return the content of a student's files in Base64, by path, for the export of personal data."""
    homes = Home.objects.filter(Q(students__student=enrollment) | Q(exam__student__enrollment=enrollment))
    stored = HomeFile.objects.filter(home__in=homes, kind=FILE, kit=None).select_related("home")
    rows = [*stored.order_by("home", "path"), *filter(None, (_current_history(home.pk) for home in homes))]
    return {_exported_path(row): b64encode(bytes(row.content) + bytes(row.zeros)).decode() for row in rows}


def _exported_path(row: HomeFile) -> str:
    directory = row.home.owner if row.home.exam_id else "~"
    return directory + to_text(row.path)


def kubeconfig_path(cluster: Cluster) -> str:
    """Return the path of the cluster's own kubeconfig in a home directory."""
    return f"/.kube/config-{cluster.name}"


def kubeconfig_files(cluster: Cluster, login: str) -> Tree:
    """Return the cluster's own kubeconfig, and `~/.kube/config` as a link to it."""
    path, content = kubeconfig_path(cluster), Kubeconfig.initial(cluster, login).encode()
    return {
        "/.kube": OWN_DIRECTORY,
        "/.kube/config": Inode(SYMLINK, HOME + path, 0o777, UID, UID, BUILT_AT),
        path: Inode(FILE, from_bytes(content), 0o600, UID, UID, BUILT_AT),
    }


def store_history(lines: list[Line]) -> None:
    """Add lines to the stored histories. Lock their `Home` rows first."""
    homes = {line.home for line in lines}
    stored = {row.home_id: row for row in HomeFile.objects.filter(home__in=homes, path=HISTORY)}
    rows = [_extend_history(stored.get(home), [line for line in lines if line.home == home]) for home in homes]
    fields = ["content", "zeros", "modified"]
    HomeFile.objects.bulk_create(filter(None, rows), update_conflicts=True, unique_fields=["pk"], update_fields=fields)


def history_of(home_id: int) -> str:
    """Return the content of a home directory's history, including the lines that wait for their batch."""
    row = _current_history(home_id)
    return from_bytes(bytes(row.content)) if row else ""


def _current_history(home_id: int) -> HomeFile | None:
    rows, lines = read_with(HOME_KEY.format(home_id), lambda: _stored_history(home_id))
    return _extend_history(rows[0] if rows else None, lines)


@prepared
def _stored_history(home_id: int) -> QuerySet[HomeFile]:
    return HomeFile.objects.filter(home=home_id, path=HISTORY)


def _extend_history(row: HomeFile | None, lines: list[Line]) -> HomeFile | None:
    """Return the row with the lines added, or None if the history is not a plain file."""
    if row and (row.kind != FILE or row.kit_id):
        return None
    for line in lines:
        if line.history_text is not None:
            row = row or HomeFile(home_id=line.home, path=HISTORY, kind=FILE, mode=history.MODE)
            before = from_bytes(bytes(row.content))
            after = history.extended(before, line.history_text, line.wall, is_continuation=line.is_continuation)
            row.content, row.zeros, row.modified = to_bytes(after), 0, line.wall
    return row


class HomeDirectory:
    """The files of one `Home` in memory. The methods raise DatabaseError, and Home.DoesNotExist if it was deleted."""

    def __init__(self, home_id: int, defaults: Tree | None = None) -> None:
        """`defaults` appear where no file is stored, and are stored once they change."""
        self.id, self._defaults = home_id, defaults or {}
        self._tree = IndexedTree({"/": OWN_DIRECTORY})
        self._overlay: Tree = {}
        self._revision: int | None = None
        self._kits: dict[str, Kit] = {}  # keeps them loaded, so that other copies share their inodes
        self.has_changes = False
        self._copies_directory = ""  # of the changes that cannot be stored at their own paths
        self.copies: dict[str, str] = {}  # the path of each such change → that of its copy, or "" if it did not fit

    def files(self) -> Tree:
        """Return a copy of the files in memory."""
        return dict(self._tree)

    def add(self, files: Tree) -> None:
        """Write files in memory, replacing what is at their paths. `files` must include their directories."""
        for path, inode in sorted(files.items()):
            if path in self._tree and self._tree[path].kind == DIRECTORY:
                if inode.kind == DIRECTORY:
                    continue
                self.remove(path)
            self._tree[path] = inode
            self.has_changes = True

    def remove(self, path: str) -> Tree:
        """Remove a file or a whole directory in memory, and return what was there."""
        removed = {each: inode for each, inode in self._tree.items() if f"{each}/".startswith(f"{path}/")}
        for each in removed:
            self._tree.pop(each)
            self.has_changes = True
        return removed

    def back_up(self, files: Tree, directory: str = "") -> list[str]:
        """Write a copy of `files` in memory, by default into a new `~/backup-N`. Return the paths of the copies."""
        copies = _below(directory or free_directory(self._tree), files)
        self.add(_with_parents(copies))
        return sorted(copies)

    def has_space_for(self, files: Tree, directory: str = "") -> bool:
        """Return whether `back_up` would stay within the quota."""
        return not exceeds_quota(self._tree | _with_parents(_below(directory or free_directory(self._tree), files)))

    def _keep_copies(self, files: Tree) -> None:
        """All copies of one scene or one pause share a directory, so that a loop of writes cannot fill the quota."""
        if not files:
            return
        if self._copies_directory not in self._tree:
            self._copies_directory = free_directory(self._tree)
        fits = self.has_space_for(files, self._copies_directory)
        if fits:
            self.back_up(files, self._copies_directory)
        self.copies |= {path: self._copies_directory + path if fits else "" for path in files}

    def _unsaved_files(self) -> Tree:
        files = {path: self._tree[path] for path in self._tree.previous if path in self._tree and path != HISTORY}
        return changed_files(files, {path: inode for path, inode in self._tree.previous.items() if inode})

    def replace(self, files: Tree) -> None:
        """Like `add`, but also remove every other file that is not an unchanged part of a kit."""
        for path, inode in self.files().items():
            if path != "/" and path not in files and not isinstance(inode.data, KitData):
                self._tree.pop(path)
                self.has_changes = True
        self.add(files)

    def set_overlay(self, files: Tree) -> None:
        """From the next reload, show `files` in place of the stored ones. Changes to them are stored in `~/backup-N`."""
        own = ("/", HISTORY, "/.bashrc", "/.kube")
        self._overlay = {path: inode for path, inode in files.items() if path not in own}
        self._revision, self._copies_directory = None, ""

    def add_to_history(self, files: FileSystem, text: str, *, is_continuation: bool) -> bool:
        """Add a line in memory, and return whether a batch has to store it, because `save` will not."""
        before, changes = self._tree.get(HISTORY), (dict(self._tree.previous), self.has_changes)
        history.add(files, text, is_continuation=is_continuation)
        if self._tree.get(HISTORY) == before or (before and isinstance(before.data, KitData)):
            return False
        self._tree.previous, self.has_changes = changes
        return True

    def mount(self) -> Mount:
        """Return the file system for the kernel."""
        return Mount(
            HOME,
            "home directory",
            lambda: self._tree,
            "/dev/vdb",
            capacity=HOME_BYTES,
            on_change=lambda: setattr(self, "has_changes", True),
            inodes_max=HOME_FILES + 1 + len(self._defaults),
            when_full=from_text(tr(FULL, size=HOME_BYTES >> 20, count=HOME_FILES)),
        )

    def reload(self) -> None:
        """Read the files, if another copy has changed them."""
        self.save()
        if not (homes := homes_with_id(self.id)):
            raise Home.DoesNotExist
        if homes[0].revision != self._revision:
            self._read_files(homes[0].revision)
        if row := _current_history(self.id):
            self._tree[HISTORY] = self._inode_of(row)
            del self._tree.previous[HISTORY]

    def _read_files(self, revision: int) -> None:
        rows = list(HomeFile.objects.filter(home=self.id))
        self._kits = {row.kit_id: load(row.kit_id) for row in rows if row.kit_id}
        tree = _with_kit_files({"/": OWN_DIRECTORY} | {row.path: self._inode_of(row) for row in rows})
        for path in list(tree):  # one copy can delete a directory while another adds a file to it
            while path != "/" and (path := parent_of(path)) not in tree:
                tree[path] = OWN_DIRECTORY
        for path, inode in self._defaults.items():
            if tree[parent_of(path)].kind == DIRECTORY:
                tree.setdefault(path, inode)
        self._tree, self._revision = IndexedTree(tree), revision
        self.add(self._overlay)
        self._tree.previous.clear()
        self.has_changes = False

    def discard_changes(self) -> None:
        """Return to the stored files, and add a copy of the changed ones in memory."""
        changed = self._unsaved_files()
        self.has_changes, self._revision = False, None
        self.reload()
        self._keep_copies(changed)

    def end_copies(self) -> None:
        """Use a new directory for the next discarded changes."""
        if not self._overlay:
            self._copies_directory = ""

    def save(self) -> None:
        """Store the files that have changed."""
        if not self.has_changes:
            return
        if self._overlay:
            self._keep_copies({path: inode for path, inode in self._unsaved_files().items() if path in self._overlay})
        self._overlay = {path: self._tree.get(path, inode) for path, inode in self._overlay.items()}
        paths = self._changed_paths()
        with transaction.atomic():
            home = Home.objects.filter(pk=self.id)
            home.update(revision=F("revision") + 1)
            revision = home.values_list("revision", flat=True).get()
            for start in range(0, len(paths), PATHS_PER_QUERY):
                HomeFile.objects.filter(home=self.id, path__in=paths[start : start + PATHS_PER_QUERY]).delete()
            HomeFile.objects.bulk_create(self._row_of(path) for path in paths if self._needs_row(path))
        self._revision = revision if self._revision == revision - 1 else None
        self._tree.previous.clear()
        self.has_changes = False

    def _changed_paths(self) -> list[str]:
        """A change to a cloned directory also changes which of its children need rows."""
        paths = set(self._tree.previous)
        for path, previous in self._tree.previous.items():
            for inode in (previous, self._tree.get(path)):
                paths.update(child_of(path, name) for name in children_of(inode))
        return sorted(paths - self._overlay.keys())

    def _needs_row(self, path: str) -> bool:
        from_kit = children_of(self._tree.get(parent_of(path))).get(path.rpartition("/")[2])
        return self._tree.get(path) is not from_kit

    def _row_of(self, path: str) -> HomeFile:
        inode = self._tree.get(path) or Inode(WHITEOUT)
        kit, content = (inode.data.digest, inode.data.path) if isinstance(inode.data, KitData) else (None, inode.data)
        fields = {"kind": inode.kind, "zeros": inode.zeros, "mode": inode.mode, "modified": inode.mtime}
        return HomeFile(home_id=self.id, path=path, kit_id=kit, content=to_bytes(content), **fields)

    def _inode_of(self, row: HomeFile) -> Inode:
        data = from_bytes(bytes(row.content))
        if row.kit_id:
            data = tree_of(self._kits[row.kit_id])[data].data
        return Inode(row.kind, data, row.mode, UID, UID, row.modified, row.zeros)


def _below(directory: str, files: Tree) -> Tree:
    return {directory + path: inode for path, inode in files.items()}


def _with_parents(files: Tree) -> Tree:
    tree = dict(files)
    for path in files:
        while (path := parent_of(path)) != "/":
            tree.setdefault(path, OWN_DIRECTORY)
    return tree


def _with_kit_files(stored: Tree) -> Tree:
    """Add the files that cloned directories stand for, and apply the whiteouts."""
    tree, pending = dict(stored), list(stored)
    while pending:
        directory = pending.pop()
        for name, inode in children_of(tree[directory]).items():
            if (path := child_of(directory, name)) not in tree:
                tree[path] = inode
                pending.append(path)
    return {path: inode for path, inode in tree.items() if inode.kind != WHITEOUT}
