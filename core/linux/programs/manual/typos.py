"""Recognizes mistyped options of the programs that `real.toml` lacks. An option that might exist is not a typo."""

from collections.abc import Iterable

NAME_MIN, NAME_MAX = 5, 60  # shorter names of real options often differ in one letter
NC_LETTERS = "46CDFGHIKMNOPRSTUVWXZbcdefghiklmnopqrstuvwxz"  # of the OpenBSD, traditional and BusyBox variants
IP_INITIALS = "046BDIMNVabcdefhijlnoprst"  # with which the options of iproute2 start
PS_OPTIONS = ("columns", "context", "cumulative", "deselect", "forest", "format", "headers", "no-header", "no-headings")
PS_ALIASES = ("noheader", "noheaders", "noheading", "noheadings", "heading", "headings", "header")


def is_typo(option: str, known: Iterable[str]) -> bool:
    """Return whether an option is one keystroke away from a known long name."""
    name, names = option.lstrip("-").partition("=")[0], set(known)
    if name in names or len(name) > NAME_MAX:
        return False
    variants = _deletions(name)
    return any(len(each) >= NAME_MIN and variants & _deletions(each) for each in names)


def typo_error(program: str, option: str, known: Iterable[str]) -> str:
    """Return the error of yq or of procps's ps for a mistyped long option, or nothing."""
    if program == "yq" and is_typo(option, known):
        return f"Error: unknown flag: {option.partition('=')[0]}"
    if program == "ps" and is_typo(option, (*known, *PS_OPTIONS, *PS_ALIASES)):
        return "error: unknown gnu long option\n\nUsage:\n ps [options]"
    return ""


def _deletions(name: str) -> set[str]:
    return {name, *(name[:index] + name[index + 1 :] for index in range(len(name)))}
