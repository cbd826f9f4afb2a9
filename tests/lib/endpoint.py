"""A proxy in front of a test's EVM chain that imitates the RPC endpoints of real
providers.

    with EndPoint(chain.url, "free") as point:
        ... point.url ...
        point.seen["eth_getLogs"]  # calls by method
        point.refused["range"]     # refusals by kind, see the fields of Profile

A profile describes one kind of provider, and cites a source for each value.
Depths are scaled down for a test chain: 128 blocks of state are 8 here. Fields
can be set by name: EndPoint(url, "free", quota=800)."""

import collections
import dataclasses
import http.server
import json
import random
import sys
import threading
import time
import urllib.parse
import urllib.request
from http.client import HTTPException

GWEI = 10 ** 9
# Ignore proxy settings in the environment.
OPENER = urllib.request.build_opener(urllib.request.ProxyHandler({}))
# The contract that reports an OP Stack rollup's data fee on Ethereum, and the
# selector of getL1Fee(bytes). Source: the package @eth-optimism/web3.js-plugin.
L1_ORACLE = "0x420000000000000000000000000000000000000f"
GET_L1_FEE = "0x49948e0e"
GET_OPERATOR_FEE = "0x275aedd2"  # getOperatorFee(uint256), since Isthmus
# Infura's price for a method that its table does not list
# (docs.metamask.io/services/get-started/pricing/credit-cost).
CREDITS = 80
DAY_S = 86400


@dataclasses.dataclass
class Profile:
    """The behaviour of an RPC endpoint. With the defaults it forwards
    everything."""
    state: int = None  # Number of recent blocks whose state is available.
    finality: int = None  # Distance of "finalized" from the head, in blocks.
    waking: int = 0  # Number of initial calls that find no finalised block.
    indexing: int = 0  # Number of calls for which each receipt is not yet indexed.
    tip: int = None  # The suggested tip, in wei per gas.
    least_tip: int = 0  # A lower tip is rejected.
    cap_in_wei: bool = False  # As Reth states it.
    fee_cap: int = None  # The most for the gas limit times the fee cap, in wei.
    l1_fee: int = 0  # The fee for data on the parent chain, in wei per byte.
    operator_fee: tuple = None  # In wei per transaction, and in wei per gas.
    range: int = None  # Maximum block range of eth_getLogs.
    throughput: int = None  # Credits per second.
    quota: int = None  # Credits per day.
    batch: int = None  # Maximum number of calls in a JSON-RPC batch.
    lists: bool = True  # Supports JSON-RPC batches.
    constructors: bool = True  # Supports eth_call without `to`.
    delay: tuple = None  # Minimum and maximum delay, in seconds.
    failing: int = 0  # Every nth request gets status 503.
    lag: int = 0  # Every second request sees a head that lags by this many blocks.
    fees: bool = True  # Supports EIP-1559.
    final: bool = True  # Supports the tag "finalized".


