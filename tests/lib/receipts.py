"""A second implementation of receipt verification, written only from doc/spec.
Invalid input raises ValueError, and truncated input raises IndexError."""

import hashlib

from lib import wallet
from lib.wallet import fixed, keyed

MAX_SEAL_HEADERS = 512


def expect(holds, what):
    if not holds:
        raise ValueError(what)


# --- Merkle lists: ledger.md 1

def merkle_node(left, right):
    return keyed(b"bcai-gov/merkle-node/1", left + right)


def merkle_root(leaves):
    count = len(leaves)
    while len(leaves) > 1:
        leaves = [merkle_node(*leaves[i:i + 2]) if i + 1 < len(leaves)
                  else leaves[i] for i in range(0, len(leaves), 2)]
    return keyed(b"bcai-gov/merkle-root/1",
                 fixed(count) + (leaves[0] if leaves else bytes(32)))


def peaks(leaves):
    """The roots of the complete subtrees, largest first: one for each bit that
    is set in the number of leaves."""
    found, size = [], 1 << len(leaves).bit_length()
    while size := size >> 1:
        if len(leaves) & size:
            begin = len(leaves) & -2 * size
            level = leaves[begin:begin + size]
            while len(level) > 1:
                level = [merkle_node(*level[i:i + 2])
                         for i in range(0, len(level), 2)]
            found += level
    return found


class Proof:
    def __init__(self, reader):
        self.index, self.count = reader.number(8), reader.number(8)
        self.siblings = [reader.take(32) for _ in range(reader.number(1))]

    def root(self, leaf):
        i, n, siblings = self.index, self.count, list(self.siblings)
        expect(i < n, "the leaf index is out of range")
        while n > 1:
            if i % 2 or i + 1 < n:
                other = siblings.pop(0)
                leaf = merkle_node(other, leaf) if i % 2 else \
                    merkle_node(leaf, other)
            i, n = i // 2, (n + 1) // 2
        expect(not siblings, "siblings are left over")
        return keyed(b"bcai-gov/merkle-root/1", fixed(self.count) + leaf)


# --- Signatures: transactions.md 1

def decode_point(data):
    y = int.from_bytes(data, "little") & (1 << 255) - 1
    expect(y < wallet.P, "a point that is not canonical")
    x = wallet.recover_x(y)
    expect((x * x * (wallet.D * y * y + 1) - y * y + 1) % wallet.P == 0,
           "the point is not on the curve")
    if x % 2 != data[31] >> 7:
        x = wallet.P - x
    point = (x, y, 1, x * y % wallet.P)
    expect(wallet.multiply(8, point)[0] % wallet.P, "a point of small order")
    return point


def check_signature(key, message, signature):
    s = int.from_bytes(signature[32:], "little")
    expect(s < wallet.ORDER, "S is not reduced")
    decode_point(signature[:32])
    x, y, z, t = decode_point(key)
    k = int.from_bytes(hashlib.sha512(signature[:32] + key + message).digest(),
                       "little") % wallet.ORDER
    point = wallet.add(wallet.multiply(s, wallet.BASE),
                       wallet.multiply(k, (wallet.P - x, y, z, wallet.P - t)))
    expect(wallet.encode_point(point) == signature[:32], "a wrong signature")


# --- Receipts: ledger.md 7

class Reader:
    def __init__(self, data):
        self.data = data

    def take(self, size):
        if size > len(self.data):
            raise IndexError("the data is truncated")
        taken, self.data = self.data[:size], self.data[size:]
        return taken

    def number(self, size):
        return int.from_bytes(self.take(size), "big")

    def blob(self):
        return self.take(self.number(4))

    def name(self):
        return self.take(self.number(1))

    def varint(self):
        value, shift, more = 0, 0, True
        while more:
            byte = self.number(1)
            value, shift, more = value | (byte & 127) << shift, shift + 7, \
                byte > 127
        return value


def fields(data):
    """The fields of a protobuf message, in order, as (number, value)."""
    reader, found = Reader(data), []
    while reader.data:
        tag = reader.varint()
        value = reader.varint()
        found.append((tag >> 3, reader.take(value) if tag & 7 else value))
    return found


def genesis_hash(head, accounts_hash):
    return keyed(b"bcai-gov/genesis/1",
                 keyed(b"bcai-gov/genesis-head/1", head) + accounts_hash)


