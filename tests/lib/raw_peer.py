"""A minimal peer that sends any message of the wire protocol with any key."""

import contextlib
import ctypes
import ctypes.util
import io
import pathlib
import re
import time

from lib.basics import wait_until
from lib.wallet import Key, field_bytes, field_number, fixed, keyed

DEALER, DONTWAIT, LINGER = 5, 1, 17
CURVE_PUBLIC, CURVE_SECRET, CURVE_SERVER = 48, 49, 50
SEED_OFFSET = len(b"bcai-gov key\n") + 3 + 32

zmq = ctypes.CDLL(ctypes.util.find_library("zmq"))
sodium = ctypes.CDLL(ctypes.util.find_library("sodium"))
zmq.zmq_ctx_new.restype = zmq.zmq_socket.restype = ctypes.c_void_p


def wire_kinds(source):
    """The number of each message kind, by name."""
    table = pathlib.Path(source, "net/codec.h").read_text()
    return {name: int(number) for number, name in re.findall(r'X\(\w+, (\d+), "(\w+)"', table)}


def key_from_file(path):
    """The key in an unencrypted key file."""
    return Key(pathlib.Path(path).read_bytes()[SEED_OFFSET:SEED_OFFSET + 32])


def curve_public(public):
    out = ctypes.create_string_buffer(32)
    assert sodium.crypto_sign_ed25519_pk_to_curve25519(out, public) == 0
    return out.raw


def fields(message, tag):
    """The values of a protobuf message's field of bytes."""
    stream, found = io.BytesIO(message), []

    def varint():
        byte = stream.read(1)[0]
        return byte if byte < 128 else byte - 128 + (varint() << 7)

    while stream.tell() < len(message):
        key, number = varint(), varint()
        value = stream.read(number) if key & 7 == 2 else number
        if key >> 3 == tag:
            found.append(value)
    return found


class RawPeer(contextlib.AbstractContextManager):
    """One connection to the peer port of a test's node."""

    def __init__(self, context, node, key):
        self.kinds = wire_kinds(context.source)
        self.key = key
        self.genesis = bytes.fromhex(node.status()["genesis_hash"])
        self.zmq = ctypes.c_void_p(zmq.zmq_ctx_new())
        self.socket = ctypes.c_void_p(zmq.zmq_socket(self.zmq, DEALER))
        self.buffer = ctypes.create_string_buffer(1 << 21)
        for option, value in ((LINGER, bytes(4)),
                              (CURVE_SECRET, key.scalar.to_bytes(32, "little")),
                              (CURVE_PUBLIC, curve_public(key.public)),
                              (CURVE_SERVER, curve_public(bytes.fromhex(node.node_id)))):
            assert zmq.zmq_setsockopt(self.socket, option, value, ctypes.c_size_t(len(value))) == 0
        assert zmq.zmq_connect(self.socket, f"tcp://{node.p2p.rpartition('@')[2]}".encode()) == 0

    def __exit__(self, *_):
        zmq.zmq_close(self.socket)
        zmq.zmq_ctx_term(self.zmq)

    def send(self, kind, body=b""):
        frame = bytes([self.kinds[kind]]) + body
        zmq.zmq_send(self.socket, frame, ctypes.c_size_t(len(frame)), DONTWAIT)

    def request_genesis(self):
        self.send("genesis_request", field_bytes(1, self.genesis) + field_number(3, 1 << 18))

    def request_ledger(self, height=1, count=256):
        """Request the genesis, send a valid HELLO, and request blocks from that height."""
        public, now = self.key.public, int(time.time() * 1000)
        digest = keyed(b"bcai-gov/address/1",
                       b"\1" + self.genesis + public + bytes(6) + fixed(now))
        address = (field_bytes(1, public) + field_number(4, now)
                   + field_bytes(5, self.key.sign(digest)))
        self.request_genesis()
        self.send("hello", field_number(1, 1) + field_bytes(3, self.genesis)
                  + field_bytes(4, public) + field_bytes(5, address)
                  + field_number(12, 1) + field_number(13, 12))
        self.send("sync_request", field_number(1, height) + field_number(2, count))

    def send_every_kind(self):
        self.request_ledger()
        for kind in self.kinds:
            for body in (b"", bytes(8), field_number(1, 1)):
                self.send(kind, body)

    def messages(self):
        """Yield the messages that have arrived since the last call."""
        while (size := zmq.zmq_recv(self.socket, self.buffer, ctypes.c_size_t(len(self.buffer)),
                                    DONTWAIT)) >= 0:
            yield self.buffer[:size]

    def received(self):
        return b"".join(self.messages())

    def fetch_batches(self, height):
        """The transaction batches of a block, as the node sends them to its peers."""
        self.request_ledger(height, 1)
        message = wait_until("the block arrives", 60, lambda: next(
            (each for each in self.messages() if each[0] == self.kinds["sync_blocks"]), None))
        return fields(fields(message[1:], 1)[0], 3)
