"""Finds the delimiter of a here-document in a line of a script or a lesson."""

import re

HERE_DOCUMENT = re.compile(r"""(?<!<)<<-? *["']?([A-Za-z_]\w*)""")
