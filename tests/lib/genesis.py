"""A second implementation of the genesis, written only from doc/spec: the
default parameters and the genesis hash."""

from lib.receipts import genesis_hash
from lib.wallet import fixed, keyed

TYPES = ["standard", "technical", "emergency", "constitutional", "treasury",
         "parameter", "crosschain"]


# --- Parameters: ledger.md 9.1, governance.md 13

def rows(page):
    """Name and defaults of each row of the page's tables of parameters."""
    for line in page.read_text().split("\n"):
        cells = [cell.strip() for cell in line.split("|")[1:-1]]
        if len(cells) in (6, 8, 14) and cells[0][0] == "`" and \
                cells[2].isdigit():
            yield cells[0].strip("`"), cells[2:9]


def parameters(spec):
    """The network parameters and the governance parameters, as two ordered
    lists of (name, default)."""
    network = [(name, int(cells[0])) for name, cells in
               rows(spec / "ledger.md")]
    tables = list(rows(spec / "governance.md"))
    once = [(name, int(cells[0])) for name, cells in tables
            if not name.startswith("TYPE.")]
    typed = [(name.replace("TYPE", kind), int(cells[i]))
             for i, kind in enumerate(TYPES) for name, cells in tables
             if name.startswith("TYPE.")]
    return network, once + typed


def later_parameters(spec, protocol):
    """(name, default) of the parameters that later protocol versions added:
    members.md 11"""
    return [(name, int(cells[0])) for name, cells in
            rows(spec / "members.md")] if protocol >= 6 else []


# --- Genesis: ledger.md 9

def name_bytes(text):
    return fixed(len(text.encode()), 1) + text.encode()


def hex_list(items):
    return fixed(len(items), 1) + bytes.fromhex("".join(items))


class Genesis:
    def __init__(self, file, spec):
        given = file.get("parameters", {})
        self.protocol = int(file.get("protocol", 1))
        network, governance = parameters(spec)
        later = later_parameters(spec, self.protocol)
        self.network = {name: int(given.get(name, default))
                        for name, default in network}
        self.governance = {name: int(given.get(name, default))
                           for name, default in governance + later}
        # Trailing later parameters are omitted if they have their default:
        # governance.md 12
        while later and self.governance[later[-1][0]] == later[-1][1]:
            later.pop()
        self.encoded = [self.governance[name] for name, _ in governance + later]
        council = file.get("council", {"members": [], "threshold": 0,
                                       "threshold_delayed": 0})
        members = sorted(map(bytes.fromhex, council["members"]))
        self.council = fixed(len(members), 1) + b"".join(members) + \
            fixed(int(council["threshold"]), 1) + \
            fixed(int(council["threshold_delayed"]), 1)
        self.time_ms = int(file["time_ms"])
        self.validators = [(bytes.fromhex(v["key"]), int(v["weight"]))
                           for v in file["validators"]]
        self.accounts = file["accounts"]
        registrars = file.get("registrars", {"members": [], "threshold": 0})
        self.registrars = sorted(map(bytes.fromhex, registrars["members"]))
        self.threshold = int(registrars["threshold"])
        self.registrars_record = fixed(len(self.registrars), 1) + \
            b"".join(self.registrars) + fixed(self.threshold, 1)
        predecessor = file.get("predecessor", {})
        head = b"\1" if self.protocol == 1 else \
            fixed(5 if predecessor else 2, 1) + fixed(self.protocol, 4)
        head += name_bytes(file["chain_id"]) + fixed(self.time_ms)
        for table in (self.network.values(), self.encoded):
            head += fixed(len(table), 2) + b"".join(map(fixed, table))
        head += fixed(len(self.validators), 4)
        for (key, weight), row in zip(self.validators, file["validators"]):
            head += key + fixed(weight) + name_bytes(row.get("name", ""))
        head += self.council
        if self.protocol >= 6:
            head += self.registrars_record
        if predecessor:  # successors.md 1; a successor's head has no offices
            head += b"\0" + hex_list(sorted(file.get("trustees", []))) + \
                hex_list(predecessor["networks"]) + fixed(int(predecessor["height"])) + \
                fixed(int(predecessor["time_ms"])) + fixed(int(predecessor["private"]), 1)
        head += fixed(len(self.accounts), 4)
        accounts = b"".join(
            bytes.fromhex(row["key"]) + fixed(int(row["stake"])) +
            fixed(int(row["reputation"])) +
            fixed(int(row.get("excluded", 0)), 1) +
            name_bytes(row.get("name", "")) for row in self.accounts)
        for record in map(bytes.fromhex, predecessor.get("records", [])):
            accounts += fixed(len(record), 4) + record
        self.hash = genesis_hash(
            head, keyed(b"bcai-gov/genesis-accounts/1", accounts))
