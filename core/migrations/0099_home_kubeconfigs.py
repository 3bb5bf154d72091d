"""Gives the kubeconfig files that 0.1.0 wrote in home directories the API server's address and the terminal's token.

These files name a placeholder as the server, and have no authority and no credentials.
"""

from django.db import migrations

PLACEHOLDER = ".simulated.invalid:6443"


def upgrade_kubeconfig(content):
    from core.lib.kube.wellknown import API_SERVER_ADDRESS, API_SERVER_PORT
    from core.terminal.kubectl.cli.invocation import Failed
    from core.terminal.kubectl.cli.kubeconfig import parse_kubeconfig
    from core.terminal.kubectl.credentials import OWN_TOKEN

    try:
        config = parse_kubeconfig("", content.decode())
    except Failed, UnicodeError:
        return content
    clusters = [each for each in config.sections["clusters"].values() if str(each.get("server")).endswith(PLACEHOLDER)]
    if not clusters:
        return content
    for cluster in clusters:
        cluster["server"] = f"https://{API_SERVER_ADDRESS}:{API_SERVER_PORT}"
        if not any(field.startswith("certificate-authority") for field in cluster):
            cluster["insecure-skip-tls-verify"] = True
    for name, user in config.sections["users"].items():
        is_of_initial_context = any(each.startswith(f"{name}@") for each in config.contexts)
        if not user and (is_of_initial_context or len(config.sections["users"]) == 1):
            user["token"] = OWN_TOKEN
    return config.encode()


def upgrade_homes(apps, schema_editor):
    files = apps.get_model("core", "HomeFile").objects.filter(kind="file", kit=None)
    contents = files.values_list("pk", "content").iterator(chunk_size=100)
    found = [(pk, bytes(content)) for pk, content in contents if PLACEHOLDER.encode() in bytes(content)]
    for pk, content in found:
        files.filter(pk=pk).update(content=upgrade_kubeconfig(content))


class Migration(migrations.Migration):
    dependencies = [("core", "0098_upgrade_servers")]

    operations = [migrations.RunPython(upgrade_homes, migrations.RunPython.noop, elidable=True)]