PROFILES = {
    # No limits; only the test's own `lie` changes responses.
    "plain": Profile(),
    # geth with its default settings.
    "full": Profile(
        # 128 blocks, "missing trie node": ethereum/go-ethereum#20874. Ethereum
        # makes a block final after 64 to 96, `testnet up --chain` after 8.
        state=12,
        # No finalised block until the consensus client reports one: table in
        # ethereum/execution-apis#879.
        waking=3,
        # "transaction indexing is in progress": ethereum/go-ethereum#29956.
        indexing=1),
    # A full node of an OP chain.
    "op": Profile(
        # As geth, on which it is built: celo-org/optimism#324.
        state=8,
        # 20 to 25 minutes, blocks of 2 s: RSS3-Network/Global-Indexer#274. So
        # state of the final block is never there.
        finality=12,
        # A suggestion of 0.001 gwei: op-geth's --gpo.minsuggestedpriorityfee,
        # quoted alike in clients' sources.
        tip=GWEI // 1000,
        # docs.optimism.io, "Estimating transaction fees".
        l1_fee=10 * GWEI),
    "polygon": Profile(
        # 25 gwei: WayfinderFoundation/wayfinder-paths-sdk#379. Its suggestion may
        # be too low: skip-mev/skip-go-fast-solver#46.
        tip=GWEI, least_tip=25 * GWEI,
        # 2 to 5 s: PIP-11, docs.polygon.technology/pos/concepts/finality.
        finality=2, state=8),
    # The stricter limits of two providers' free tiers.
    "free": Profile(
        # 5 blocks: quicknode.com/docs/ethereum/eth_getLogs; 413 and its message:
        # OffchainLabs/arbitrum-sdk#609.
        range=5,
        # Infura's: docs.metamask.io/services/get-started/pricing; 429 and 402:
        # docs.metamask.io/services/how-to/avoid-rate-limiting.
        throughput=500, quota=3_000_000),
    "batchless": Profile(
        # dRPC, 500 with code 31: quoted alike in clients' sources, no page of
        # the provider was found; hemilabs/ui-monorepo#887.
        batch=3,
        # hiero-ledger/hiero-json-rpc-relay#2334.
        constructors=False),
    # JSON-RPC 2.0, 6: a server without batch support returns a single object.
    "single": Profile(lists=False, constructors=False),
    # A balancer in front of busy nodes; their heads differ:
    # docs.erpc.cloud/use-cases/trust-the-data. The figures are assumptions.
    "flapping": Profile(delay=(0.3, 3), failing=5, lag=3),
    # 0xPolygon/polygon-edge#337; the tags were introduced with the merge.
    "legacy": Profile(fees=False, final=False),
}

# The position of the block parameter of each method.
BLOCK_AT = {
    "eth_getBlockByNumber": 0, "eth_call": 1, "eth_estimateGas": 1,
    "eth_getBalance": 1, "eth_getCode": 1, "eth_getTransactionCount": 1,
    "eth_getStorageAt": 2, "eth_feeHistory": 1,
}
NO_BLOCK = 1 << 62
STATE = {"eth_call", "eth_estimateGas", "eth_getBalance", "eth_getCode",
         "eth_getTransactionCount", "eth_getStorageAt"}


class Refusal(Exception):
    """An error for one call or, if it has an HTTP status, for the whole
    request."""

    def __init__(self, kind, code, message, status=None, headers=()):
        super().__init__(message)
        self.kind = kind
        self.error = {"code": code, "message": message}
        self.status = status
        self.headers = dict(headers)


def rlp_items(data):
    """The payload of each item of an RLP list."""
    def head(at):
        first = data[at]
        if first < 0x80:
            return at, 1
        short = first - (0x80 if first < 0xc0 else 0xc0)
        if short <= 55:
            return at + 1, short
        size = short - 55
        return (at + 1 + size,
                int.from_bytes(data[at + 1:at + 1 + size], "big"))
    at, size = head(0)
    end = at + size
    while at < end:
        start, size = head(at)
        yield data[start:start + size]
        at = start + size


def tip_of(raw):
    """The maximum tip that a signed transaction pays to the block's
    producer."""
    typed = raw[0] < 0x80
    fields = list(rlp_items(raw[1:] if typed else raw))
    return int.from_bytes(fields[2 if typed else 1], "big")


def most_fee_of(raw):
    """The gas limit of a signed transaction, times its fee cap."""
    price, gas = list(rlp_items(raw[1:]))[3:5] if raw[0] < 0x80 else list(rlp_items(raw))[1:3]
    return int.from_bytes(price, "big") * int.from_bytes(gas, "big")


