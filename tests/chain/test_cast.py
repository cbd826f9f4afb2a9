"""Our encodings against Foundry's, at random, and on a real chain."""

import concurrent.futures
import json
import os
import random
import subprocess

from lib.anvil import ACCOUNTS, KEYS, find_program
from lib.basics import choose_seed, wait_until
from lib.cast import cast
from lib.context import SOURCE

# Each starts cast once to four times; every run draws others.
TRANSACTIONS = 150
BATCHES = 30
HASHES = 10
BATCH = "(uint64,uint64,uint64,bool,(address,uint256,bytes,uint64,bytes32)[])"
CERTIFICATE = "(bytes,uint256,bytes)"


def fields(text):
    return [dict(zip(("type", "name"), field.split()))
            for field in text.split(",")]


TYPES = {
    "EIP712Domain": fields("string name,string version,uint256 chainId,"
                           "address verifyingContract"),
    "Action": fields("address target,uint256 value,bytes data,uint64 gas,"
                     "bytes32 codeHash"),
    "Batch": fields("uint64 epoch,uint64 nonce,uint64 deadline,bool emergency,"
                    "Action[] actions"),
}


def seeded():
    seed = choose_seed()
    return random.Random(seed)


def number(rng, bits):
    """Of any length, so that zeros in front come up."""
    return rng.getrandbits(rng.randint(0, bits))


def blob(rng, size):
    return "0x" + rng.randbytes(size).hex()


def secret(rng):
    return f"0x{rng.randrange(1, 2 ** 255):064x}"


def codec(ctx, requests):
    """What ours makes of each."""
    lines = "".join(json.dumps(request) + "\n" for request in requests)
    done = subprocess.run([os.path.join(ctx.build, "tests/chain/codec_tool")],
                          input=lines, capture_output=True, text=True,
                          timeout=120, check=True)
    return [json.loads(line) for line in done.stdout.splitlines()]


def compare(requests, ours, ask):
    """Ask cast for each, on all cores."""
    find_program("cast")
    assert len(requests) == len(ours)
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        for request, mine, theirs in zip(requests, ours,
                                         pool.map(ask, requests)):
            for name, value in theirs.items():
                assert mine[name] == value, \
                    f"{name} of {request}\nours {mine[name]}\ncast {value}"


def transaction(rng):
    cap = number(rng, 64)
    # For some small ids that it knows cast makes transactions of the old kind.
    chain = rng.choice((1, 31337, rng.getrandbits(63) | 2 ** 40))
    tx = {"secret": secret(rng), "chain": chain,
          "nonce": number(rng, 63), "tip": rng.randint(0, cap), "cap": cap,
          "gas": number(rng, 64), "value": number(rng, 256),
          "data": blob(rng, rng.choice((0, 1, 4, 36, 55, 56, 68, 300)))}
    if rng.random() < 0.3:
        del tx["tip"]
    if rng.random() < 0.9:
        tx["to"] = blob(rng, 20)
    elif tx["data"] == "0x":
        tx["data"] = "0x00"
    return {name: hex(value) if isinstance(value, int) else value
            for name, value in tx.items()}


def cast_transaction(tx):
    def value(name):
        return int(tx[name], 16)

    words = ["--private-key", tx["secret"], "--chain", value("chain"),
             "--nonce", value("nonce"), "--gas-limit", value("gas"),
             "--gas-price", value("cap"), "--value", value("value")]
    words += ["--priority-gas-price", value("tip")] if "tip" in tx \
        else ["--legacy"]
    if "to" not in tx:
        words += ["--create", tx["data"]]
    elif tx["data"] == "0x":
        words += [tx["to"]]
    else:
        words += [tx["to"], tx["data"]]
    return {"raw": cast("mktx", *words)}


def test_transactions(ctx):
    """Random transactions of both kinds have the bytes that cast signs"""
    find_program("cast")
    rng = seeded()
    requests = [transaction(rng) for _ in range(TRANSACTIONS)]
    compare(requests, codec(ctx, requests), cast_transaction)


def test_hashes(ctx):
    """Hashes and places of new contracts are those that cast computes"""
    find_program("cast")
    rng = seeded()
    requests = [transaction(rng) for _ in range(HASHES)]
    ours = codec(ctx, requests)
    for request, mine in zip(requests, ours):
        mine["made"] = request

    def ask(mine):
        tx = mine["made"]
        signer = cast("wallet", "address", tx["secret"])
        place = cast("compute-address", signer, "--nonce",
                     int(tx["nonce"], 16))
        return {"hash": cast("keccak", mine["raw"]),
                "creates": place.split()[-1].lower()}

    compare(ours, ours, ask)


def batch(rng):
    calls = [{"target": blob(rng, 20), "value": hex(number(rng, 256)),
              "data": blob(rng, rng.choice((0, 4, 32, 68, 1000))),
              "gas": hex(number(rng, 64)), "code": blob(rng, 32)}
             for _ in range(rng.randint(0, 16))]
    return {"members": [{"secret": secret(rng), "weight": hex(
                number(rng, 32) + 1)}],
            "gateway": blob(rng, 20), "chain": hex(number(rng, 64)),
            "epoch": hex(number(rng, 64)), "nonce": hex(number(rng, 64)),
            "deadline": hex(number(rng, 64)),
            "emergency": rng.random() < 0.5, "calls": calls}


def typed_data(request):
    calls = [{"target": call["target"], "value": str(int(call["value"], 16)),
              "data": call["data"], "gas": str(int(call["gas"], 16)),
              "codeHash": call["code"]} for call in request["calls"]]
    message = {name: str(int(request[name], 16))
               for name in ("epoch", "nonce", "deadline")}
    return {"types": TYPES, "primaryType": "Batch",
            "domain": {"name": "BCAI Governance", "version": "1",
                       "chainId": int(request["chain"], 16),
                       "verifyingContract": request["gateway"]},
            "message": {**message, "emergency": request["emergency"],
                        "actions": calls}}


