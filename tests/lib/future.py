"""A relay that presents a network's state as a later release could write it.

It changes records, builds their state tree (doc/spec/ledger.md 5), and certifies the root with the
key of the test network's only validator."""

import hashlib
import itertools
import string

from lib import wallet
from lib.liar import Liar
from lib.remote import wait_proven

NUMBERS = range(9)
KEYS_A_REQUEST = 200
STATE_ROOT, CHECKPOINT_BYTES, SIGNATURE_BYTES = 60, 124, 64


def key_of(letter, *numbers):
    return letter.encode() + b"".join(wallet.fixed(number, 4) for number in numbers)


def with_byte(record, offset, value):
    return record[:offset] + bytes([value]) + record[offset + 1:]


def bit_of(key, bit):
    return key.ljust(bit // 8 + 1, b"\0")[bit // 8] >> (7 - bit % 8) & 1


def short(data):
    return bytes([len(data)]) + data


class Tree:
    def __init__(self, records):
        self.children = []
        if len(records) == 1:
            [(key, record)] = records.items()
            value = record if len(record) < 32 else wallet.keyed(b"bcai-gov/state-value/1", record)
            self.leaf, content = short(key) + short(value), b"\0" + short(key) + value
        else:
            low, high = min(records), max(records)
            self.bit = next(bit for bit in itertools.count() if bit_of(low, bit) != bit_of(high, bit))
            self.children = [Tree({key: record for key, record in records.items()
                                   if bit_of(key, self.bit) == side}) for side in (0, 1)]
            content = b"\1" + wallet.fixed(self.bit, 2) + b"".join(c.hash for c in self.children)
        self.hash = hashlib.blake2b(content, digest_size=32).digest()

    def prove(self, key):
        node, path = self, []
        while node.children:
            side = bit_of(key, node.bit)
            path.append(wallet.fixed(node.bit, 2) + node.children[1 - side].hash)
            node = node.children[side]
        return b"\0" + wallet.fixed(len(path), 2) + b"".join(path) + node.leaf


def read_state(node):
    """The records of a small network."""
    keys = [key_of(letter, number) for letter in string.ascii_letters for number in NUMBERS]
    keys += [key_of(letter) for letter in string.ascii_letters]
    keys += [key_of("B", *pair) for pair in itertools.product(NUMBERS, repeat=2)]
    keys += [b"K" + bytes.fromhex(row["account"])
             for row in node.cli("voter", "list", expect=0).data]
    rows = []
    while wanted := keys[len(rows):][:KEYS_A_REQUEST]:
        rows += node.rpc("state.proof", keys=[key.hex() for key in wanted])["records"]
    return {bytes.fromhex(row["key"]): bytes.fromhex(row["value"]) for row in rows if row["value"]}


class Future(Liar):
    """`change` edits a dictionary of all records. Only the proofs reflect that, so the other
    fields of a response pass each changed record off as an ordinary one."""

    def __init__(self, net, change):
        node = net.nodes[0]
        wait_proven(node)
        self.records = read_state(node)
        change(self.records)
        self.tree = Tree(self.records)
        self.head = node.rpc("state.proof", keys=[])
        old = bytes.fromhex(self.head["certificate"])
        body = old[:STATE_ROOT] + self.tree.hash + old[STATE_ROOT + 32:-SIGNATURE_BYTES]
        seed = node.cli("--keys", f"{node.folder}/keys", "--yes", "key", "export", "node",
                        expect=0).data["seed"]
        digest = wallet.keyed(b"bcai-gov/checkpoint/1",
                              bytes.fromhex(node.status()["genesis_hash"]) + body[:CHECKPOINT_BYTES])
        signature = wallet.Key(bytes.fromhex(seed)).sign(b"bcai-gov/checkpoint-sign/1" + digest)
        self.head["certificate"] = (body + signature).hex()
        super().__init__(net.up["nodes"][0]["http"])

    def ask(self, method, params):
        if method == "state.proof":
            return {**self.head, "records": [
                {"key": key.hex(), "value": self.records.get(key, b"").hex() or None,
                 "proof": self.tree.prove(key).hex()} for key in map(bytes.fromhex, params["keys"])]}
        answer = super().ask(method, params)
        return {**answer, "proof": self.head} if "proof" in answer else answer