class EndPoint:
    """Forwards calls to `target`, a chain on this machine, within the limits of
    a profile. Accepts any path and any credentials.

    If `lie` is set, it is applied to each object in a response, and `told`
    counts the objects that it changed. `before` is called with each request
    before it is forwarded, and `after` before the response is sent. If
    either returns true, the connection is closed at that point."""

    chain_timeout_s = 10

    def __init__(self, target, profile="plain", **fields):
        if urllib.parse.urlsplit(target).hostname != "127.0.0.1":
            raise ValueError(f"{target} is no chain of a test")
        self.target = target
        self.name = profile
        self.profile = dataclasses.replace(PROFILES[profile], **fields)
        self.lie = None
        self.told = 0
        self.before = self.after = lambda question: False
        self.seen = collections.Counter()
        self.refused = collections.Counter()
        self.requests = 0
        self.spent = 0  # Credits.
        self.since = time.monotonic()
        self.waking = self.profile.waking
        self.indexing = collections.Counter()
        self.second = (0, 0)  # The current second, and the credits spent in it.
        self.random = random.Random(profile)
        self.lock = threading.Lock()
        self.closed = False
        self.server = Server(
            ("127.0.0.1", 0), type("Handler", (Handler,), {"point": self}))
        self.server.handle_error = self.handle_error
        self.place = f"127.0.0.1:{self.server.server_address[1]}"
        self.url = f"http://{self.place}"
        threading.Thread(target=self.server.serve_forever, args=(0.05,),
                         daemon=True).start()

    def close(self):
        self.closed = True
        self.server.shutdown()
        self.server.server_close()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.close()

    @staticmethod
    def handle_error(*_):
        """Ignore connection errors, because nodes and chains restart. Any other
        exception fails the test."""
        if not isinstance(sys.exc_info()[1], (OSError, HTTPException)):
            threading.excepthook(threading.ExceptHookArgs(
                (*sys.exc_info(), threading.current_thread())))

    def spent_a_day(self):
        """The credits per day at the average rate so far."""
        return self.spent * DAY_S / (time.monotonic() - self.since)

    def count_anew(self):
        self.seen.clear()
        self.refused.clear()
        self.spent, self.since = 0, time.monotonic()

    # --- The whole request

    def answer(self, body):
        """Return the status, headers and body of the response."""
        questions = json.loads(body)
        listed = isinstance(questions, list)
        questions = questions if listed else [questions]
        with self.lock:
            self.requests += 1
            number = self.requests
            self.seen.update(one["method"] for one in questions)
            pause = self.random.uniform(*self.profile.delay) \
                if self.profile.delay else 0
        time.sleep(pause)
        try:
            self.take(number, questions, listed)
            answers = self.answers(questions, number % 2 * self.profile.lag)
        except Refusal as refusal:
            return self.refuse_all(refusal, questions)
        if self.lie:
            answers = self.change(answers)
        return 200, {}, json.dumps(answers if listed else answers[0])

    def refuse_all(self, refusal, questions):
        self.refused[refusal.kind] += 1
        said = {"jsonrpc": "2.0", "error": refusal.error,
                "id": questions[0]["id"] if len(questions) == 1 else None}
        return refusal.status, refusal.headers, json.dumps(said)

    def take(self, number, questions, listed):
        """Raise Refusal if the request as a whole exceeds a limit."""
        own = self.profile
        if own.failing and number % own.failing == 0:
            raise Refusal("failing", -32603, "no backend is healthy", 503)
        if listed and not own.lists:
            raise Refusal("batch", -32600, "batch requests are not supported",
                          200)
        if own.batch and len(questions) > own.batch:
            raise Refusal("batch", 31, f"Batch of more than {own.batch} "
                          "requests are not allowed on free tier", 500)
        self.pay(CREDITS * len(questions))

    def pay(self, credits):
        own, now = self.profile, int(time.monotonic())
        with self.lock:
            if own.quota and self.spent + credits > own.quota:
                raise Refusal("quota", 402, "Payment Required", 402)
            _, used = self.second if self.second[0] == now else (now, 0)
            # An otherwise idle second admits one request above the limit.
            if own.throughput and used and used + credits > own.throughput:
                raise Refusal("throughput", 429, "Too Many Requests", 429,
                              {"Retry-After": "1"})
            self.second = (now, used + credits)
            self.spent += credits

    # --- Single calls

    def ask(self, questions):
        request = urllib.request.Request(
            self.target, json.dumps(questions).encode(),
            {"Content-Type": "application/json"})
        with OPENER.open(request, timeout=self.chain_timeout_s) as answer:
            return json.loads(answer.read())

    def ask_one(self, method, *params):
        return self.ask({"jsonrpc": "2.0", "id": 0, "method": method,
                         "params": params}).get("result")

    def answers(self, questions, lag, head=None):
        """Answer as a backend that is `lag` blocks behind. With `head`, it stays at that
        block even if the chain grows during the request."""
        if head is None and (self.profile.finality is not None or self.profile.state or lag):
            head = max(int(self.ask_one("eth_blockNumber"), 16) - lag, 0)
        said, asked = {}, []
        for place, question in enumerate(questions):
            try:
                own, instead = self.look(dict(question), head, lag)
                if own is None:
                    asked.append((place, instead))
                else:
                    said[place] = {"result": own}
            except Refusal as refusal:
                if refusal.status:
                    raise
                said[place] = self.refuse(refusal)
        answers = self.ask([one for _, one in asked]) if asked else []
        by_id = {json.dumps(one["id"]): one for one in answers}
        for place, question in asked:
            answer = by_id[json.dumps(question["id"])]
            try:
                self.colour(question, answer, head, lag)
            except Refusal as refusal:
                answer = self.refuse(refusal)
            said[place] = answer
        return [{"jsonrpc": "2.0", "id": question["id"],
                 **{name: said[place][name] for name in ("result", "error")
                    if name in said[place]}}
                for place, question in enumerate(questions)]

    def refuse(self, refusal):
        self.refused[refusal.kind] += 1
        return {"error": refusal.error}

    def number(self, block, head, lag):
        """Resolve a tag, a number or an EIP-1898 object to a block number. None
        leaves the decision to the chain."""
        own = self.profile
        if isinstance(block, dict):
            if "blockNumber" in block:
                return int(block["blockNumber"], 16)
            found = self.ask_one("eth_getBlockByHash", block["blockHash"],
                                 False)
            return int(found["number"], 16) if found else None
        if block in ("finalized", "safe"):
            if not own.final:
                raise Refusal("final", -32602, "invalid argument: hex string "
                              "without 0x prefix")
            with self.lock:
                waits, self.waking = self.waking > 0, max(self.waking - 1, 0)
            if waits:
                raise Refusal("waking", -32000, f"{block} block not found")
            if own.finality is not None:
                return max(head - own.finality, 0)
            if own.state or lag:
                return max(int(self.ask_one("eth_getBlockByNumber", block,
                                            False)["number"], 16) - lag, 0)
            return None
        if isinstance(block, str) and block.startswith("0x"):
            return int(block, 16)
        return head if lag and block in ("latest", None) else None

    def look(self, question, head, lag):
        """Return the endpoint's own result (or None), and the call to forward
        to the chain."""
        method = question["method"]
        params = question["params"] = list(question.get("params") or [])
        if method == "eth_getLogs":
            self.look_at_logs(params, head, lag)
        elif method in BLOCK_AT:
            at = BLOCK_AT[method]
            block = params[at] if len(params) > at else None
            number = self.number(block, head, lag)
            if method in STATE and self.profile.state and \
                    number is not None and number < head - self.profile.state:
                raise Refusal("state", -32000, "missing trie node "
                              f"{number:064x} (path ) state is not available")
            if lag and number is not None and number > head:
                if method in STATE:
                    raise Refusal("lag", -32000, "header not found")
                number = NO_BLOCK
            if number is not None and not isinstance(block, dict):
                params[at:] = [hex(number), *params[at + 1:]]
        own = getattr(self, "own_" + method, None)
        return own(params, head) if own else None, question

    def look_at_logs(self, params, head, lag):
        if "blockHash" in params[0]:
            return
        asked = params[0] = dict(params[0])
        ends = []
        for name in ("fromBlock", "toBlock"):
            number = self.number(asked.get(name, "latest"), head, lag)
            if number is not None:
                asked[name] = hex(number)
            ends.append(number)
        most = self.profile.range
        if most:
            first, last = (int(self.ask_one("eth_blockNumber"), 16)
                           if end is None else end for end in ends)
            if last - first + 1 > most:
                raise Refusal("range", -32614, "eth_getLogs is limited to a "
                              f"{most} range", 413)

    def own_eth_blockNumber(self, _params, head):
        return None if head is None else hex(head)

    def own_eth_maxPriorityFeePerGas(self, _params, _head):
        if not self.profile.fees:
            raise Refusal("fees", -32601, "the method does not exist")
        return None if self.profile.tip is None else hex(self.profile.tip)

    def own_eth_feeHistory(self, _params, _head):
        if not self.profile.fees:
            raise Refusal("fees", -32601, "the method does not exist")

    def own_eth_getCode(self, params, _head):
        if self.profile.l1_fee and params[0].lower() == L1_ORACLE:
            return "0xfe"

    def own_eth_call(self, params, _head):
        call = params[0]
        if not call.get("to") and not self.profile.constructors:
            raise Refusal("constructors", -32602, "Invalid parameter 'to' for "
                          "TransactionObject")
        data = call.get("data") or call.get("input") or "0x"
        if self.profile.l1_fee and (call.get("to") or "").lower() == \
                L1_ORACLE and data.startswith(GET_L1_FEE):
            size = int(data[74:138], 16)
            return f"0x{self.profile.l1_fee * size:064x}"
        if self.profile.operator_fee and (call.get("to") or "").lower() == \
                L1_ORACLE and data.startswith(GET_OPERATOR_FEE):
            constant, per_gas = self.profile.operator_fee
            return f"0x{constant + per_gas * int(data[10:], 16):064x}"

    def own_eth_sendRawTransaction(self, params, _head):
        raw = bytes.fromhex(params[0][2:])
        if len(raw) < 64:  # Too short for a signature; the chain rejects it.
            return
        if not self.profile.fees and raw[0] < 0x80:
            raise Refusal("fees", -32000, "transaction type not supported")
        if self.profile.fee_cap and most_fee_of(raw) > self.profile.fee_cap:
            if self.profile.cap_in_wei:
                raise Refusal("fee_cap", -32000, f"tx fee ({most_fee_of(raw)} wei) exceeds the "
                                                 f"configured cap ({self.profile.fee_cap} wei)")
            raise Refusal("fee_cap", -32000,
                          f"tx fee ({most_fee_of(raw) / 1e18:.2f} ether) exceeds the "
                          f"configured cap ({self.profile.fee_cap / 1e18:.2f} ether)")
        if tip_of(raw) < self.profile.least_tip:
            raise Refusal("tip", -32000, "transaction gas price below minimum: "
                          f"gas tip cap {tip_of(raw)}, minimum needed "
                          f"{self.profile.least_tip}")

    def colour(self, question, answer, head, lag):
        """Modify the chain's response as the profile requires."""
        result, own = answer.get("result"), self.profile
        if not result:
            return
        method = question["method"]
        if method == "eth_getTransactionReceipt":
            late = question["params"][0]
            if lag and int(result["blockNumber"], 16) > head:
                answer["result"] = None
            elif self.indexing[late] < own.indexing:
                self.indexing[late] += 1
                raise Refusal("indexing", -32000, "transaction indexing is in "
                              "progress")
        elif method == "eth_getLogs" and lag:
            # A lagging node silently omits the logs above its head.
            answer["result"] = [log for log in result
                                if int(log["blockNumber"], 16) <= head]
        elif method.startswith("eth_getBlockBy") and not own.fees:
            result.pop("baseFeePerGas", None)
        elif method == "eth_feeHistory" and own.tip is not None and \
                result.get("reward"):
            tip = hex(max(own.tip, own.least_tip))
            result["reward"] = [[tip] * len(row) for row in result["reward"]]

    # --- Falsified responses

    def change(self, value):
        if isinstance(value, list):
            return [self.change(item) for item in value]
        if not isinstance(value, dict):
            return value
        value = {name: self.change(item) for name, item in value.items()}
        lied = self.lie(value)
        self.told += lied != value
        return lied


class Server(http.server.ThreadingHTTPServer):
    daemon_threads = True
    block_on_close = False
    request_queue_size = 64  # Each node opens up to 16 connections at once.


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True  # Otherwise each response takes 40 ms.
    point = None

    def do_POST(self):
        point = self.point
        if point.closed:  # The connection outlived the endpoint.
            self.close_connection = True
            return
        size = int(self.headers["Content-Length"])
        body = self.rfile.read(size)
        if len(body) < size or point.before(body):
            self.close_connection = True
            return
        status, headers, answer = point.answer(body)
        if point.after(body):
            self.close_connection = True
            return
        answer = answer.encode()
        self.send_response(status)
        for name, value in {"Content-Type": "application/json",
                            "Content-Length": str(len(answer)),
                            **headers}.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(answer)

    def log_message(self, *_):
        pass