def cast_batch(request):
    member = request["members"][0]
    signed = bytes.fromhex(cast(
        "wallet", "sign", "--private-key", member["secret"], "--data",
        json.dumps(typed_data(request)))[2:])
    # r, s, and 27 or 28: EIP-2098 has the parity on top of s.
    compact = bytearray(signed[:64])
    compact[32] |= (signed[64] - 27) << 7
    signature = "0x" + compact.hex()
    address = cast("wallet", "address", member["secret"])
    weight = int(member["weight"], 16)
    calls = ",".join(
        f"({c['target']},{int(c['value'], 16)},{c['data']},"
        f"{int(c['gas'], 16)},{c['code']})" for c in request["calls"])
    numbers = [int(request[name], 16)
               for name in ("epoch", "nonce", "deadline")]
    return {"signature": signature, "data": cast(
        "calldata", f"execute({BATCH},{CERTIFICATE})",
        f"({','.join(map(str, numbers))},"
        f"{str(request['emergency']).lower()},[{calls}])",
        f"({address}{weight:024x},1,{signature})")}


def test_batches(ctx):
    """Random batches are signed and encoded as cast does it"""
    find_program("cast")
    rng = seeded()
    requests = [batch(rng) for _ in range(BATCHES)]
    compare(requests, codec(ctx, requests), cast_batch)


class Payer:
    """Gets our transactions onto a chain."""

    def __init__(self, ctx):
        self.ctx = ctx
        self.chain = ctx.anvil()
        self.members = [{"secret": "0x" + f"{i:02x}" * 32, "weight": hex(i)}
                        for i in range(1, 8)]

    def codec(self, **request):
        return codec(self.ctx, [request])[0]

    def send(self, data="0x", value=0, to=None):
        """Its receipt, when it has succeeded."""
        tx = self.codec(
            secret="0x" + KEYS[0], chain=self.chain.rpc("eth_chainId"),
            nonce=hex(self.chain.nonce(ACCOUNTS[0])), tip=hex(10 ** 9),
            cap=hex(10 ** 11), gas=hex(16_000_000), value=hex(value), data=data,
            **({"to": to} if to else {}))
        assert self.chain.rpc("eth_sendRawTransaction", tx["raw"]) == \
            tx["hash"]
        receipt = wait_until("it is mined", 20, lambda: self.chain.rpc(
            "eth_getTransactionReceipt", tx["hash"]))
        assert receipt["status"] == "0x1", receipt
        assert to or receipt["contractAddress"] == tx["creates"]
        return receipt

    def ask(self, to, selector):
        """An address that a contract tells."""
        return "0x" + self.chain.rpc("eth_call", {
            "to": to, "data": selector}, "latest")[-40:]

    def execute(self, gateway, nonce, *calls):
        """What the gateway's event says came of it."""
        batch = self.codec(
            members=self.members, gateway=gateway,
            chain=self.chain.rpc("eth_chainId"), epoch="0x1", nonce=hex(nonce),
            deadline=hex(2 ** 40), emergency=False, calls=[
                {"target": target, "value": "0x0", "data": data,
                 "gas": hex(100_000), "code": "0x" + "00" * 32}
                for target, data in calls])
        return self.event(self.send(batch["data"], to=gateway), gateway)

    def event(self, receipt, address):
        """The last of that contract."""
        log = next(log for log in reversed(receipt["logs"])
                   if log["address"] == address)
        return self.codec(topics=log["topics"], data=log["data"])


def words(*values):
    return "".join(f"{int(v, 16) if isinstance(v, str) else v:064x}"
                   for v in values)


def test_contracts(ctx):
    """Our contracts on a real chain take what we encode, and we read what they
    say"""
    payer = Payer(ctx)
    token = payer.send(payer.codec(
        holder=ACCOUNTS[0], supply=hex(10 ** 24))["data"])["contractAddress"]
    with open(SOURCE / "contracts/artefacts.json") as file:
        artefacts = json.load(file)
    safeguards = payer.send(artefacts["GatewaySafeguards"]["creation"])["contractAddress"]
    code = artefacts["GovernanceGateway"]["creation"] + words(safeguards)
    made = payer.send(payer.codec(
        members=payer.members, token=token,
        implementation=payer.send(code)["contractAddress"])["data"])
    gateway = payer.ask(made["contractAddress"], "0x116191b6")
    treasury = payer.ask(gateway, "0x61d027b3")
    vault = payer.ask(gateway, "0xfbfa77cf")

    payer.send(to=treasury, value=1000)
    receiver = "0x" + "ab" * 20
    pays = "0x66807566" + words(receiver, 400)
    event = payer.execute(gateway, 0, (treasury, pays), (treasury, pays))
    assert (event["kind"], event["number"], event["outcome"]) == (1, 0, 1)
    assert payer.chain.balance(receiver) == 800
    event = payer.execute(gateway, 1, (treasury, pays))
    assert (event["kind"], event["number"], event["outcome"]) == (1, 1, 2)
    assert event["reason"] == (
        "InsufficientBalance(200, 400): it needs 0.0000000000000004 coins, "
        "but has 0.0000000000000002 coins"), event

    account = "0x" + "cd" * 32
    payer.send("0x095ea7b3" + words(vault, 10 ** 20), to=token)
    event = payer.event(payer.send(
        "0x1de26e16" + words(account, 5 * 10 ** 18), to=vault), vault)
    assert (event["kind"], event["number"], event["amount"],
            event["account"]) == (3, 0, 5_000_000, account), event
