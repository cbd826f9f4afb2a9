"""A second implementation of the message that validators sign to rotate a
gateway's signers, written only from doc/spec/main-chain.md. The caller
supplies `keccak`, because Python's standard library lacks it."""

from lib.wallet import fixed

DOMAIN = (b"EIP712Domain(string name,string version,uint256 chainId,"
          b"address verifyingContract,bytes32 salt)")
ROTATE = b"Rotate(uint64 epoch,bytes32 members,uint64 nextEpoch)"


def link_text(genesis, key):
    """The text that an EVM address signs to link itself to an account."""
    return f"bcai-gov link\nnetwork {genesis.hex()}\naccount {key.hex()}"


def compact(signature):
    """Convert r, s and v to the compact form of EIP-2098."""
    return signature[:32] + bytes([signature[32] | (signature[64] - 27) << 7]) \
        + signature[33:64]


def members(keccak, validators, addresses):
    """The packed signer list, from the address that each validator has
    linked."""
    return b"".join(sorted(
        (addresses.get(key) or keccak(b"bcai-gov nobody" + key)[12:]) +
        fixed(weight, 12) for key, weight in validators))


def rotation_digest(keccak, chain, gateway, genesis, epoch, coming):
    """The digest of a salted gateway's rotation from the signers of `epoch` to
    the signers `coming`."""
    domain = keccak(keccak(DOMAIN) + keccak(b"BCAI Governance") +
                    keccak(b"1") + fixed(chain, 32) + bytes(12) + gateway + genesis)
    return keccak(b"\x19\x01" + domain + keccak(
        keccak(ROTATE) + fixed(epoch, 32) + keccak(coming) +
        fixed(epoch + 1, 32)))
