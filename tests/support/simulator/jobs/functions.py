"""Functions that the tests run as jobs."""

import os
import resource
import sys
import time


def hold(release):
    yield os.getpid(), os.getppid()
    while not os.path.exists(release):
        time.sleep(0.02)
    yield "released"


def spin():
    resource.setrlimit(resource.RLIMIT_CPU, (1, 60))
    while True:
        pass


def main_module():
    return sys.modules["__main__"].__spec__.name
