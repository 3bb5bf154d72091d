import sys

from tests.support.moved import MovedHelperFinder

sys.meta_path.append(MovedHelperFinder())
