"""Lets a pass over stored data continue after an item that cannot be read."""

import errno
import logging
from collections.abc import Iterator
from contextlib import contextmanager

from django.db import InterfaceError, OperationalError

logger = logging.getLogger(__name__)


@contextmanager
def skipping_unreadable(item: str) -> Iterator[None]:
    """Log an error in the block, and continue after it.

    An unreachable database or a full disk is no fault of the item. That error is raised, so that a retry includes the item.
    """
    try:
        yield
    except Exception as error:
        is_disk_full = isinstance(error, OSError) and error.errno in (errno.ENOSPC, errno.EDQUOT)
        if is_disk_full or isinstance(error, OperationalError | InterfaceError):
            raise
        logger.exception("Skipping %s", item)
