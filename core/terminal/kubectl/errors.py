"""The error with which the terminal's programs decline a command."""


class Refused(ValueError):
    """The command does not run. The message says why, and what to do instead."""


class Unverified(Exception):
    """The real kubectl may print something else than the built-in one, so it has to run the command."""


class FlagRefused(Refused):
    """The real program also refuses this flag."""
