"""A provider with a quota, in front of a chain that appears to be old."""

import json
from typing import Any

from lib.endpoint import BLOCK_AT, EndPoint, Refusal

Call = dict[str, Any]
# Only a search back to the deployment requests the event Initialized(uint64).
INITIALIZED = "0xc7f505b2f371ae21"
NUMBERS = ("number", "blockNumber", "oldestBlock")


def is_scan(call: Call) -> bool:
    return INITIALIZED in json.dumps(call)


def is_number(value: Any) -> bool:
    return isinstance(value, str) and value.startswith("0x")


class OldChain(EndPoint):
    """Shows `blocks` empty blocks after the block `after`, because mining them would take minutes.
    A scan may request the logs of `widest` blocks in a call.

    Once `scan_calls` reaches `exhausted_at`, every request is refused."""

    def __init__(self, target: str, after: int, blocks: int, widest: int) -> None:
        super().__init__(target)
        self.last_real, self.blocks, self.widest = after, blocks, widest
        self.exhausted_at: int | None = None
        self.has_old_code = False  # The chain itself keeps only recent state.
        self.scan_calls = 0  # All calls of the served requests that contain a scan.
        self.scanned: list[range] = []

    def is_exhausted(self) -> bool:
        return self.exhausted_at is not None and self.scan_calls >= self.exhausted_at

    def real(self, block: int) -> int:
        return block if block <= self.last_real else max(self.last_real, block - self.blocks)

    def shown(self, block: str) -> str:
        number = int(block, 16)
        return hex(number + self.blocks if number > self.last_real else number)

    def take(self, number: int, questions: list[Call], listed: bool) -> None:
        with self.lock:
            if self.is_exhausted():
                raise Refusal("quota", 402, "Payment Required", 402)
            self.scan_calls += len(questions) if any(map(is_scan, questions)) else 0

    def look(self, question: Call, head: int | None, lag: int) -> tuple[Any, Call]:
        params = question["params"] = list(question.get("params") or [])
        at = BLOCK_AT.get(question["method"], len(params))
        if question["method"] == "eth_getLogs" and "blockHash" not in params[0]:
            return self.look_at_range(question), question
        if at < len(params) and is_number(params[at]):
            if question["method"] == "eth_getCode" and self.has_old_code:
                return "0xfe" if int(params[at], 16) > 0 else "0x", question
            question["shown"] = params[at]
            params[at] = hex(self.real(int(params[at], 16)))
        return None, question

    def look_at_range(self, question: Call) -> list[Call] | None:
        """Returns no logs for empty blocks, or None to forward the changed call."""
        wanted = question["params"][0]
        first, last = int(wanted["fromBlock"], 16), int(wanted["toBlock"], 16)
        if is_scan(question):
            if last - first >= self.widest:
                raise Refusal("range", -32600, f"the range is limited to {self.widest} blocks")
            self.scanned.append(range(first, last + 1))
        first = self.real(first) + (self.last_real < first <= self.last_real + self.blocks)
        question["params"][0] = {**wanted, "fromBlock": hex(first), "toBlock": hex(self.real(last))}
        return [] if first > self.real(last) else None

    def ask(self, questions: Any) -> Any:
        return super().ask([{name: value for name, value in one.items() if name != "shown"}
                            for one in questions])

    def renumber(self, value: Any) -> Any:
        if isinstance(value, list):
            return [self.renumber(item) for item in value]
        if not isinstance(value, dict):
            return value
        return {name: self.shown(item) if name in NUMBERS and is_number(item)
                else self.renumber(item) for name, item in value.items()}

    def colour(self, question: Call, answer: Call, head: int | None, lag: int) -> None:
        if not answer.get("result"):
            return
        answer["result"] = self.renumber(answer["result"])
        if question["method"] == "eth_blockNumber":
            answer["result"] = self.shown(answer["result"])
        elif question["method"] == "eth_getBlockByNumber" and "shown" in question:
            answer["result"]["number"] = question["shown"]
