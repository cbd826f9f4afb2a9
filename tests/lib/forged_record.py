"""A vote record that the only validator of a test network alters and certifies again."""

import copy
import ctypes
import hashlib
import math
import pathlib
from typing import Any

from lib import wallet
from lib.raw_peer import sodium
from lib.record_layouts import CHOICES, UNITS, Record
from lib.states import state_root
from lib.wallet import fixed, keyed

# The layout of a certificate: ledger.md 6.
ROOT_AT, CHECKPOINT_BYTES, SIGNERS_BYTES = 60, 124, 16
SECRET, WHOLE_BP = 2, 10000


def key_pair(path: pathlib.Path) -> bytes:
    """Return the seed and the public key of an unencrypted key file: keys.md 1."""
    seed = path.read_bytes()[48:80]
    return seed + wallet.Key(seed).public


def sign(pair: bytes, message: bytes) -> bytes:
    """Sign with libsodium, because wallet.Key is too slow for thousands of certificates."""
    signature = ctypes.create_string_buffer(64)
    assert sodium.crypto_sign_ed25519_detached(signature, None, message, ctypes.c_ulonglong(len(message)), pair) == 0
    return signature.raw


def trie(records: dict[bytes, bytes], wanted: list[bytes]) -> tuple[bytes, dict[bytes, tuple[list[bytes], bytes]]]:
    """Return the root, and the steps and the leaf on the path of each wanted key: ledger.md 5."""
    if len(records) == 1:
        (key, value), = records.items()
        short = value if len(value) < 32 else keyed(b"bcai-gov/state-value/1", value)
        leaf = fixed(len(key), 1) + key + fixed(len(short), 1) + short
        return state_root(records), {each: ([], leaf) for each in wanted}

    def padded(key: bytes) -> int:
        return int.from_bytes(key.ljust(40, b"\0"), "big")
    shift = (padded(min(records)) ^ padded(max(records))).bit_length() - 1
    bit = fixed(319 - shift, 2)
    (left, left_paths), (right, right_paths) = (
        trie({key: value for key, value in records.items() if padded(key) >> shift & 1 == side},
             [key for key in wanted if padded(key) >> shift & 1 == side]) for side in (0, 1))
    paths = {key: ([bit + sibling, *steps], leaf) for some, sibling in ((left_paths, right), (right_paths, left))
             for key, (steps, leaf) in some.items()}
    return hashlib.blake2b(b"\1" + bit + left + right, digest_size=32).digest(), paths


