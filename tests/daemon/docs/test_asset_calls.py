"""The functions that move the gateway's own assets, which are listed in three places."""

import pathlib
import re

SOURCE = pathlib.Path(__file__).resolve().parents[3]


def functions(path, start, end):
    """The function signatures between two texts of a file."""
    text = (SOURCE / path).read_text("utf-8").split(start, 1)[1].split(end, 1)[0]
    joined = re.sub(r'"\s+"', "", text)  # adjacent string literals of C
    return sorted(re.findall(r"\w+\((?:address|uint256)[\w,\[\]]*\)", joined))


def test_asset_calls_agree():
    """The ledger restricts exactly the functions that the gateway delays or limits,
    and the specification lists them."""
    delayed = functions("contracts/src/AssetCalls.sol", "function movesAssets", "}")
    gateway = sorted([*delayed, "transfer(address,uint256)"])
    assert len(gateway) >= 20
    assert functions("src/governance/actions/chain_kinds.c",
                     "bool action_call_moves_assets", "};") == gateway
    # That unit test checks the ledger's precomputed selectors.
    assert functions("tests/unit/governance/elections/test_election_rules.c",
                     "functions[]", "};") == gateway
    assert functions("doc/spec/main-chain.md", "**The gateway's own tokens.**",
                     "**True results.**") == gateway
