"""Builds exec and port-forward streams, and exchanges data with them."""

from core.lib.kube.streams import Exec, PortForward


def sh(script, name="box", **options):
    return Exec("default", name, "", ("sh", "-c", script), **options)


def forward(world, name, port):
    found = world.get("pods", "default", name)
    return PortForward("default", name, found["metadata"]["uid"], found["spec"]["nodeName"], port)


def say(world, stream, data=b""):
    stream.write(data)
    world.host.streams.exchange()
    return b"".join(output.data for output in stream.read())
