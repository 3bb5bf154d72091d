"""Go's flags and durations. The expected values are those of Go 1.26 and pflag 1.0.10."""

import pytest

from core.kubernetes.kubelet.startup.options import OptionError, read_options
from core.lib.kube.go.duration import format_duration, parse_duration, parse_nanoseconds
from core.lib.kube.go.flags import FlagError, FlagSet, Syntax, declare
from core.linux.programs.control_plane import flags as control_plane
from core.linux.programs.servers.golang import seconds_of

pytestmark = pytest.mark.quick

FLAGS = declare("all/a quiet/q num/n=INT out/o=TEXT wait=DURATION hosts=STRINGS")
FLAG, PFLAG, CLI = Syntax.FLAG, Syntax.PFLAG, Syntax.CLI


@pytest.mark.parametrize(
    ("syntax", "line", "values", "operands"),
    [
        (FLAG, "-all x --num=1", {"all": "true"}, ["x", "--num=1"]),
        (FLAG, "--num 0x1f -all=F -- -quiet", {"num": "31", "all": "false"}, ["-quiet"]),
        (FLAG, "-out -all", {"out": "-all"}, []),
        (PFLAG, "x -aqn5 - --all false", {"all": "true", "quiet": "true", "num": "5"}, ["x", "-", "false"]),
        (PFLAG, "-a=0 -o= -n 017 -- -q", {"all": "false", "out": "=", "num": "15"}, ["-q"]),
        (PFLAG, "--hosts a --hosts=b,c --num=1 --num=1_0", {"hosts": "a,b,c", "num": "10"}, []),
        (CLI, "-aq --o json -num=2", {"all": "true", "quiet": "true", "out": "json", "num": "2"}, []),
    ],
)
def test_a_command_line(syntax, line, values, operands):
    parsed = FlagSet(syntax, FLAGS).parse(line.split())
    assert parsed.values == values
    assert parsed.operands == operands


@pytest.mark.parametrize(
    ("syntax", "line", "message"),
    [
        (FLAG, "-aq", "flag provided but not defined: -aq"),
        (FLAG, "---all", "bad flag syntax: ---all"),
        (FLAG, "--num", "flag needs an argument: -num"),
        (FLAG, "-all=yes", 'invalid boolean value "yes" for -all: parse error'),
        (FLAG, "-wait=5", 'invalid value "5" for flag -wait: parse error'),
        (FLAG, f"-num={2**63}", f'invalid value "{2**63}" for flag -num: value out of range'),
        (PFLAG, "-all", "unknown shorthand flag: 'l' in -ll"),
        (PFLAG, "-ao", "flag needs an argument: 'o' in -o"),
        (PFLAG, "--bogus=1", "unknown flag: --bogus"),
        (PFLAG, "-n09", 'invalid argument "09" for "-n, --num" flag: strconv.ParseInt: parsing "09": invalid syntax'),
        (PFLAG, "--wait=1d", 'invalid argument "1d" for "--wait" flag: time: unknown unit "d" in duration "1d"'),
    ],
)
def test_an_invalid_command_line(syntax, line, message):
    with pytest.raises(FlagError) as raised:
        FlagSet(syntax, FLAGS).parse(line.split())
    assert str(raised.value) == message


def test_a_switch_that_ends_up_off_is_not_in_effect():
    flags = FlagSet(PFLAG, FLAGS)
    assert flags.in_effect(flags.parse(["-aq", "--all=false"])) == [("quiet", "true")]


@pytest.mark.parametrize(
    ("text", "printed"), [(".5s", "500ms"), ("500us", "500µs"), ("+90s", "1m30s"), ("1.h", "1h0m0s")]
)
def test_every_program_reads_the_same_durations(text, printed):
    assert format_duration(parse_duration(text)) == printed
    assert seconds_of(text) == parse_duration(text)
    assert control_plane.parse("kube-apiserver", [f"--request-timeout={text}", "--"]) == {"request-timeout": text}


def test_a_duration_is_an_int64():
    assert parse_nanoseconds(f"-{2**63}ns") == -(2**63)
    with pytest.raises(ValueError, match="invalid duration"):
        parse_nanoseconds(f"{2**63}ns")


def test_the_kubelet_follows_pflag():
    assert read_options(["--max_pods", "0x10", "-v2", "--"], None).values == {"maxPods": 16, "logging.verbosity": 2}
    with pytest.raises(OptionError, match="unknown command false"):
        read_options(["--fail-swap-on", "false"], None)
    with pytest.raises(OptionError, match="unknown shorthand flag: 'm' in -max-pods=1"):
        read_options(["-max-pods=1"], None)
