"""Known servers fail without a password, a database or a directory that they need."""

import pytest

from tests.support.linux.kernel.node import Node
from tests.support.linux.programs.servers.client import get, status

ACCOUNTS = {"MYSQL_ROOT_PASSWORD": "secret", "MYSQL_USER": "blog", "MYSQL_PASSWORD": "word"}
DATABASE = {"MYSQL_DATABASE": "wordpress"}
LOGIN = {"USER": "blog", "PASSWORD": "word"}


@pytest.mark.parametrize("image", ["mysql:8.4", "mariadb"])
def test_mysql_refuses_a_wrong_password(image):
    server = Node().start(image, env=ACCOUNTS)
    denied = server.exec("mysql", "-uroot", "-pguess", "-e", "select 1")
    assert (denied.status, denied.err[:52]) == (1, "ERROR 1045 (28000): Access denied for user 'root'@'l")
    assert "not simulated" in server.exec("mysql", "-h", "127.0.0.1", "-u", "blog", "--password=word").err
    assert server.exec("mysql", "-psecret", "-e", "select 1").err.count("the login succeeded") == 1
    assert "succeeded" not in server.exec("mysql", "-uother", "-psecret", "-e", "select 1").err


@pytest.mark.parametrize(
    ("command", "method", "message"),
    [
        ("PGPASSWORD=guess psql -h $DB -Ublog", "", 'FATAL:  password authentication failed for user "blog"'),
        ("psql postgresql://blog:guess@$DB:5432/blog", "", "password authentication failed"),
        ('psql "host=$DB user=blog password=guess"', "", "password authentication failed"),
        ("psql -h $DB -U blog", "", "no password supplied"),
        ("PGPASSWORD=w@rd psql --host=$DB -U blog", "", "the login succeeded"),
        ("psql postgres://blog:w%40rd@$DB", "", "not simulated"),
        ("PGPASSWORD=guess psql -h localhost -U blog", "", "not simulated"),
        ("PGPASSWORD=guess psql -h $DB -U blog", "trust", "not simulated"),
    ],
)
def test_postgres_checks_the_password_of_a_client_on_the_network(command, method, message):
    env = {"POSTGRES_USER": "blog", "POSTGRES_PASSWORD": "w@rd", "POSTGRES_HOST_AUTH_METHOD": method}
    server = Node().start("postgres:17", env=env)
    assert message in server.sh(f"DB={server.address}; {command}").err


def test_wordpress_fails_unless_it_can_log_in_to_its_database():
    node = Node()
    address = node.start("mysql:8.4", env=ACCOUNTS | DATABASE).address

    def status_with(host, password):
        env = {"WORDPRESS_DB_HOST": host, "WORDPRESS_DB_USER": "blog", "WORDPRESS_DB_PASSWORD": password}
        return get(node.start("wordpress", env=env)).status

    assert status_with(address, "word") == 200
    assert status_with(address, "guess") == 500
    assert status_with(f"{address}:3307", "word") == 500


@pytest.mark.parametrize(
    ("tag", "variables", "server", "code"),
    [
        ("6", {"PASSWORD": "secret"}, {"env": ACCOUNTS | DATABASE}, 500),
        ("6", {"USER": "blog"}, {"env": ACCOUNTS | DATABASE}, 500),
        ("6", LOGIN, {"env": ACCOUNTS}, 500),
        ("6", LOGIN | {"NAME": "other"}, {"env": ACCOUNTS | DATABASE}, 500),
        ("6", LOGIN | {"NAME": "other"}, {"env": ACCOUNTS | {"MYSQL_DATABASE": "other"}}, 200),
        ("6", {"USER": "blog", "PASSWORD_FILE": "/run/word"}, {"env": ACCOUNTS | DATABASE}, 200),
        ("6", {}, {"env": ACCOUNTS, "files": {"/docker-entrypoint-initdb.d/users.sql": ""}}, 200),
        ("6", {"USER": "root"}, {"files": {"/var/lib/mysql/mysql/accounts": "root:of-an-earlier-release"}}, 200),
        ("6", {}, {"env": ACCOUNTS | DATABASE, "args": ("--skip-grant-tables",)}, 200),
        ("6", {}, {"env": ACCOUNTS, "args": ("--init_file=/setup.sql",)}, 200),
        ("4.8-apache", {"PASSWORD": "secret"}, {"env": ACCOUNTS}, 200),
    ],
)
def test_wordpress_needs_a_user_and_a_database_that_can_exist(tag, variables, server, code):
    node = Node()
    variables = variables | {"HOST": node.start("mysql:8.4", **server).address}
    env = {f"WORDPRESS_DB_{name}": value for name, value in variables.items()}
    assert get(node.start(f"wordpress:{tag}", env=env)).status == code


@pytest.mark.parametrize("image", ["mysql:8.4", "mariadb"])
@pytest.mark.parametrize(
    ("command", "code"),
    [
        ("mysql -psecret -e 'CREATE DATABASE wordpress'", 200),
        ("mysql -psecret -h $DB --execute='select 1; source setup.sql'", 200),
        ("echo 'create database wordpress' | mysql -psecret", 200),
        ("mysql -uroot -p", 200),
        ("mysqladmin -psecret create wordpress", 200),
        ("mysql -pguess -e 'CREATE DATABASE wordpress'", 500),
        ("mysql -psecret -e 'SELECT 1'", 500),
        ("mysql -psecret -Nse 'show databases'", 500),
        ("mysql --version", 500),
        ("mysqladmin ping", 500),
        ("mysqladmin status", 500),
    ],
)
def test_wordpress_accepts_a_database_that_a_client_may_have_created(image, command, code):
    node = Node()
    server = node.start(image, env=ACCOUNTS)

    def status_with(database, password):
        env = {"WORDPRESS_DB_HOST": database.address, "WORDPRESS_DB_USER": "root", "WORDPRESS_DB_PASSWORD": password}
        return get(node.start("wordpress", env=env)).status

    server.sh(f"DB={server.address}; {command}")
    assert status_with(server, "secret") == code
    assert status_with(server, "guess") == 500
    assert ("any user and database" in server.log()) == (code == 200)
    path = "/var/lib/mysql/mysql/accounts"
    restarted = node.start(image, files={path: server.exec("cat", path).out})
    assert status_with(restarted, "secret") == code


@pytest.mark.parametrize(
    ("earlier", "later"),
    [
        ("9.3", "9.4"),
        ("9.4.25", "9.4.26"),
        ("9.5.20-alpine", "9.5.21-alpine"),
        ("9.6.16", "9.6.17"),
        ("10.0", "10"),
        ("10.11", "10.12"),
        ("11.6", "11.7"),
        ("12.1", "12.10"),
    ],
)
def test_postgres_images_before_february_2020_need_no_password(earlier, later):
    server = Node().start(f"postgres:{earlier}")
    assert status(server) is None
    assert "not simulated" in server.sh(f"PGPASSWORD=any psql -h {server.address} -U postgres").err
    assert status(Node().start(f"postgres:{later}")) == 1


@pytest.mark.parametrize(("path", "code"), [("/var/cache/nginx/pages", None), ("/data/nginx/cache", 1)])
def test_nginx_needs_the_parent_of_its_cache_directory(path, code):
    files = {"/etc/nginx/conf.d/cache.conf": f"proxy_cache_path {path} keys_zone=pages:1m;"}
    server = Node().start("nginx", files=files)
    assert status(server) == code
    assert (f'mkdir() "{path}" failed (2: No such file or directory)' in server.log()) == bool(code)
