"""Members whom the only validator of a test network invents in a vote record."""

import json
import pathlib

from lib import wallet
from lib.forged_record import ForgedRecord, key_pair
from lib.network import Network
from lib.record_layouts import Record

FULL_DELEGATION = 1


def forge(net: Network, path: pathlib.Path) -> ForgedRecord:
    """Open a saved record for alteration."""
    node = net.nodes[0]
    return ForgedRecord(json.loads(path.read_text("utf-8")), bytes.fromhex(node.status()["genesis_hash"]),
                        key_pair(pathlib.Path(node.folder, "keys/node.key")))


def account_of(record: ForgedRecord, name: str) -> bytes:
    """Return the key of the member's `A` record."""
    return next(key for key in record.keys("A") if "name" in record[key] and record[key]["name"] == name.encode())


def invent_principals(record: ForgedRecord, proxies: dict[str, str]) -> None:
    """Add a member of each name, whose signed delegation a real voter carries. The vote had no proxies."""
    rows = b""
    for index, (name, proxy) in enumerate(proxies.items(), 40):
        key, holder = wallet.Key(), account_of(record, proxy)
        account = Record("A", bytes(record[holder]))
        account["key"], account["name"] = key.public, name.encode()
        record.records[b"A" + wallet.fixed(index, 4)] = account
        body = wallet.tx_body(key.public, 1, wallet.delegate(FULL_DELEGATION, record[holder]["key"]),
                              record["P"]["times[start]"])
        record.file["signatures"].append({"voter": index, "delegations": [
            {"from": index, "tx": wallet.signed_tx(key, record.genesis, body).hex()}]})
        record.records[b"C" + record.number + holder[1:]] = b"".join(map(wallet.number, (1, 2**20, 0)))
        rows += wallet.number(index) + wallet.number(int.from_bytes(holder[1:], "big"))
    # The fields of `v` are in governance.md 21.
    record.records[b"v" + record.number] = b"".join(map(wallet.number, (1, len(proxies), 3, 0, 0, 0, 0))) + rows
    record.add_up()
    record.close()
