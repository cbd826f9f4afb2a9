"""A second implementation of the validator set of each consensus epoch, written
only from doc/spec/governance.md 16."""

from lib.receipts import Reader, fields, merkle_root
from lib.wallet import blob, fixed, keyed, number, tx_id

FRESH_MS = 30_000  # How long a declaration keeps a node available: 16.6
LAPSE_MS = 600_000  # How long a block may commit to a prepared set: 16.11
NOTHING, JOINING, SEEN = range(3)  # What a change is waiting for: record `p`, 16.4


def quorum(validators):
    """The quorum of a {key: weight} mapping: consensus.md 13."""
    total = sum(validators.values())
    return total - (total - 1) // 3


def set_bytes(epoch, version, validators):
    return fixed(epoch, 4) + fixed(version, 4) + fixed(len(validators), 4) + \
        b"".join(key + fixed(weight) for key, weight in validators)


def replace_digest(genesis, old, new, owner=bytes(32)):
    """The digest that the owner of the key `old` signs to replace it."""
    return keyed(b"bcai-gov/replace/1", genesis + old + new + owner)


def contradiction(key, genesis, epoch, place, view=1):
    """Evidence that a validator notarized two blocks in one view: consensus.md,
    "Bytes"."""
    said = sorted(b"bcai-gov/vote/1\0" + genesis + fixed(epoch, 4) +
                  fixed(view) + b"\2" + digest * 32
                  for digest in (b"\1", b"\2"))
    return b"\2" + fixed(epoch, 4) + fixed(view) + fixed(place, 4) + \
        b"".join(blob(each) + key.sign(each) for each in said)


def tx_leaf(genesis, raw):
    """ledger.md 2"""
    signed = dict(fields(raw))
    return keyed(b"bcai-gov/tx-leaf/1", tx_id(genesis, signed[1]) + signed[2])


def batch_digest(genesis, origin, sequence, txs):
    """ledger.md 2"""
    return keyed(b"bcai-gov/batch/1", genesis + fixed(origin, 4) +
                 fixed(sequence) + fixed(len(txs), 4) +
                 merkle_root([tx_leaf(genesis, raw) for raw in txs]))


def false_vouch(key, genesis, epoch, place, shown, beside, sequence=1):
    """Evidence that a validator vouched for a batch of the transactions `shown`
    and `beside`. It reveals `shown`: consensus.md 18 and "Bytes"."""
    said = b"bcai-gov/vouch/1" + fixed(epoch, 4) + \
        batch_digest(genesis, 0, sequence, [shown, beside])
    content = fixed(0, 4) + fixed(sequence) + fixed(0) + fixed(2) + b"\1" + \
        tx_leaf(genesis, beside) + shown
    return b"\6" + fixed(epoch, 4) + fixed(sequence) + fixed(place, 4) + \
        blob(said) + key.sign(said) + blob(content) + bytes(64)


class Declared:
    """A node's declaration: record `d`."""

    def __init__(self):
        self.version = self.time_ms = self.port = 0
        self.owner, self.host = bytes(32), b""
        self.took = self.successor = 0

    def record(self):
        return b"\1" + number(self.version) + number(self.time_ms) + \
            self.owner + fixed(self.port, 2) + blob(self.host) + \
            number(self.took) + number(self.successor)


class Made:
    """A validator set, with the block that prepared it and its first block:
    record `e`."""

    def __init__(self, epoch, version, validators, height=0, time_ms=0):
        self.epoch = epoch
        self.version = version
        self.validators = validators
        self.made = (height, time_ms)
        self.first_height = 0

    def bytes(self):
        return set_bytes(self.epoch, self.version, self.validators)

    def name(self, genesis):
        """The hash of the set, which is `set_change` in the previous epoch's
        last block."""
        return keyed(b"bcai-gov/validators/1", genesis + self.bytes())

    def record(self):
        return self.bytes() + b"".join(
            map(fixed, (*self.made, self.first_height)))


