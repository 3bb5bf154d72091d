"""Paths as text."""


def base_name(path: str) -> str:
    """Return the last name of a path, as `basename` does."""
    return path.rstrip("/").rpartition("/")[2] or path[:1]


def directory_name(path: str) -> str:
    """Return a path without its last name, as `dirname` does."""
    return path.rstrip("/").rpartition("/")[0].rstrip("/") or ("/" if path.startswith("/") else ".")


def join(directory: str, name: str) -> str:
    """Return the path of a name in a directory."""
    return f"{directory}{name}" if directory.endswith("/") else f"{directory}/{name}"
