"""A database that takes no writes: a read-only file system, a full disk, a replica, or a lock that is held for too long.

Everything else that a database can raise is a mistake of ours or a loss of connection, and stays what it is. Work goes on
by itself once writes are taken again: whoever failed tries anew, from what the database says.
Sources: sqlite.org/rescode.html, PostgreSQL's appendix of error codes.
"""

import errno
import logging
from collections.abc import Iterator
from contextlib import contextmanager

from django.db import DatabaseError, OperationalError

from core.lib.language import noted

logger = logging.getLogger(__name__)

READ_ONLY = noted("the database is read-only, so changes fail until you make it writable")
FULL = noted("the database's disk is full, so changes fail until you free some space")
DISK_FULL = noted("the server's disk is full, so the server cannot write a file until you free some space")
BUSY = noted("the server is too busy to write to its database; try again in a moment")
AGAIN = "the database accepts writes again"
SQLITE = {
    "SQLITE_READONLY": READ_ONLY,
    "SQLITE_FULL": FULL,
    "SQLITE_IOERR_WRITE": FULL,
    "SQLITE_IOERR_FSYNC": FULL,
    "SQLITE_BUSY": BUSY,
}
POSTGRES = {"25006": READ_ONLY, "53100": FULL}  # read_only_sql_transaction, disk_full


class NotWritable(OperationalError):
    """The database takes no writes; the message says why."""


def refusal(error: BaseException) -> str:
    """Why no write is taken, in one sentence; empty when `error` says something else."""
    if isinstance(error, NotWritable):
        return str(error)
    if isinstance(error, OSError) and error.errno in (errno.ENOSPC, errno.EDQUOT):
        return DISK_FULL
    cause = error.__cause__ or error
    name = str(getattr(cause, "sqlite_errorname", ""))
    return next((why for code, why in SQLITE.items() if name.startswith(code)), "") or POSTGRES.get(
        str(getattr(cause, "sqlstate", "")), ""
    )


@contextmanager
def naming_refusals() -> Iterator[None]:
    """Raises NotWritable for what the database says in many ways."""
    try:
        yield
    except NotWritable:
        raise
    except DatabaseError as error:
        if why := refusal(error):
            raise NotWritable(why) from error
        raise


class RefusalLog:
    """What a process has said of it: one warning when it begins, one line when it is over."""

    def __init__(self) -> None:
        self.why = ""

    def refused(self, error: NotWritable) -> None:
        """Log a refusal when it is a new one: there may be hundreds a second."""
        if self.why != str(error):
            self.why = str(error)
            logger.warning("%s", self.why)

    def taken(self) -> None:
        """Log that the database writes again, if it did not."""
        if self.why:
            self.why = ""
            logger.warning("%s", AGAIN)
