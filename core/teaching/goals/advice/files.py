"""Says how the student's home directory differs from a goal that asks for a file."""

from core.lib.language import noted
from core.linux.kernel.encoding import from_text, to_text
from core.linux.kernel.inodes import FILE, Inode, Tree
from core.teaching.exercise_format.clauses import FileGoal
from core.teaching.goals.advice.differences import as_text
from core.teaching.goals.advice.near_misses import Advice, is_stated, similar_file
from core.teaching.goals.advice.spelling import similar_line
from core.teaching.goals.observations import quote

NO_FILE = noted("The file {verbatim} does not exist.")
OTHER_FILE = noted("The file {name} does not exist, but {verbatim} does. Check the name and the directory.")
NO_TEXT = noted("The file {name} does not contain “{verbatim}”.")
OTHER_TEXT = noted("The file {name} exists, but lacks the text that this goal needs.")
EMPTY_FILE = noted("The file {name} is empty. Check what your command prints without the redirection.")
FILE_START = noted("{reason} The file begins with: {verbatim}")
SIMILAR_LINE = noted("{reason} The most similar line is: {verbatim}")


def file_advice(goal: FileGoal, files: Tree, lesson: str, *, since: float | None, is_visitor: bool) -> Advice | None:
    """The home directory also has the files of other labs, so only those from `since` count. None means all."""
    path, name = from_text(goal.path), f"~{goal.path}"
    recent = {each: inode for each, inode in files.items() if since is None or inode.mtime >= since}
    if path in files and goal.contains:
        sentence = NO_TEXT if is_stated(goal.contains, lesson) else OTHER_TEXT
        text = sentence.format(name=name, verbatim=goal.contains)
        if not is_visitor and files[path].kind == FILE:
            text = _with_content(text, goal, files[path])
        return Advice(text, (goal.path[1:],)) if path in recent else None
    if (other := similar_file(recent, goal.path)) and not is_stated(other[1:], lesson):
        return Advice(OTHER_FILE.format(name=name, verbatim=quote(f"~{other}")), (goal.path[1:],))
    return Advice(NO_FILE.format(verbatim=name), (goal.path[1:],)) if since is None else None


def _with_content(reason: str, goal: FileGoal, file: Inode) -> str:
    if line := similar_line(to_text(file.data), goal.contains):
        return SIMILAR_LINE.format(reason=reason, verbatim=as_text(line))
    start = as_text(to_text(file.data.strip()[:80]))
    return FILE_START.format(reason=reason, verbatim=start) if start else EMPTY_FILE.format(name=f"~{goal.path}")
