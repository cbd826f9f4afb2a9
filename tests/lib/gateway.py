"""A second implementation of what validators sign for a gateway when others
come, written from doc/spec/main-chain.md alone, as wallet.py is of signing.
`keccak` is the caller's: Python has none."""

from lib.wallet import fixed

DOMAIN = (b"EIP712Domain(string name,string version,uint256 chainId,"
          b"address verifyingContract)")
ROTATE = b"Rotate(uint64 epoch,bytes32 members,uint64 nextEpoch)"


def link_text(genesis, key):
    """What an address signs."""
    return f"bcai-gov link\nnetwork {genesis.hex()}\naccount {key.hex()}"


def compact(signature):
    """r, s and v as EIP-2098 has them."""
    return signature[:32] + bytes([signature[32] | (signature[64] - 27) << 7]) \
        + signature[33:64]


def members(keccak, validators, addresses):
    """The packed members, by what each key has linked."""
    return b"".join(sorted(
        (addresses.get(key) or keccak(b"bcai-gov nobody" + key)[12:]) +
        fixed(weight, 12) for key, weight in validators))


def rotation_digest(keccak, chain, gateway, epoch, coming):
    """To the members that come, from those of `epoch`."""
    domain = keccak(keccak(DOMAIN) + keccak(b"BCAI Governance") +
                    keccak(b"1") + fixed(chain, 32) + bytes(12) + gateway)
    return keccak(b"\x19\x01" + domain + keccak(
        keccak(ROTATE) + fixed(epoch, 32) + keccak(coming) +
        fixed(epoch + 1, 32)))
