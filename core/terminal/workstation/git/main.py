"""Parses and runs the commands of `git`."""

import posixpath
from functools import partial

from core.lib.language import marked, tr
from core.linux.kernel.encoding import from_text, to_bytes, to_text
from core.linux.kernel.filesystem import FileSystem
from core.linux.kernel.inodes import DIRECTORY, Inode, parent_of
from core.terminal.kits.addresses import DEFAULT_REFS, address_of
from core.terminal.kits.kit import MOUNT, Kit
from core.terminal.kits.storage import load
from core.terminal.kubectl.cli.arguments import Command, Grammar
from core.terminal.kubectl.cli.invocation import Failed
from core.terminal.kubectl.cli.line import Refused
from core.terminal.kubectl.cli.running import report_failure
from core.terminal.kubectl.threads import compute, in_thread
from core.terminal.workstation.bulk_changes import change_files
from core.terminal.workstation.git.worktree import FATAL, Worktree
from core.terminal.workstation.kit_files import original_files, tree_of
from core.terminal.workstation.process import ClientProcess

NO_HISTORY = marked("a course kit has a repository's files, but not its history")
NO_BRANCH = marked("the course kit does not have the branch or tag {ref} of this repository")
NO_SWITCH = marked(
    "{ref} is not a file of this clone. For another branch of the course kit, use: git clone -b {ref} URL"
)
OTHER_KIT = marked("this directory was not cloned from the course kit of this cluster")
HELP = marked("This git works on the repositories of a course kit, without commits. Commands: {verbs}")

VERBS = {
    "clone": "branch/b= depth= single-branch recursive recurse-submodules quiet/q",
    "pull": "ff-only rebase/r",
    "status": "short/s",
    "diff": "",
    "restore": "",
    "checkout": "",
    "version": "",
    "help": "",
}
HISTORY = (
    "add",
    "branch",
    "commit",
    "fetch",
    "init",
    "log",
    "merge",
    "push",
    "reset",
    "show",
    "stash",
    "switch",
    "tag",
)
GIT = Grammar("git", VERBS, "help/h version", dict.fromkeys(HISTORY, NO_HISTORY))


async def git(process: ClientProcess) -> int:
    """Run one command."""
    return await report_failure(process, _run(process))


def cloned_directory(kit: Kit | None, source: str, ref: str) -> str | None:
    """Return the kit's directory that `git clone` copies, or None."""
    if kit is None:
        return None
    return "" if source.rstrip("/") == MOUNT and ref in DEFAULT_REFS else kit.repository(source, ref)


async def _run(process: ClientProcess) -> int:
    command = GIT.parse(process.args)
    if command.has("version") or command.verb == "version":
        output = "git version 2.39.5 (simulated)\n"
    elif command.has("help") or command.verb in ("", "help"):
        output = from_text(tr(HELP, verbs=", ".join(VERBS)) + "\n")
    elif command.verb == "clone":
        output = await _clone(process, command)
    elif command.verb == "pull":
        output = await _pull(process, command)
    else:
        output = await process.with_files(partial(_in_worktree, command, tr(NO_SWITCH, ref="".join(command.names[:1]))))
    await process.write(to_bytes(output))
    return 0


async def _clone(process: ClientProcess, command: Command) -> str:
    names, ref = (*command.names, *command.rest), command.value("branch")
    if len(names) not in (1, 2):
        raise Failed("fatal: Too many arguments." if names else "fatal: You must specify a repository to clone.", 129)
    source, kit = names[0], await process.downloads.refresh_kit()
    if kit is None or (directory := cloned_directory(kit, source, ref)) is None:
        is_known = cloned_directory(kit, source, "") is not None
        raise Failed(f"fatal: {tr(NO_BRANCH, ref=ref) if is_known else process.downloads.refusal(source)}", FATAL)
    own_name = kit.name if source.startswith(MOUNT) else posixpath.basename(address_of(source)).removesuffix(".git")
    target = names[1] if names[1:] else own_name
    root = (await compute(partial(tree_of, kit)))[from_text(f"/{directory}")]
    await process.make_directory(posixpath.dirname(target.rstrip("/")))
    await process.with_files(partial(_place_clone, from_text(target), root))
    if not command.has("quiet"):
        notice = f"cluster-viz: {kit.folder.notice}\n" if kit.folder.left_out and not directory else ""
        await process.write_error(f"Cloning into '{target}'...\ndone.\n{notice}".encode())
    return ""


def _place_clone(target: str, root: Inode, files: FileSystem) -> None:
    path, found = files.resolve(target)
    if found is not None and (found.kind != DIRECTORY or files.listdir(path) or path in files.overlay.mounts):
        raise Failed(
            f"fatal: destination path '{to_text(target)}' already exists and is not an empty directory.", FATAL
        )
    change_files(files, parent_of(path), dict(original_files(path, root)))


async def _pull(process: ClientProcess, command: Command) -> str:
    for ref in set(command.names) - {"origin", *DEFAULT_REFS}:
        raise Refused(tr(NO_BRANCH, ref=ref))
    source, kit = (await process.with_files(Worktree.find)).source, await process.downloads.refresh_kit()
    cloned = await in_thread(partial(load, source.digest))
    is_related = kit is not None and (kit.name == cloned.name or kit.config.git.keys() & cloned.config.git.keys())
    if kit is None or not is_related or to_text(source.path[1:]) not in kit.directories:
        raise Refused(tr(OTHER_KIT))
    return await process.with_files(partial(_merge, (await compute(partial(tree_of, kit)))[source.path]))


def _merge(upstream: Inode, files: FileSystem) -> str:
    worktree = Worktree.find(files)
    changes, names = worktree.merged(upstream)
    change_files(files, worktree.root, changes)
    return "Fast-forward\n" + "".join(f" {name}\n" for name in names) if names else "Already up to date.\n"


def _in_worktree(command: Command, no_switch: str, files: FileSystem) -> str:
    worktree, paths = Worktree.find(files), [from_text(path) for path in (*command.names, *command.rest)]
    if command.verb == "status":
        return worktree.status(is_short=command.has("short"))
    if command.verb == "diff":
        return worktree.diff(paths)
    if command.verb == "checkout" and command.names:
        if paths[0] in DEFAULT_REFS and not paths[1:] and worktree.source.path == "/":
            return f"Already on '{paths[0]}'\n"
        if posixpath.normpath(posixpath.join(files.cwd, paths[0])) not in worktree.original:
            raise Refused(no_switch)
    if not paths:
        raise Failed("fatal: you must specify path(s) to restore", FATAL)
    change_files(files, worktree.root, worktree.restored(paths))
    return ""