def validators_of(head):
    reader = Reader(head)
    if reader.number(1) >= 2:
        reader.take(4)
    reader.name()
    reader.number(8)
    for _ in range(2):
        reader.take(8 * reader.number(2))
    rows_of = []
    for _ in range(reader.number(4)):
        rows_of.append((reader.take(32), reader.number(8)))
        reader.name()
    return rows_of


class Header:
    """consensus.md, "Bytes"."""

    def __init__(self, data, genesis):
        reader = Reader(data)
        self.epoch, self.view, self.height, self.parent_view = (
            reader.number(size) for size in (4, 8, 8, 8))
        self.parent = reader.take(32)
        reader.take(12)
        self.payload, self.evidence, self.set_change = (
            reader.take(32) for _ in range(3))
        self.digest = keyed(b"bcai-gov/block/1", genesis + data)


def check_quorum(reader, validators, message):
    """Read a signer bitmap and the signatures, and verify that they form a
    quorum. Returns the signers' weight."""
    signers = int.from_bytes(reader.take(16), "little")
    expect(signers >> len(validators) == 0, "a signer is not a validator")
    weight = 0
    for i, (key, its_weight) in enumerate(validators):
        if signers >> i & 1:
            check_signature(key, message, reader.take(64))
            weight += its_weight
    total = sum(its_weight for _, its_weight in validators)
    expect(weight >= total - (total - 1) // 3, "no quorum")
    return weight


def check_transaction(raw, genesis):
    """Verify a SignedTx, and return its id and its Merkle leaf."""
    reader = Reader(raw)
    expect(reader.take(1) == b"\x0a", "not a SignedTx")
    body = reader.take(reader.varint())
    expect(reader.take(2) == b"\x12\x40" and len(reader.data) == 64 and
           body[:2] == b"\x0a\x20", "not a SignedTx")
    tx = wallet.tx_id(genesis, body)
    check_signature(body[2:34], tx, reader.data)
    return tx, keyed(b"bcai-gov/tx-leaf/1", tx + reader.data)


def check_finalization(reader, last, validators, genesis):
    what = fixed(last.epoch, 4) + fixed(last.view) + b"\4" + last.digest
    expect(reader.take(1) + reader.take(44) ==
           b"\4" + what[:12] + last.digest, "7.5 certificate")
    check_quorum(reader, validators, b"bcai-gov/vote/1\0" + genesis + what)


def transaction_in(receipt):
    """The SignedTx in a receipt."""
    reader = Reader(bytes.fromhex(receipt["receipt"])[1:])
    reader.blob()
    reader.take(32)
    return reader.blob()


def payload_of(raw):
    """The sender's key, the kind and the payload fields of a SignedTx."""
    body = fields(fields(raw)[0][1])
    kind, payload = body[-1]
    return body[0][1], kind, dict(fields(payload))


def check_seal(reader, epoch, validators, genesis):
    """Verify the seal of `epoch` and return its `set_change`. ledger.md 7.8"""
    expect(reader.number(1) == 1, "unknown version of the seal")
    count = reader.number(4)
    expect(1 <= count <= MAX_SEAL_HEADERS, "7.8 seal: number of headers")
    headers = [Header(reader.take(168), genesis) for _ in range(count)]
    expect(headers[0].epoch == epoch, "7.8 seal: epoch")
    expect(headers[0].set_change != bytes(32), "7.8 seal: set_change is zero")
    for parent, child in zip(headers, headers[1:]):
        expect(child.parent == parent.digest, "7.8 seal: parent digest")
        expect(child.height == parent.height + 1, "7.8 seal: height")
        expect(child.view > parent.view, "7.8 seal: view")
        expect(child.parent_view == parent.view, "7.8 seal: parent view")
        expect(child.epoch == epoch, "7.8 seal: epoch")
        expect(child.set_change == parent.set_change, "7.8 seal: set_change")
        expect(child.payload + child.evidence == bytes(64), "7.8 seal: block is not empty")
    check_finalization(reader, headers[-1], validators, genesis)
    return headers[0].set_change


def next_validators(proof, epoch, validators, genesis):
    """The validator set of `epoch`, verified with that of the previous epoch.
    ledger.md 7.9"""
    reader = Reader(proof)
    raw = reader.blob()
    expect(check_seal(reader, epoch - 1, validators, genesis) ==
           keyed(b"bcai-gov/validators/1", genesis + raw), "7.9 epochs")
    expect(not reader.data, "trailing data")
    reader = Reader(raw)
    expect(reader.number(4) == epoch, "7.9 epochs")
    reader.take(4)
    return [(reader.take(32), reader.number(8))
            for _ in range(reader.number(4))]


def all_validators(file, founders, genesis):
    """The validator sets that the file proves, indexed by epoch."""
    found = [founders]
    for proof in file.get("epochs", []):
        found.append(next_validators(bytes.fromhex(proof), len(found),
                                     found[-1], genesis))
    return found


def check_anchor(file, genesis, validators):
    """Verify a file written by `anchor get`, given the genesis hash and the
    genesis validators. Returns the epoch of its signers. ledger.md 7.10"""
    of, anchor = file["checkpoint"], file["anchor"]
    record = fixed(int(of["epoch"]), 4) + b"".join(
        fixed(int(of[name])) for name in ("height", "previous", "time_ms")) + \
        b"".join(bytes.fromhex(of[name])
                 for name in ("block_hash", "state_root", "outcome_root"))
    digest = keyed(b"bcai-gov/checkpoint/1", genesis + record)
    expect((anchor["checkpoint"], anchor["height"], anchor["state_root"]) ==
           (digest.hex(), of["height"], of["state_root"]), "the anchor does not match")
    validators = all_validators(file, validators, genesis)[int(of["epoch"])]
    signed = {row["node_id"]: row["signature"] for row in of["signatures"]}
    expect(set(signed) <= {key.hex() for key, _ in validators},
           "a signer is not a validator")
    signers = sum(1 << i for i, (key, _) in enumerate(validators)
                  if key.hex() in signed)
    check_quorum(Reader(signers.to_bytes(16, "little") + b"".join(
        bytes.fromhex(signed[key.hex()]) for key, _ in validators
        if key.hex() in signed)), validators,
        b"bcai-gov/checkpoint-sign/1" + digest)
    return int(of["epoch"])


def check_receipt(file, genesis):
    """Verify a receipt file, given only the genesis hash. Returns the
    transaction's id, its block's height, and its result code (None without a
    checkpoint)."""
    reader = Reader(bytes.fromhex(file["receipt"]))
    expect(reader.number(1) == 1, "unknown version of the receipt")
    head = reader.blob()
    expect(genesis_hash(head, reader.take(32)) == genesis, "7.1 genesis")
    validators = all_validators(file, validators_of(head), genesis)
    tx, leaf = check_transaction(reader.blob(), genesis)
    place = reader.take(12)
    in_batch, in_payload = Proof(reader), Proof(reader)
    digest = keyed(b"bcai-gov/batch/1", genesis + place +
                   fixed(in_batch.count, 4) + in_batch.root(leaf))
    headers = [Header(reader.take(168), genesis)
               for _ in range(reader.number(4))]
    expect(in_payload.root(keyed(b"bcai-gov/batch-ref/1", place + digest)) ==
           headers[0].payload, "7.3 block")
    expect(all(parent.digest == child.parent
               for parent, child in zip(headers, headers[1:])), "7.4 headers")
    last = headers[-1]
    check_finalization(reader, last, validators[last.epoch], genesis)
    code = None
    if reader.number(1):
        result = reader.take(4)
        code = int.from_bytes(result, "big")
        results = Proof(reader).root(keyed(b"bcai-gov/result/1", tx + result))
        outcome = Proof(reader).root(keyed(
            b"bcai-gov/outcome/1", fixed(headers[0].height) + results))
        record = reader.take(124)
        expect(record[92:] == outcome, "7.6 result")
        check_quorum(reader, validators[int.from_bytes(record[:4], "big")],
                     b"bcai-gov/checkpoint-sign/1" +
                     keyed(b"bcai-gov/checkpoint/1", genesis + record))
    expect(not reader.data, "trailing data")
    expect(file.get("tx", tx.hex()) == tx.hex(), "the transaction id does not match")
    return tx, headers[0].height, code


def without_result(file: dict[str, str], genesis: str) -> dict[str, str]:
    """Return the receipt of a block's only transaction, as a node serves it before the next checkpoint."""
    digits = file["receipt"]
    # The result flag, code 0, and leaf index 0 of one result.
    end = digits.rindex("01" + "00" * 4 + "00" * 8 + "00" * 7 + "0100")
    early = {**file, "receipt": digits[:end] + "00"}
    assert check_receipt(early, bytes.fromhex(genesis))[2] is None
    return early
