"""A no-break space from a web page is invisible, so the error names it and its line."""

import re
from pathlib import Path

import pytest

from core.kubernetes.runtime.descriptions.parser import parse
from core.teaching.parsing.fields import read_fields
from core.teaching.parsing.problems import BadLab
from core.terminal.kits import config
from core.terminal.kits.config import BadFiles

pytestmark = pytest.mark.quick

LAB = ["title: Tea", "about: Brew it.", "cluster:", "  workers: 2", "  members: 1", "minutes: 5"]


@pytest.mark.parametrize("number", [1, 2, 4, 5, 6])
def test_a_lab_names_the_space_after_a_key(number):
    lines = list(LAB)
    lines[number - 1] = lines[number - 1].replace(": ", ":\xa0")
    with pytest.raises(BadLab, match=f"lab.yaml:{number + 10}: this line has a no-break space"):
        read_fields(Path("lab.yaml"), "\n".join(lines) + "\n", line=11)


def test_a_space_in_a_value_is_text():
    read_fields(Path("lab.yaml"), "title: 5\xa0%\n")
    with pytest.raises(BadLab, match="invalid or unsupported YAML"):
        read_fields(Path("lab.yaml"), "title: 5\xa0%\nabout: a: b\n")


@pytest.mark.parametrize("line", ['name\xa0= "a"', 'name =\xa0"a"', '\xa0name = "a"', 'name = "a"\xa0'])
@pytest.mark.parametrize(("read", "error"), [(parse, ValueError), (config._parse, BadFiles)])
def test_an_image_description_and_a_kit_name_the_space(read, error, line):
    with pytest.raises(error, match=re.escape("line 2: this line has a no-break space")):
        read(f'other = "5\xa0%"\n{line}\n')
