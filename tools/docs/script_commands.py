"""The table of commands in docs/reference/scripts.md. The interpreter's tables say which exist, and where they work."""

from core.simulator.engine.injection.dispatch import VERBS
from core.teaching.authoring.solutions import player
from core.teaching.demos.commands import DEMO_WORDS
from core.teaching.scripts import actions

FAULT = "kill"  # its row stands for every fault verb
DESCRIPTIONS = {
    "$": ("LINE", "Runs a shell line, even one that starts with a word of this table, as in `$ kill %1`"),
    "file": ("web.yaml", "Writes the input to a relative path, without showing it to an audience"),
    "run": ("30s", "Lets these seconds of cluster time pass"),
    "settle": ("", "Waits until the cluster has [settled](#waiting)"),
    "within": ("60s EXPRESSION", "Waits for an [expression](labs.md#expressions) to be true, or fails after this time"),
    "let": ("name = EXPRESSION", "Stores a value as `{name}`, and as `answers.name` for expressions"),
    "by-hand": ("bind default/web-* worker-2", "Sends one [action of a role](#do-a-job-by-hand) that is taken over"),
    "follow-advice": ("scheduler", "Does [by hand](#do-a-job-by-hand) what the role's real loop would do now"),
    FAULT: ("etcd-0", "Injects a fault. Every other [fault verb](faults.md#targets-and-verbs) works too."),
    "begin": ("", "Prints the title of the current step"),
    "next": ("", "Continues to the next step. The current one must already be solved, or have no commands."),
    "open in Solution": ("STEP", "Skips ahead to the step with this id or title"),
    "answer": ("WORDS", "Answers with a key, a number, keys in order or a name. A program goes in the input."),
    "judge": ("", "Prints the result of the current step"),
    "hint": ("", "Prints the next hint"),
    "facts": ("", "Prints each prediction with its correct answer"),
    "members": ("", "Prints the etcd members"),
    "apply": ("", "Applies the input in the editor of a `make` step"),
    "edit": ("RESOURCE/NAMESPACE/NAME", "Opens an object in the editor"),
    "save": ("", "Replaces the lines that have the same fields as the input lines, and saves the object"),
    "speed": ("10", "Sets the speed of the clock, which starts at 5. 0 pauses it."),
    "open in Demo": ("node/worker-1", "Opens a panel"),
    "level": ("overview", "Sets the [level of detail](labs.md#layout-level-and-highlights) from this scene on"),
    "layout": ("terminal", "Arranges the panes from this scene on"),
    "parts": ("etcd", "Opens [parts](dashboard.md#parts) until the next `parts` or `level`. `none` closes them."),
    "highlight": ("pod/default/web-*", "Draws a ring around each subject during this scene"),
    "focus": ("service/default/web", "Shows these [subjects](labs.md#layout-level-and-highlights) during this scene"),
    "browse": (
        "shop.example.com/cart",
        "Loads the address in the Browser pane when this scene ends, and shows it during this scene",
    ),
    "reconciliation": (
        "replicaset deployments/default/web",
        "Draws [one reconciliation](#draw-a-reconciliation) when this scene ends",
    ),
}
"""Command → example arguments and effect. A command with two meanings has the keys `COMMAND in SCRIPT`."""


def as_table() -> str:
    """Return a row for each command. Raises KeyError for one without a description."""
    rows = [_row(word, "All") for word in actions.WORDS if word == FAULT or word not in VERBS]
    for script, words in (("Solution", player.WORDS), ("Demo", DEMO_WORDS)):
        rows += [_row(word, script) for word in words if word not in actions.WORDS]
    return "\n".join(("| Command | Works in | Effect |", "|---|---|---|", *rows))


def _row(word: str, script: str) -> str:
    arguments, effect = DESCRIPTIONS.get(word) or DESCRIPTIONS[f"{word} in {script}"]
    command = f"{word} {arguments}".rstrip()
    return f"| `{command}` | {script} | {effect} |"