class Offence:
    """Accepted evidence against a key: record `o`."""

    def __init__(self, evidence, height):
        reader = Reader(evidence)
        self.kind, self.epoch, self.view, self.place = (
            reader.number(size) for size in (1, 4, 8, 4))
        self.height = height
        self.out = 0

    def record(self):
        return fixed(self.epoch, 4) + fixed(self.place, 4) + \
            fixed(self.view) + fixed(self.kind, 1) + fixed(self.height) + \
            fixed(self.out, 4)

    def alert(self, height, time_ms, account):
        """Record `Z`: detectors.md."""
        return bytes([1, 12 if self.out else 13, 0]) + bytes(4) + \
            fixed(height) + fixed(time_ms) + b"\1" + fixed(account, 4) + \
            b"".join(fixed(figure, 16) for figure in (
                self.epoch, self.view, self.kind, self.out, 0))


class Electorates:
    """The validator sets of a network. `plan` maps the key of each decided
    validator to its weight, in order."""

    def __init__(self, genesis):
        self.genesis = genesis.hash
        self.plan = dict(genesis.validators)
        self.sets = [Made(0, genesis.protocol, genesis.validators)]
        self.running = self.sets[0]
        self.seen = {}  # Height at which each current validator was last seen
        self.checkpoints = [(0, bytes(32))] * 2
        self.waits = NOTHING
        self.lapsed = False
        self.declared = {}
        self.offences = {}
        self.alerts = []
        self.upgrade = None  # Version and height of a pending upgrade
        self.retimes = False  # Whether a change of the timing is pending: 12.1
        self.advanced = False  # Whether this block advanced a change: ledger.md 6

    def begin(self, height, epoch, proposer):
        """The first step of applying a block."""
        keys = [key for key, _ in self.running.validators]
        if not self.seen:
            self.seen = dict.fromkeys(keys, height)
        self.advanced = epoch > self.running.epoch
        if self.advanced:
            self.running = self.sets[epoch]
            self.running.first_height = height
            if self.upgrade and self.running.version >= self.upgrade[0]:
                self.upgrade = None
            keys = [key for key, _ in self.running.validators]
            self.seen = {key: self.seen.get(key, height) for key in keys}
        if height > self.seen[proposer] + len(keys):
            self.seen[proposer] = height

    def note_checkpoint(self, height, digest):
        if height > self.checkpoints[0][0]:
            self.checkpoints = [(height, digest), self.checkpoints[0]]

    # --- Changes of the plan, and declarations

    def decide(self, action):
        """Apply an executed action, in the format of proposal.get:
        governance.md 11."""
        if action["kind"] == "upgrade":
            self.upgrade = action["version"], int(action["height"])
        elif action["kind"] == "parameter":
            self.retimes |= action["key"].startswith(("consensus.", "checkpoint."))
        elif int(action["weight"]):
            self.plan[bytes.fromhex(action["node_id"])] = int(action["weight"])
        else:
            del self.plan[bytes.fromhex(action["node_id"])]

    def take(self, kind, payload, key, account, height, time_ms):
        """Apply a transaction whose result is ok."""
        if kind == 26:
            self.declare(key, time_ms, payload)
        elif kind == 27:
            del self.plan[key]
        elif kind == 28:
            self.replace(key, account, payload)
        else:
            offence = Offence(payload[1], height)
            of, _ = self.sets[offence.epoch].validators[offence.place]
            self.offences[of] = offence

    def declare(self, key, time_ms, payload):
        node = self.declared.setdefault(key, Declared())
        node.time_ms = time_ms
        node.host, node.port = payload.get(1, b""), payload.get(2, 0)
        node.version = payload[3]
        node.owner = payload.get(4, node.owner)

    def replace(self, key, account, payload):
        """Replace a validator's key. Correct only in the first governance
        epoch."""
        old = payload[1]
        self.plan = {key if of == old else of: weight
                     for of, weight in self.plan.items()}
        node, before = self.declared[key], self.declared[old]
        node.owner = payload.get(3, before.owner)
        node.took = 1
        before.successor = 1 + account

    # --- The next set

    def is_there(self, key, version, time_ms):
        node = self.declared.get(key)
        return node is not None and not node.successor and \
            time_ms <= node.time_ms + FRESH_MS and node.version >= version

    def is_seen(self, key, version, height):
        """Whether a current validator was seen recently and supports
        `version`."""
        if version > self.running.version and (
                key not in self.declared or
                self.declared[key].version < version):
            return False
        return self.seen[key] + 8 * len(self.seen) >= height

    def next(self):
        """The prepared set to which a block may commit, or None."""
        return None if self.sets[-1] is self.running else self.sets[-1]

    def end(self, height, time_ms, named, index_of):
        """The last step of applying a block. `named` is true if the block ends
        the epoch."""
        self.retimes = self.retimes and not named
        if self.next() and not named and \
                time_ms >= self.next().made[1] + LAPSE_MS:
            self.sets.pop()
            self.lapsed = self.advanced = True
        self.take_out(height, time_ms, index_of)
        if self.next():
            return
        versions, waited = [self.running.version], self.waits
        if self.upgrade and height >= self.upgrade[1]:
            versions.insert(0, self.upgrade[0])
        for version in versions:
            chosen, self.waits = self.choose(self.plan, version, height,
                                             time_ms)
            if chosen:
                self.sets.append(Made(self.running.epoch + 1, version, chosen,
                                      height, time_ms))
                self.lapsed = False
                break
        if self.next() or self.waits not in (waited, NOTHING):
            self.advanced = True

    def take_out(self, height, time_ms, index_of):
        for key, offence in sorted(self.offences.items(),
                                   key=lambda row: index_of(row[0])):
            if offence.out:
                continue
            plan = {of: weight for of, weight in self.plan.items()
                    if of != key}
            if key not in dict(self.sets[-1].validators):
                offence.out = self.sets[-1].epoch
            elif not self.next() and self.choose(
                    plan, self.running.version, height, time_ms)[0]:
                self.plan = plan
                offence.out = self.running.epoch + 1
            if offence.out or offence.height == height:
                self.advanced = True
                self.alerts.append(
                    offence.alert(height, time_ms, index_of(key)))

    def choose(self, plan, version, height, time_ms):
        """Return the next validator set under `plan` (or None), and what the
        change is waiting for."""
        now = dict(self.running.validators)
        chosen = {key: weight for key, weight in plan.items()
                  if key in now or self.is_there(key, version, time_ms)}
        waits = JOINING if len(chosen) < len(plan) else NOTHING
        if chosen == now and version == self.running.version and not self.retimes:
            return None, waits
        seen = {key: weight for key, weight in chosen.items()
                if self.is_there(key, version, time_ms) or
                key in now and self.is_seen(key, version, height)}
        if sum(seen.values()) < quorum(chosen):
            return None, SEEN
        if waits and sum(chosen.values()) < quorum(plan) and \
                sum(weight for key, weight in now.items()
                    if key in chosen) < quorum(now):
            return None, waits
        return list(chosen.items()), waits

    def records(self, index_of):
        """The state records. `index_of` maps a key to its account index."""
        found = {b"e" + fixed(made.epoch, 4): made.record()
                 for made in self.sets[1:]}
        if self.lapsed:
            epoch = fixed(self.running.epoch + 1, 4)
            found[b"e" + epoch] = epoch
        found.update({b"d" + fixed(index_of(key), 4): node.record()
                      for key, node in self.declared.items()})
        found.update({b"o" + fixed(index_of(key), 4): offence.record()
                      for key, offence in self.offences.items()})
        found.update({b"Z" + fixed(i, 4): alert
                      for i, alert in enumerate(self.alerts, 1)})
        if self.seen:
            found[b"p"] = fixed(len(self.sets), 4) + fixed(self.waits, 1) + \
                b"".join(fixed(height) + digest
                         for height, digest in self.checkpoints) + \
                b"".join(number(self.seen[key])
                         for key, _ in self.running.validators)
        return found
