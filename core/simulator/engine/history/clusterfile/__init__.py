"""Reads and writes cluster files (`.cvz`), which exports, saved checkpoints and lab submissions all use.

A file is JSON lines in gzip, so `zcat FILE.cvz | head -1 | jq` describes it. The first line is the header: the format
and its version, the cluster's name, the purpose of the file, and the cluster's own row with its clock. Each table
follows as one line with its name, fields and row count, and then one line for each row. Values do not depend on the
database, so a file from SQLite opens on PostgreSQL.

A file never has the ServiceAccount signing key. Secrets are ordinary objects, so it includes them. Before a file leaves the
server, `core.simulator.engine.history.credentials` removes the cluster's own credentials.

- `layout.py`: the tables and fields
- `writing.py`: checkpoint → file
- `container.py`: gzip, or what a browser or archiver made of it → lines
- `reading.py`: file → checkpoint, with types and limits checked
- `consistency.py`: checks that the rows of an untrusted file form a valid cluster
- `tasks.py`: checks the processes and files of its containers
- `failed_calls.py`: checks the recorded reasons of failed calls

Start with: `reading.py`.
"""

from core.simulator.engine.history.clusterfile.consistency import examine
from core.simulator.engine.history.clusterfile.layout import SUFFIX, Header
from core.simulator.engine.history.clusterfile.reading import BadFile, Source, read, read_header, unpacked
from core.simulator.engine.history.clusterfile.writing import opening, packed, parts, write

__all__ = [
    "SUFFIX",
    "BadFile",
    "Header",
    "Source",
    "examine",
    "opening",
    "packed",
    "parts",
    "read",
    "read_header",
    "unpacked",
    "write",
]
