"""Templates that are invalid or too expensive end in an error. `cli/recorded/output.txt` covers the valid ones."""

import pytest

from core.lib.apimachinery.templates import budget
from core.lib.apimachinery.templates.budget import TemplateError
from core.lib.kube.go.tabwriter import align
from core.terminal.kubectl.printers.formats import CustomColumns, template_printer
from core.terminal.kubectl.printers.sorting import sort_order

pytestmark = pytest.mark.quick

OBJECT = {"kind": "Pod", "list": [{"n": number, "tags": ["a", "b"]} for number in range(5)], "text": "x" * 100}
NESTED = "{{range $.list}}" * 8 + "{{end}}" * 8
ERRORS = [
    ("jsonpath", "{.list[5]}", "array index out of bounds: index 5, length 5"),
    ("jsonpath", "{.list[3:1]}", "starting index 3 is greater than ending index 1"),
    ("jsonpath", "{.list[::0]}", "step must be > 0"),
    ("jsonpath", "{.kind[0]}", "string is not array or slice"),
    ("jsonpath", '{.list[?(@.n=="1")]}', "incompatible types for comparison"),
    ("jsonpath", "{.list[?(@.n=1)]}", "unrecognized filter operator ="),
    ("jsonpath", '{.list[?(@.tags[*]=="a")]}', "can only compare one element at a time"),
    ("jsonpath", "{.list[?(@.n", "unterminated filter"),
    ("jsonpath", "{end}", "not in range"),
    ("jsonpath", "{kind}", "unrecognized identifier kind"),
    ("jsonpath", r'{"\q"}', "invalid syntax"),
    ("jsonpath", "{range .list}" * 40, "can be nested 32 levels deep"),
    ("jsonpath", "{..n}" * 200, "can visit"),
    ("jsonpath", "{.text}" * 200, "can produce"),
    ("go-template", "{{.kind", "unclosed action"),
    ("go-template", "{{if .kind}}", "unexpected EOF"),
    ("go-template", "a{{end}}", "unexpected {{end}}"),
    ("go-template", "{{$other}}", "undefined variable"),
    ("go-template", "{{.kind.name}}", "can't evaluate field name"),
    ("go-template", "{{index .list 9}}", "index out of range: 9"),
    ("go-template", "{{len}}", "wrong number or type of arguments"),
    ("go-template", '{{printf "%e" 1}}', "does not support %e"),
    ("go-template", '{{define "a"}}{{end}}', 'does not support "define"'),
    ("go-template", "{{" + "(" * 40 + "1" + ")" * 40 + "}}", "can be nested 32 levels deep"),
    ("go-template", NESTED, "can visit"),
    ("go-template", "{{$a := .text}}" + "{{$a := print $a $a}}" * 40, "can produce"),
]


@pytest.mark.parametrize(("form", "template", "message"), ERRORS, ids=[f"{row[0]}: {row[2]}" for row in ERRORS])
def test_template_fails_with_its_reason(
    form: str, template: str, message: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(budget, "STEPS_MAX", 1_000)
    monkeypatch.setattr(budget, "TEXT_MAX", 10_000)
    with pytest.raises(TemplateError) as raised:
        template_printer(form, template)(OBJECT)
    assert message in str(raised.value).replace(template, "")


def test_custom_columns_print_their_headers_once() -> None:
    columns = CustomColumns("KIND:kind,N:.list[1:3].n", has_headers=True)
    assert [columns(OBJECT), columns(OBJECT)] == ["KIND   N\nPod    1,2\n", "Pod   1,2\n"]


@pytest.mark.parametrize("values", [[None, "web-2", "web-10", "x"], ["900m", "1", "1Ki", "2k"], [-1, 2.5, 10]])
def test_sort_order_is_natural_for_names_and_numeric_for_quantities(values: list[object]) -> None:
    objects = [{"v": value} for value in reversed(values)]
    assert [objects[position]["v"] for position in sort_order(objects, ".v")] == values


def test_a_line_without_tabs_starts_new_columns() -> None:
    assert align(["a:\t1", "long:\t2", "Title", "b:\t3"]) == "a:     1\nlong:  2\nTitle\nb:  3\n"
