"""A second implementation of the state machine, written only from doc/spec. It
applies blocks to a genesis and computes the state root."""

import hashlib
import math

from lib import wallet
from lib.electorates import Electorates
from lib.receipts import fields, merkle_root, payload_of, peaks
from lib.register import REPLACE, Membership, Register
from lib.wallet import fixed, keyed


# --- State: ledger.md 4 and 5, governance.md 9, main-chain.md 8

def state_root(records):
    def unkeyed(data):
        return hashlib.blake2b(data, digest_size=32).digest()

    def bit(key, i):
        return i // 8 < len(key) and key[i // 8] >> (7 - i % 8) & 1

    def node(keys):
        if len(keys) == 1:
            value = records[keys[0]]
            if len(value) >= 32:
                value = keyed(b"bcai-gov/state-value/1", value)
            return unkeyed(b"\0" + fixed(len(keys[0]), 1) + keys[0] + value)
        i = 0
        while len({bit(key, i) for key in keys}) == 1:
            i += 1
        return unkeyed(b"\1" + fixed(i, 2) +
                       node([key for key in keys if not bit(key, i)]) +
                       node([key for key in keys if bit(key, i)]))
    return node(sorted(records))


class Account:
    def __init__(self, key, stake=0, reputation=0, excluded=0, height=0,
                 funder=None, name=None):
        self.key = key
        self.stake = stake
        self.reputation = reputation
        self.excluded = excluded
        self.height = height  # of the block that created the account
        self.funder = funder
        self.since = height + 1 if height else 0
        self.membership = Membership(name)

    def record(self):
        flags, parts = self.membership.parts()
        return self.key + fixed(self.excluded | flags, 1) + b"".join(
            map(wallet.number,
                [self.height, 0 if self.funder is None else 1 + self.funder,
                 self.since, self.stake, self.reputation, 0, 0, 0])) + parts


class Checkpoint:
    """The latest checkpoint. The initial checkpoint, at the genesis, has no
    digest: ledger.md 6"""

    def __init__(self, time_ms, block, height=0, previous=0, epoch=0,
                 outcomes=bytes(32)):
        self.time_ms = time_ms
        self.block = block
        self.height = height
        self.previous = previous
        self.epoch = epoch
        self.outcomes = outcomes
        self.root = self.digest = None
        self.regular_ms = time_ms  # The time of the last regular checkpoint

    def is_early(self):
        return self.regular_ms < self.time_ms

    def finish(self, genesis, root):
        self.root = root
        self.digest = keyed(
            b"bcai-gov/checkpoint/1", genesis + fixed(self.epoch, 4) +
            fixed(self.height) + fixed(self.previous) + fixed(self.time_ms) +
            self.block + root + self.outcomes)

    def record(self):
        """The checkpoint's part of record `L`."""
        return fixed(self.height) + fixed(self.previous) + \
            fixed(self.time_ms) + self.block + fixed(self.epoch, 4) + \
            self.outcomes


