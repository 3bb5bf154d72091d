"""Translates the names of states, Raft roles and request stages for display. Stored data keeps the English names."""

from core.lib.language import marked, tr

TERMS = {
    word: word
    for word in (
        # of a process, a machine or a container
        marked("running"),
        marked("stopped"),
        marked("paused"),
        marked("created"),
        marked("exited"),
        marked("waiting"),
        marked("terminated"),
        # of an etcd member
        marked("leader"),
        marked("follower"),
        marked("candidate"),
        marked("pre-candidate"),
        marked("learner"),
        # where a request passes
        marked("authentication"),
        marked("authorization"),
        marked("decode"),
        marked("mutating admission"),
        marked("defaulting"),
        marked("validation"),
        marked("validating admission"),
        marked("registry"),
        # where a packet does
        marked("process"),
        marked("routing"),
        marked("outside"),
        marked("resolver"),
    )
} | {"wire": marked("network link"), "fault": marked("injected fault")}
"""The value in stored data → its label."""


def term(word: str) -> str:
    """Return the label of a stored value, such as `running`, in the current language. An unknown value is unchanged."""
    return tr(TERMS[word]) if word in TERMS else word
