"""Runs redis-cli in a server's container."""


def cli(server, *words, **options):
    return server.exec("redis-cli", *words, **options).out
