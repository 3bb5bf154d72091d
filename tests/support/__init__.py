"""The code that tests, benchmarks and tools share. They import nothing else from `tests`."""

import os

os.environ["CLUSTER_VIZ_STRICT"] = "1"  # so that the guard hides no exception from a test or a tool
