"""Build the static site: a first page, the demos and the manual."""

import argparse
import sys
import tempfile
from concurrent.futures import BrokenExecutor
from pathlib import Path

from tools.site.environment import set_up_django
from tools.site.folder import BuildError, check_replaceable, replace_site


def build(folder: Path, names: list[str], scratch: str) -> None:
    """Do the quick steps first, so that their errors appear before the demos run."""
    check_replaceable(folder)
    set_up_django(scratch)
    from tools.site.demos import demo_files, select_demos
    from tools.site.pages import page_files

    scripts = select_demos(names)
    print("Rendering the manual", flush=True)
    files = page_files(scripts)
    print("Recording the demos", flush=True)
    files |= demo_files(scripts, scratch)
    replace_site(folder, files)
    print(f"Wrote {len(files)} files. Open {folder / 'index.html'}, or copy the folder to a static host.")


def main() -> None:
    """Run the command line."""
    parser = argparse.ArgumentParser(prog="python -m tools.site", description=__doc__)
    parser.add_argument("folder", type=Path, help="where to write the site")
    parser.add_argument("demos", nargs="*", default=[], help="the demos to include (default: all)")
    options = parser.parse_args()
    try:
        with tempfile.TemporaryDirectory(prefix="cluster-viz-site-") as scratch:
            build(options.folder.resolve(), options.demos, scratch)
    except (BuildError, BrokenExecutor, OSError) as error:
        sys.exit(f"The site was not built: {error}")
    except KeyboardInterrupt:
        sys.exit(130)


if __name__ == "__main__":
    main()
