"""The start tries each outside program, and skips those that fail."""

import json
import os
import runpy
import shlex
import shutil
from pathlib import Path

import pytest
from django.core.management import CommandError

from core.lib.instance import environment, instances, mounts, programs
from core.management import checks
from core.simulator.processes import redis_server, trials

KUBECTL = """test -f "$KUBECONFIG" || exit 9
case $1 in version) echo Client Version: v1.34.3;; config) printf cluster-viz-trial;; esac"""
REDIS_VERSION = 'test "$1" = --version && { echo v=7.0.1; exit; }'
VALKEY = shlex.quote(redis_server.bundled_program() or "")
HANG = f"{shutil.which('sleep')} 600"


@pytest.fixture
def install(tmp_path, monkeypatch, settings):
    """Return a function that appends a script to a PATH that starts empty."""
    folders = []
    settings.PROGRAM_CANDIDATES = {name: [] for name in checks.PROGRAMS}
    for name in (*programs.VARIABLES.values(), "REDIS_URL"):
        monkeypatch.delenv(name, raising=False)

    def add(name, script):
        path = tmp_path / f"folder {len(folders)}" / name
        path.parent.mkdir()
        path.write_text(f"#!/bin/sh\n{script}\n")
        path.chmod(0o755)
        folders.append(str(path.parent))
        monkeypatch.setenv("PATH", os.pathsep.join(folders))
        settings.PROGRAM_CANDIDATES[name] = programs.candidates(name, tmp_path)
        return str(path)

    return add


@pytest.mark.parametrize(
    ("name", "script", "reason"),
    [
        ("kubectl", "exec /usr/bin/env bash", "exit status 127"),
        ("kubectl", 'exec "$HOME/.versions/kubectl"', "$HOME/.versions/kubectl"),
        ("kubectl", "true", "no output"),
        ("kubectl", r"printf '\377\033[2J'", "expected only its version"),
        ("kubectl", f"echo Welcome; {KUBECTL}", "Welcome"),
        ("kubectl", "while :; do printf %999s; done", "too much output"),
        ("kubectl", KUBECTL.replace("cluster-viz-trial", "production"), "ignores KUBECONFIG"),
        ("helm", "echo v3.10.3+g835b733", "3.10.3 is older than 3.18.5"),
        ("diff", "exit 1", "no differences"),
    ],
)
def test_a_failing_program_gets_a_reason_and_a_remedy(install, name, script, reason):
    path = install(name, script)
    status, message, chosen = checks.check_program(name)
    assert (status, chosen) == ("warning", "")
    for part in (path, reason, checks.PROGRAMS[name].fallback, checks.PROGRAMS[name].remedy):
        assert part in message
    assert message.isprintable()


def test_the_real_diff_passes():
    assert checks.check_program("diff").path


@pytest.mark.parametrize("trial", [checks.try_kubectl, redis_server.try_server])
def test_a_program_that_hangs_is_skipped(install, monkeypatch, trial):
    monkeypatch.setattr(trials, "SECONDS", 0.1)
    (failure,) = trials.choose([install("program", HANG)], trial).failures
    assert "no response within" in failure


@pytest.mark.parametrize(
    ("value", "status", "is_used"), [("", "ok", False), ("/none", "warning", False), ("kubectl", "ok", True)]
)
def test_a_variable_rules_out_other_programs(install, monkeypatch, value, status, is_used):
    monkeypatch.setenv("CLUSTER_VIZ_KUBECTL", value)
    path = install("kubectl", KUBECTL)
    result = checks.check_program("kubectl")
    assert (result.status, result.path) == (status, path if is_used else "")


@pytest.mark.parametrize(("is_shared", "logins"), [(True, []), (False, ["grace"])], ids=["shared", "with a login"])
@pytest.mark.parametrize(("name", "script"), [("kubectl", KUBECTL), ("helm", "echo v3.19.0+g835b733")])
def test_other_users_get_only_a_program_that_the_host_installed_or_named(
    install, monkeypatch, settings, tmp_path, is_shared, logins, name, script
):
    def select():
        results = dict(zip(checks.PROGRAMS, checks.select_programs(), strict=True))
        assert getattr(settings, name.upper()) == results[name].path
        return results[name]

    settings.IS_SHARED, settings.CLIENTS_DIR = is_shared, tmp_path
    settings.KUBECTL = settings.HELM = settings.DIFF = ""
    monkeypatch.setenv(programs.CHOSEN, "")
    monkeypatch.setattr(checks, "login_names", lambda: logins)
    on_path = install(name, script)
    status, message, chosen = select()
    assert (status, chosen) == ("warning", "")
    assert f"does not run {on_path} from the PATH" in message
    installed = shutil.copy(on_path, tmp_path)
    assert select().path == installed
    monkeypatch.setenv(programs.VARIABLES[name], on_path)
    assert select().path == on_path


@pytest.mark.parametrize(("host", "is_used"), [("127.0.0.1", True), ("0.0.0.0", False)])
def test_the_settings_of_a_shared_instance_ignore_the_path(install, monkeypatch, settings, host, is_used):
    monkeypatch.delenv(programs.CHOSEN, raising=False)
    monkeypatch.setenv("CLUSTER_VIZ_HOST", host)
    path = install("kubectl", KUBECTL)
    assert runpy.run_path(f"{settings.BASE_DIR}/cluster_viz/settings.py")["KUBECTL"] == (path if is_used else "")