class State:
    """The ledger state. It models transfers that take effect immediately, and
    transactions about validators and the register. Any other successful
    transaction, such as a ballot, sets `known` to False."""

    def __init__(self, genesis):
        self.genesis = genesis
        self.accounts = []
        self.indexes = {}
        for row in genesis.accounts:
            name = row.get("name", "") if genesis.protocol >= 6 else ""
            self.add(Account(bytes.fromhex(row["key"]), int(row["stake"]),
                             int(row["reputation"]),
                             int(row.get("excluded", 0)),
                             name=name.encode() or None))
        for key in [key for key, _ in genesis.validators] + genesis.registrars:
            if key not in self.indexes:
                self.add(Account(key))
        header = bytes(60) + fixed(genesis.time_ms) + bytes(100)
        self.last = bytes(20) + fixed(genesis.time_ms) + \
            keyed(b"bcai-gov/block/1", genesis.hash + header)
        self.view = 0  # The parent view of the next block
        self.nonces = {}
        self.charged = {}  # Bytes by account, in the first governance epoch
        self.electorates = Electorates(genesis)
        self.register = Register(self)
        self.checkpoint = Checkpoint(genesis.time_ms, self.last[28:])
        self.results = self.fresh = 0
        self.outcomes = []
        self.known = True

    def add(self, account):
        self.indexes[account.key] = len(self.accounts)
        self.accounts.append(account)

    def add_empty(self, key, height):
        self.add(Account(key, height=height))
        return self.accounts[-1]

    # --- Blocks: ledger.md 3 and 6

    def apply(self, block, transactions, decided=()):
        """Apply a block, given in the format of block.get, with its raw
        transactions and the proposal actions that it executed. Returns the
        checkpoint that becomes due, or None."""
        height, time_ms = int(block["height"]), int(block["time_ms"])
        validate = self.electorates
        if self.checkpoint.digest and not (
                self.checkpoint.is_early() and validate.checkpoints[0][0]):
            validate.note_checkpoint(self.checkpoint.height,
                                     self.checkpoint.digest)
        validate.begin(height, int(block["epoch"]),
                       bytes.fromhex(block["proposer"]))
        named = self.names_next(block)
        for action in decided:
            key = bytes.fromhex(action.get("node_id", ""))
            if key and key not in self.indexes:
                self.add_empty(key, height)
            validate.decide(action)
        fell_due = self.register.begin(height, time_ms, *self.halt(time_ms))
        for raw, row in zip(transactions, block["txs"]):
            self.take(raw, int(row["result"]["code"]), height, time_ms)
        validate.end(height, time_ms, named, self.indexes.get)
        self.last = fixed(height) + fixed(int(block["view"])) + \
            fixed(int(block["epoch"]), 4) + fixed(time_ms) + \
            bytes.fromhex(block["hash"])
        self.fresh += bool(transactions or fell_due or validate.advanced)
        if transactions:
            self.count(height, block["txs"])
        return self.make_checkpoint(height, int(block["epoch"]), time_ms)

    def halt(self, time_ms):
        """The length of the halt before this block, or 0, and the most time that a
        deadline loses in it: governance.md 19"""
        version, network = self.electorates.running.version, self.genesis.network
        if version < 9:
            return 0, 0
        last_ms = int.from_bytes(self.last[20:28], "big")
        heartbeat = network["consensus.heartbeat_ms"]
        deadlines = [act.deadline() for act in self.register.acts if act.deadline() < 2**64]
        regular, elapsed = 2 * heartbeat, 0
        if version >= 10:
            delta = min(max(network["consensus.delta_ms"],
                            network["consensus.delta_max_ms"]), 60_000)
            regular = 2 * max(heartbeat, network["consensus.interval_ms"]) + 12 * delta
            elapsed = 5000
            deadlines = [min(due, last_ms + 3_600_000) for due in deadlines]
        limit = max(self.genesis.governance["halt.min_ms"], regular)
        missed = any(due < time_ms - limit for due in deadlines)
        gap = time_ms - last_ms
        return (gap, elapsed) if gap > limit and (heartbeat or missed) else (0, 0)

    def names_next(self, block):
        """Whether the block commits to the next validator set. Its hash reveals
        this, because all other header fields are known."""
        validate = self.electorates
        keys = [key for key, _ in validate.running.validators]
        header = fixed(int(block["epoch"]), 4) + fixed(int(block["view"])) + \
            fixed(int(block["height"])) + fixed(self.view) + \
            self.last[28:] + fixed(int(block["time_ms"])) + \
            fixed(keys.index(bytes.fromhex(block["proposer"])), 4) + \
            bytes.fromhex(block["payload_root"]) + bytes(32)
        names = [bytes(32)]
        if validate.next():
            names.append(validate.next().name(self.genesis.hash))
        found = [i for i, name in enumerate(names) if block["hash"] == keyed(
            b"bcai-gov/block/1", self.genesis.hash + header + name).hex()]
        if not found:
            raise ValueError(f"block {block['height']} names another set")
        self.view = 0 if found[0] else int(block["view"])
        return found[0] == 1

    def count(self, height, rows):
        self.results += len(rows)
        results = merkle_root([
            keyed(b"bcai-gov/result/1", bytes.fromhex(row["tx"]) +
                  fixed(int(row["result"]["code"]), 4)) for row in rows])
        self.outcomes.append(
            keyed(b"bcai-gov/outcome/1", fixed(height) + results))

    def make_checkpoint(self, height, epoch, time_ms):
        network = self.genesis.network
        interval = network["checkpoint.ms"]
        if self.electorates.running.version >= 10:
            interval = min(interval, max(interval // 8, 250))
        is_full = self.fresh >= network["checkpoint.blocks"]
        if not self.fresh or (not is_full and time_ms < self.checkpoint.time_ms + interval):
            return None
        regular_ms = self.checkpoint.regular_ms
        self.checkpoint = Checkpoint(
            time_ms, self.last[28:], height, self.checkpoint.height, epoch,
            merkle_root(self.outcomes))
        if not is_full and time_ms < regular_ms + network["checkpoint.ms"]:
            self.checkpoint.regular_ms = regular_ms
        self.fresh, self.outcomes = 0, []
        self.checkpoint.finish(self.genesis.hash, self.root())
        return self.checkpoint

    # --- Transactions

    def take(self, raw, code, height, time_ms):
        key, kind, payload = payload_of(raw)
        sender = self.indexes[key]
        body = dict(fields(fields(raw)[0][1]))
        self.use_nonce(sender, body.get(2, 0))
        if self.electorates.running.version >= 9 and (
                code or not self.is_exempt(key, kind, payload, len(raw))):
            self.charged[sender] = self.charged.get(sender, 0) + len(raw)
        if code:
            return
        if kind == 17:
            self.transfer(sender, height, payload[1], payload[2])
        elif 26 <= kind <= 29:
            self.electorates.take(kind, payload, key, sender, height, time_ms)
        elif 30 <= kind <= 36:
            self.register.take(kind, fields(body[kind]), sender, body.get(2, 0))
        else:
            self.known = False

    def is_exempt(self, key, kind, payload, size):
        """Whether the byte budget exempts a transaction of a kind that this state
        models: governance.md 18.2"""
        if kind in (26, 29):
            return key in self.electorates.plan or \
                key in dict(self.electorates.running.validators)
        return size <= 4096 and (kind in (27, 31, 34, 35, 36) or
                                 kind == 33 and payload[1] == REPLACE)

    def use_nonce(self, account, nonce):
        """transactions.md 4"""
        base, used = self.nonces.get(account, (0, 0))
        used |= 1 << nonce - base
        while used & 1:
            base, used = base + 1, used >> 1
        self.nonces[account] = base, used

    def transfer(self, sender, height, to, amount):
        if to not in self.indexes:
            self.add(Account(to, height=height, funder=sender))
        for index, change in (sender, -amount), (self.indexes[to], amount):
            self.accounts[index].stake += change
            self.accounts[index].since = height + 1

    # --- Records

    def plan(self):
        rows_of = self.electorates.plan.items()
        return fixed(len(rows_of), 4) + b"".join(
            key + fixed(weight) for key, weight in rows_of)

    def once(self):
        running = self.electorates.running.validators
        return {
            b"F": b"\1" + fixed(len(self.genesis.encoded), 2) + b"".join(
                fixed(value) + bytes(17)
                for value in self.genesis.encoded),
            b"S": b"\1" + bytes(60) + self.genesis.council + self.plan() +
                  bytes(44) + (fixed(self.genesis.protocol, 4)
                               if self.genesis.protocol > 1 else b""),
            b"H" + bytes(8): fixed(len(running), 1) + b"".join(
                wallet.number(self.indexes[key]) + wallet.number(weight)
                for key, weight in running) + bytes(2),
            b"L": b"\1" + self.last + fixed(self.results) +
                  self.checkpoint.record() + fixed(self.fresh, 4) +
                  fixed(len(self.outcomes)) + b"".join(peaks(self.outcomes)) +
                  (fixed(self.checkpoint.regular_ms) if self.checkpoint.is_early() else b""),
        }

    def globals(self):
        least = self.genesis.governance["vote.min_stake"]
        voters = [account for account in self.accounts if not account.excluded
                  and not account.membership.standing
                  and (account.reputation or account.stake >= least)]
        return (b"\4" + self.genesis.hash + fixed(len(self.accounts), 4) +
                fixed(sum(a.stake for a in voters)) +
                fixed(sum(math.isqrt(a.stake << 40) for a in voters)) +
                fixed(sum(a.reputation for a in voters)) +
                fixed(len(voters), 4) +
                fixed(sum(a.stake for a in self.accounts)) + bytes(12) +
                fixed(self.genesis.time_ms) + bytes(92) +
                fixed(len(self.electorates.alerts), 4) + bytes(8) +
                fixed(len(self.electorates.running.validators), 4) +
                bytes(28) + self.register.globals())

    def records(self):
        found = {**self.once(), b"G": self.globals(), **self.register.records(),
                 **self.electorates.records(self.indexes.get)}
        for index, account in enumerate(self.accounts):
            found[b"A" + fixed(index, 4)] = account.record()
        for key, index in self.indexes.items():
            found[b"K" + key] = fixed(index, 4)
        for index, window in self.nonces.items():
            found[b"N" + fixed(index, 4)] = b"".join(map(fixed, window))
        for index, size in self.charged.items():
            found[b"N" + fixed(index, 4)] += bytes(12) + fixed(size, 4)
        return found

    def root(self):
        return state_root(self.records())