class ForgedRecord:
    """`records` has the state's records, with None for a proven absence, and the closed ballots."""

    def __init__(self, file: dict[str, Any], genesis: bytes, validator: bytes) -> None:
        self.genesis, self.validator = genesis, validator
        self.file = copy.deepcopy({**file, "proofs": [{**file["proofs"][-1], "records": []}], "closed": []})
        rows = [*(row for proof in file["proofs"] for row in proof["records"]), *file["closed"]]
        self.records: dict[bytes, Any] = {bytes.fromhex(row["key"]): row["value"] and bytes.fromhex(row["value"])
                                          for row in rows}
        self.number = next(key[1:] for key in self.records if key.startswith(b"P"))
        self.later: dict[bytes, bytes] = {}  # The records of a second proof.
        self.unclosed: dict[bytes, bytes] = {}  # `B` and `C` records that are in the state, and not under the root in `b`.

    def __getitem__(self, key: bytes | str) -> Any:
        """Return a record for alteration. A letter stands for that record of the vote."""
        name = key.encode() + self.number if isinstance(key, str) else key
        if isinstance(self.records.get(name), bytes):
            self.records[name] = Record(chr(name[0]), self.records[name])
        return self.records.get(name)

    def keys(self, letters: str) -> list[bytes]:
        """List the present records with one of these letters."""
        return sorted(key for key, value in self.records.items() if chr(key[0]) in letters and value is not None)

    def proposer_key(self) -> bytes:
        """Return the key in the proposal's id, which in these tests is the proposer's first key."""
        account = self[b"A" + fixed(self["P"]["proposer"], 4)] or {"key": bytes(32)}
        return bytes(account["former_key" if "former_key" in account else "key"])

    def rehash(self) -> None:
        """Make the hashes in `P` match the texts and actions."""
        p, texts = self["P"], self.file.get("texts")
        if texts:
            title, description = (texts.get(name, "").encode() for name in ("title", "description"))
            actions = bytes.fromhex(texts.get("actions_layout", ""))
            self["x"]["title"] = title
        else:
            title, description, actions = self["X"]["title"], self["X"]["description"], bytes(self["Y"] or b"")
        p["text_hash"] = keyed(b"bcai-gov/text/1", wallet.blob(title) + wallet.blob(description))
        p["actions_hash"] = keyed(b"bcai-gov/actions/1", actions or b"\0")

    def identify(self) -> None:
        """Make the id in `P` match its hashes."""
        p = self["P"]
        p["id"] = keyed(b"bcai-gov/proposal/1", self.genesis + self.proposer_key() + fixed(p["nonce"]) + fixed(p["type"], 1)
                        + p["actions_hash"] + p["text_hash"] + (fixed(p["privacy"], 1) if "privacy" in p else b""))

    def add_up(self) -> None:
        """Make the sums in `P` and the numbers in `b` match the ballots. A secret ballot has no choice to add."""
        p = self["P"]
        self["b"]["ballots"], self["b"]["carried"] = len(self.keys("B")), len(self.keys("C"))
        if "privacy" in p and p["privacy"] == SECRET:
            return
        for number, choice in enumerate(CHOICES[:3], 1):
            cast = [key for key in self.keys("B") if self[key]["choice"] == number]
            p[f"own[{choice}.voters]"] = len(cast)
            for unit in UNITS:
                p[f"own[{choice}.{unit}]"] = sum(
                    math.isqrt(self[key]["stake"] << 40) if unit == "quadratic" else self[key][unit] for key in cast)
                cap = p[f"total[.{unit}]"] * p["carry_cap_bp"] // WHOLE_BP if p["carry_cap_bp"] < WHOLE_BP else math.inf
                p[f"carried[{choice}.{unit}]"] = sum(
                    min(self[b"C" + key[1:]][unit], cap) for key in cast if self[b"C" + key[1:]])

    def drop_signatures(self) -> None:
        """Remove the signatures of ballots that the record no longer has."""
        voters = {int.from_bytes(key[5:], "big") for key in self.keys("B")}
        self.file["signatures"] = [row for row in self.file["signatures"] if "ballot" not in row or row["voter"] in voters]

    def ballots(self) -> dict[bytes, bytes]:
        """Encode the records of the closed vote."""
        return {key: bytes(self.records[key]) for key in self.keys("BC")}

    def close(self) -> None:
        """Make the root in `b` match the ballots."""
        self["b"]["root"] = state_root(self.ballots())

    def prove(self, state: dict[bytes, Any]) -> dict[str, Any]:
        """Certify a state that has only these records."""
        values = {key: None if value is None else bytes(value) for key, value in state.items()}
        root, paths = trie({key: value for key, value in values.items() if value is not None}, list(values))
        proof = self.file["proofs"][0]
        old = bytes.fromhex(proof["certificate"])
        checkpoint = old[:ROOT_AT] + root + old[ROOT_AT + 32:CHECKPOINT_BYTES]
        signature = sign(self.validator, b"bcai-gov/checkpoint-sign/1" + keyed(b"bcai-gov/checkpoint/1", self.genesis + checkpoint))
        return {**proof, "certificate": (checkpoint + old[CHECKPOINT_BYTES:][:SIGNERS_BYTES] + signature).hex(), "records": [
            {"key": key.hex(), "value": value and value.hex(),
             "proof": (b"\0" + fixed(len(paths[key][0]), 2) + b"".join(paths[key][0]) + paths[key][1]).hex()}
            for key, value in values.items()]}

    def certified(self) -> dict[str, Any]:
        """Return the file, with valid proofs for the altered records."""
        state = {key: value for key, value in self.records.items() if chr(key[0]) not in "BC"} | self.unclosed
        return {**self.file, "proofs": [self.prove(each) for each in (state, self.later) if each],
                "closed": [{"key": key.hex(), "value": value.hex()} for key, value in self.ballots().items()]}