def test_children_and_commands_use_the_next_working_program(install, monkeypatch, settings, tmp_path):
    monkeypatch.setenv(programs.CHOSEN, "")
    monkeypatch.setattr(checks, "login_names", list)
    broken, working = install("kubectl", "exit 1"), install("kubectl", KUBECTL)
    install("helm", "exit 1")
    checks.select_programs()
    chosen = {"kubectl": working, "helm": "", "diff": ""}
    assert (working, "") == (settings.KUBECTL, settings.HELM)
    assert programs.in_use(settings.PROGRAM_CANDIDATES, tmp_path) == chosen

    (tmp_path / instances.NOTE).write_text(json.dumps({programs.CHOSEN: os.environ.pop(programs.CHOSEN)}))
    with os.fdopen(instances.hold(tmp_path)):
        assert programs.in_use(settings.PROGRAM_CANDIDATES, tmp_path) == chosen
    assert programs.in_use(settings.PROGRAM_CANDIDATES, tmp_path)["kubectl"] == broken


@pytest.mark.parametrize("value", ["", "/opt/helm"])
def test_a_variable_of_a_command_overrides_the_choice_of_the_instance(monkeypatch, tmp_path, value):
    monkeypatch.delenv(programs.CHOSEN, raising=False)
    monkeypatch.setenv("CLUSTER_VIZ_HELM", value)
    (tmp_path / instances.NOTE).write_text(json.dumps({programs.CHOSEN: '{"helm": "/bin/helm"}'}))
    with os.fdopen(instances.hold(tmp_path)):
        assert programs.in_use({"helm": programs.candidates("helm", tmp_path)}, tmp_path) == {"helm": value}


@pytest.mark.parametrize(
    ("script", "reason"),
    [
        ("echo Redis server v=6.0.16", "6.0.16 is older than 6.2"),
        ("echo Welcome", "expected its version"),
        (f"{REDIS_VERSION}; echo Bad directive; exit 1", "Bad directive"),
        (f'{VALKEY} "$@"; exit', "without exec"),
    ],
    ids=["old", "no version", "does not start", "no exec"],
)
def test_the_bundled_server_replaces_a_failing_redis(install, script, reason):
    install("redis-server", script)
    result = checks.check_redis()
    assert (result.status, result.path) == ("warning", redis_server.bundled_program())
    assert reason in result.message


def test_a_working_redis_wrapper_is_used(install):
    path = install("redis-server", f'exec {VALKEY} "$@"')
    assert checks.check_redis().path == path


@pytest.mark.parametrize("check", [checks.check_redis, checks.refuse_old_redis])
def test_an_old_server_in_redis_url_stops_the_start(monkeypatch, check):
    info = {"redis_version": "6.2.0"}
    monkeypatch.setenv("REDIS_URL", "unix:///unused")
    monkeypatch.setattr(redis_server, "_server_info", lambda url: info)
    check()
    info["redis_version"] = "6.0.16"
    with pytest.raises(CommandError, match=r"older than 6\.2.*unset REDIS_URL"):
        check()


@pytest.mark.parametrize("url", ["x://u:hunter%32@h", "x://u:12/Hunter2@h", "x:///s?password=hunter2&db=1"])
def test_passwords_are_masked(monkeypatch, url):
    monkeypatch.setenv("DATABASE_URL", url)
    assert environment.without_passwords("no 'hunter2' at http://a:b@c") == "no '***' at http://***@c"


@pytest.mark.parametrize("password", ["hunter2/x", "[hunter2"])
def test_a_malformed_redis_url_is_not_quoted(monkeypatch, tmp_path, password):
    monkeypatch.setenv("REDIS_URL", f"redis://u:{password}@127.0.0.1")
    with pytest.raises(SystemExit, match="REDIS_URL is invalid"):
        environment.redis_url(tmp_path)


@pytest.mark.parametrize(
    ("folder", "warns"),
    [("/mnt/c/x", True), ("/my drive", True), ("/mnt/cd", False), ("/mnt/c/linux/x", False), ("/share", False)],
)
def test_a_windows_drive_gets_a_warning(tmp_path, monkeypatch, settings, folder, warns):
    monkeypatch.setattr(mounts, "MOUNTS", tmp_path / "mounts")
    mounts.MOUNTS.write_text(
        "/dev/sdc / ext4 rw 0 0\n"
        "C:\\134 /mnt/c 9p rw,aname=drvfs;path=C:\\;uid=1000 0 0\n"
        "D: /my\\040drive drvfs rw 0 0\n"
        "/dev/sdd /mnt/c/linux ext4 rw 0 0\n"
        "host /share 9p rw 0 0\n"
    )
    settings.DATA_DIR = Path(folder)
    assert (f"{folder} is on a Windows drive" in checks.check_file_system().message) == warns


def test_a_script_with_windows_line_ends_is_not_called_missing(install):
    Path(install("kubectl", "")).write_bytes(b"#!/bin/sh\r\n")
    assert "Windows line ends" in checks.check_program("kubectl").message
