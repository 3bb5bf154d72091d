"""States and roles. In data they stay English, for code compares them and styles go by them; `term` is for the reader."""

from core.language import marked, tr

TERMS = frozenset(
    (
        # of a process, a machine or a container
        marked("running"),
        marked("stopped"),
        marked("paused"),
        marked("created"),
        marked("exited"),
        # of an etcd member
        marked("leader"),
        marked("follower"),
        marked("candidate"),
        marked("pre-candidate"),
        marked("learner"),
    )
)


def term(word: str) -> str:
    """A state or a role as a label, in the language that is spoken now; any other word as it is."""
    return tr(word) if word in TERMS else word
