"""Servers, and the other programs that images start.

Start with: `described.py`.
"""

ENTRYPOINT = "entrypoint"
STAND_IN, OWN_BINARY, OWN_TOOL = "stand-in/server", "stand-in", "stand-in/tool"
SCRIPT, LOAD_GENERATOR = "described/script", "described/load"
STAND_IN_ENTRYPOINT = "stand-in/entrypoint"
INTERPRETERS = frozenset({"irb", "java", "jshell", "node", "perl", "php", "python", "ruby"})
WITH_OWN_FILES = frozenset(
    {"agnhost", "apache", "entrypoint", "hello", "httpd", "mongod", "mysqld", "nginx", "podinfo", "postgres"}
)
"""Programs that need the files of their image. In an image outside the catalog, a command of such a name is a stand-in."""

PROGRAMS: dict[str, str] = {
    "pause": "pause:main",
    "hello": "scripts:main",
    STAND_IN: "standin:serve",
    OWN_BINARY: "standin:own_binary",
    OWN_TOOL: "standin:own_tool",
    STAND_IN_ENTRYPOINT: "standin:entrypoint",
    "stand-in/connection": "standin:connection",
    SCRIPT: "scripts:main",
    LOAD_GENERATOR: "load_generator:main",
    "described/connection": "described:connection",
    ENTRYPOINT: "entrypoints:main",
    "entrypoint/tool": "entrypoints:tool",
    "entrypoint/redis": "entrypoints:redis",
    "entrypoint/postgres": "databases:postgres_entrypoint",
    "entrypoint/mysql": "databases:mysql_entrypoint",
    "entrypoint/mongo": "databases:mongo_entrypoint",
    "postgres": "databases:postgres",
    "mysqld": "databases:mysqld",
    "mongod": "databases:mongod",
    **dict.fromkeys(INTERPRETERS, "interpreters:main"),
    "entrypoint/nginx": "nginx.entrypoint:main",
    "redis-server": "redis.server:main",
    "redis/connection": "redis.connection:main",
    "redis-cli": "redis.cli:main",
    "nginx": "nginx.main:main",
    "nginx/connection": "nginx.connection:main",
    "apache": "apache:main",
    "apache/foreground": "apache:foreground",
    "apache/control": "apache:control",
    "apache/connection": "apache:connection",
    "httpd": "httpd:busybox",
    "httpd/connection": "httpd:busybox_connection",
    "python/http.server": "httpd:python",
    "python/connection": "httpd:python_connection",
    "http-echo": "echo:http_echo",
    "http-echo/connection": "echo:http_echo_connection",
    "traefik-whoami": "echo:whoami",
    "traefik-whoami/connection": "echo:whoami_connection",
    "podinfo": "podinfo:main",
    "podinfo/connection": "podinfo:connection",
    "podcli": "checks:podcli",
    "grpc_health_probe": "checks:grpc_health_probe",
    "pg_isready": "checks:pg_isready",
    **dict.fromkeys(("mysqladmin", "mariadb-admin"), "checks:mysqladmin"),
    **dict.fromkeys(("psql", "mysql", "mariadb"), "checks:sql_client"),
    "agnhost": "agnhost.main:main",
    "agnhost/liveness": "agnhost.servers:liveness",
    "agnhost/http": "agnhost.connections:http",
    "agnhost/raw": "agnhost.connections:raw",
}
