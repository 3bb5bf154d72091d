"""kubectl's port forwarding: SPDY inside a WebSocket."""

import struct
import zlib
from collections import defaultdict

import pytest
from asgiref.sync import sync_to_async

from core.kubernetes.apiserver.http.streams import spdy
from core.kubernetes.apiserver.http.streams.portforward import TUNNEL
from core.simulator.faults import act
from tests.support.simulator.engine.streams.api import WebSocket

pytestmark = pytest.mark.quick


class Kubectl:
    """The client's side of the frames. `received` has the data of each stream, and `ended` those that the server closed."""

    def __init__(self):
        self.deflater, self.codec = zlib.compressobj(zdict=spdy.DICTIONARY), spdy.Codec()
        self.received, self.ended, self.others = defaultdict(bytes), set(), []

    def syn(self, stream, **headers):
        texts = [text.encode() for pair in headers.items() for text in pair]
        block = struct.pack("!I", len(headers)) + b"".join(struct.pack("!I", len(text)) + text for text in texts)
        compressed = self.deflater.compress(block) + self.deflater.flush(zlib.Z_SYNC_FLUSH)
        return spdy.control(spdy.SYN_STREAM, struct.pack("!IIH", stream, 0, 0) + compressed)

    def connect(self, request, port):
        """The error stream is `4 * request + 1`, and the data stream `4 * request + 3`."""
        pair = ((4 * request + 1, "error"), (4 * request + 3, "data"))
        return b"".join(self.syn(id, streamtype=kind, port=str(port), requestid=str(request)) for id, kind in pair)

    async def read_until(self, socket, *streams):
        while not self.ended.issuperset(streams):
            for frame in self.codec.feed((await socket.next())["bytes"]):
                self.received[frame.stream] += frame.data
                self.ended.update([frame.stream] * frame.is_last)
                self.others += [(frame.kind, frame.stream)] * (frame.kind != spdy.DATA)


def test_the_dictionary_is_that_of_the_protocol():
    assert (len(spdy.DICTIONARY), zlib.adler32(spdy.DICTIONARY)) == (1423, 0xE3C6A7C2)


def test_frames_can_be_split_anywhere():
    codec, sent = spdy.Codec(), Kubectl().connect(0, 80) + spdy.data_frame(3, b"hello", is_last=True)
    error, _, data = (frame for at in range(len(sent)) for frame in codec.feed(sent[at : at + 1]))
    assert error.headers == {"streamtype": "error", "port": "80", "requestid": "0"}
    assert data == (spdy.DATA, 3, True, b"hello", {})


@pytest.mark.parametrize(
    "sent",
    [
        pytest.param(b"\x80\x02\0\x01\0\0\0\0", id="another version"),
        pytest.param(b"\0\0\0\x01\0\xff\xff\xff", id="a huge frame"),
        pytest.param(spdy.control(spdy.SYN_STREAM, bytes(20)), id="no zlib"),
        pytest.param(spdy.control(spdy.SYN_STREAM, b""), id="no headers"),
        pytest.param(Kubectl().syn(1, port="0" * 1_000_000), id="huge headers"),
    ],
)
def test_malformed_frames_are_an_error(sent):
    with pytest.raises(spdy.ProtocolError):
        list(spdy.Codec().feed(sent))


async def test_connections_run_side_by_side_and_fail_alone(api):
    kubectl = Kubectl()
    async with WebSocket(api, "web/portforward", TUNNEL) as socket:
        socket.send(b"".join(kubectl.connect(request, port) for request, port in enumerate([80, 80, 81, 80])))
        socket.send(spdy.ping(1) + kubectl.syn(99, streamtype="data", port="0", requestid="9"))
        socket.send(
            spdy.data_frame(3, b"GET /missing HT") + spdy.data_frame(7, b"GET / HTTP/1.0\r\n\r\n", is_last=True)
        )
        await kubectl.read_until(socket, 5, 7, 9, 11)
        assert kubectl.ended == {5, 7, 9, 11}
        socket.send(spdy.data_frame(3, b"TP/1.0\r\n\r\n") + spdy.refusal(15))
        await kubectl.read_until(socket, 1, 3, 13)
    assert [kubectl.received[stream][:12] for stream in (3, 7, 1, 5)] == [b"HTTP/1.1 404", b"HTTP/1.1 200", b"", b""]
    assert b"connection refused" in kubectl.received[9]
    assert kubectl.others == [(spdy.PING, 1), (spdy.RST_STREAM, 99)]


async def test_the_tunnel_closes_with_the_kubelet(api, live):
    async with WebSocket(api, "web/portforward", TUNNEL) as socket:
        await sync_to_async(act)(live.cluster, "kill", "kubelet/worker-1", now=lambda cluster: live.now)
        async with WebSocket(api, "web/portforward", TUNNEL) as second:
            refusal = await second.refusal()
        assert await socket.rest() == []
    assert refusal == (500, "error dialing backend: dial tcp 172.18.0.2:10250: connect: connection refused")
