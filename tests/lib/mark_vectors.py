"""Test vectors for the encoding of marks (doc/spec/elections.md, 2.1)."""

# Each encoding in hex, and the value of each option, numbered from 1.
VALID: dict[str, dict[int, int]] = {
    "0001": {1: 1},
    "00020201": {1: 2, 3: 1},
    "01ac02": {2: 300},
    "7f7f808001": {128: 127, 129: 128},
    "ffffffffff0f": {256: 2**32 - 1},
    "".join(f"{index:02x}ffffffff0f" for index in range(256)): dict.fromkeys(
        range(1, 257), 2**32 - 1
    ),
}

INVALID: dict[str, str] = {
    "00": "no value",
    "0000": "a value of 0",
    "0080": "a truncated value",
    "008100": "a value that is not minimal",
    "008180808010": "a value of 2^32 + 1",
    "00010001": "a repeated option",
    "01010001": "descending options",
    "ff010001": "an option after the last",
    "000101": "a trailing byte",
}


def as_json(values: dict[int, int]) -> list[dict[str, int]]:
    return [{"option": option, "value": values[option]} for option in sorted(values)]
