"""A second implementation of closed votes, written from governance.md 17 and
ledger.md 4. It derives the state from all ballots ever cast."""

import collections

from lib.states import state_root
from lib.wallet import fixed

# The index of the unit (T, Q or R) by which each mechanism ranks delegates:
# governance.md 17.2
UNIT = {"token": 0, "quadratic": 1, "reputation": 2, "hybrid": 0}


def integer(data):
    return int.from_bytes(data, "big")


def varints(data):
    found, value, shift = [], 0, 0
    for byte in data:
        value, shift = value | (byte & 127) << shift, shift + 7
        if byte < 128:
            found.append(value)
            value = shift = 0
    return found


def records_of(store):
    """The records of the state and of closed votes, by record key: ledger.md
    13."""
    records = {key[1:]: value for key, value in store.items() if key[:1] == b"s"}
    for key, entries in store.items():
        while key[:1] in (b"n", b"o") and entries:
            name, end = b"B" + key[1:5] + b"\0" + entries[:3], 4 + entries[3]
            record, entries = entries[4:end], entries[end:]
            if (key[:1] == b"n" or name not in records
                    or varints(records[name])[4] < varints(record)[4]):
                records[name] = record
    return dict(sorted(records.items()))


def closed_record(records, mechanism):
    carried = {key[1:]: varints(value) for key, value in records.items()
               if key[:1] == b"C"}
    most = sorted((name for name, power in carried.items() if any(power)),
                  key=lambda name: (-carried[name][UNIT[mechanism]], name))[:5]
    return (state_root(records) + fixed(len(records) - len(carried), 4) +
            fixed(len(carried), 4) + fixed(len(most), 1) + b"".join(
                name[4:] + records[b"B" + name][:1] +
                b"".join(map(fixed, carried[name])) for name in most))


def voter_pages(number, accounts):
    pages = collections.Counter()
    for account in accounts:
        pages[account // 4096] |= 1 << account % 4096
    return {b"h" + number + fixed(page, 4): b"".join(
        fixed(bits >> at & 2 ** 64 - 1)
        for at in range(0, bits.bit_length(), 64))
        for page, bits in pages.items()}


def places(records):
    """Return {number: position} of the ended votes, and the set of positions
    that the detectors can still reach: detectors.md 3"""
    ended, reach = {}, set()
    for key, value in records.items():
        if key[:1] != b"W" or not integer(key[1:]):
            continue
        place = integer(value[4:8])
        if value[1] & 1:
            reach.update(range(place, place - value[8], -1))
        else:
            ended[key[1:]] = place
    last = max(ended.values(), default=0)
    return ended, reach.union(range(last, max(last - 16, 0), -1))


def retired_keys(stored):
    """The keys that summaries replace in the state: governance.md 20."""
    for key, value in stored.items():
        if key[:1] == b"x":
            flags = value[4 + integer(value[:4])]
            for kind in (b"X", b"R", b"Y") if flags & 1 else (b"X", b"R"):
                yield kind + key[1:]
        elif key[:1] == b"y":
            yield key


def state_of(stored, mechanisms):
    """The `stored` records, with everything that closing writes computed
    again."""
    state = {key: value for key, value in stored.items()
             if key[:1] not in b"bh"}
    votes, voted = collections.defaultdict(dict), collections.defaultdict(list)
    for key, value in stored.items():
        if key[:1] in b"BC":
            votes[key[1:5]][key] = value
        if key[:1] == b"B":
            voted[b"N" + key[5:]].append(key[1:5])
    for key, numbers in voted.items():
        window, budget = state[key][:16], state[key][24:]
        state[key] = window + fixed(len(numbers), 4) + min(numbers) + budget
    for key in retired_keys(stored):
        state.pop(key, None)
    ended, reach = places(stored)
    for number in votes.keys() & ended.keys():
        for key in votes[number]:
            del state[key]
        state[b"b" + number] = closed_record(votes[number],
                                             mechanisms[integer(number)])
        if ended[number] in reach:
            state.update(voter_pages(
                number, [integer(key[5:]) for key in votes[number]]))
    return state
