"""Check the links of a built site, and play each of its demos to the end."""

import argparse
import sys
from pathlib import Path

from tests.support.chromium import chromium
from tests.support.site.links import read_site
from tests.support.site.playing import site_problems


def main() -> None:
    parser = argparse.ArgumentParser(prog="python -m tests.support.site", description=__doc__)
    parser.add_argument("folder", type=Path)
    folder = parser.parse_args().folder
    if not any(folder.glob("demos/*.html")):
        parser.error(f"{folder} has no demos; run `make site`")
    with chromium(full_frame_rate=True, level="") as browser:
        problems = list(site_problems(browser, read_site(folder)))
    if problems:
        sys.exit("\n".join(problems))
    print("No problems.")


if __name__ == "__main__":
    main()
