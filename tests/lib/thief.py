"""A thief who has copied chain keys of a test's network. The messages are built with `cast`."""

from lib.gateway_calls import struct_hash, typed_digest
from lib.payments import EXECUTE, node_secret
from lib.relaying import known, status

THIEF = "0x0000000000000000000000000000000000000bad"
OWN_SECRET = "77" * 32
BATCH = "(uint64,uint64,uint64,bool,(address,uint256,bytes,uint64,bytes32)[])"
CERTIFICATE = "(bytes,uint256,bytes)"


def packed(signers):
    return "0x" + "".join(f"{address[2:]}{100:024x}" for address in sorted(signers))


class Thief:
    """A signer set is {lower-case address: secret}, with None for a key that the thief lacks."""

    def __init__(self, chain, victims):
        self.chain = chain
        self.epoch = chain.call(chain.gateway, "epoch()(uint64)")
        self.signers = {address.lower(): None for address in known(victims[0])} | {
            status(node)["signer"].lower(): node_secret(node, "chain") for node in victims}
        self.own = {chain.cast("wallet", "address", "0x" + OWN_SECRET).lower(): OWN_SECRET}

    def certificate(self, signers, digest):
        secrets = [signers[address] for address in sorted(signers)]
        bits = sum(1 << i for i, secret in enumerate(secrets) if secret)
        signatures = b"".join(self.chain.sign(secret, bytes.fromhex(digest[2:]))
                              for secret in secrets if secret)
        return f"({packed(signers)},{bits},0x{signatures.hex()})"

    def pay(self, wei, micro_tokens):
        """Submit a chain batch that takes coins from the treasury and stake from the vault."""
        chain = self.chain
        calls = ",".join(
            f"({target},0,{chain.cast('calldata', function, THIEF, amount)},200000,0x{'00' * 32})"
            for target, function, amount in ((chain.treasury, "sendNative(address,uint256)", wei),
                                             (chain.vault, "release(address,uint64)", micro_tokens)))
        nonce = chain.call(chain.gateway, "nextNonce()(uint64)")
        batch = f"({self.epoch},{nonce},{2 ** 40},false,[{calls}])"
        digest = chain.call(chain.gateway, f"batchDigest({BATCH})(bytes32)", batch)
        chain.send(chain.gateway, EXECUTE, batch, self.certificate(self.signers, digest))
        return batch

    def collect(self, batch):
        """Execute a chain batch that the gateway has delayed."""
        self.chain.send(self.chain.gateway, f"executeQueued({BATCH})", batch)

    def rotate(self):
        """Submit a rotation to the thief's own key."""
        chain = self.chain
        message = ("Rotate(uint64 epoch,bytes32 members,uint64 nextEpoch)", hex(self.epoch),
                   chain.keccak(packed(self.own)), hex(self.epoch + 1))
        digest = typed_digest(chain, chain.gateway, *message)
        chain.send(
            chain.gateway,
            f"rotate(bytes,uint64,{CERTIFICATE},(uint256,address,bytes32,{CERTIFICATE}))",
            packed(self.own), self.epoch + 1, self.certificate(self.signers, digest),
            f"({chain.id},{chain.gateway},{struct_hash(chain, *message)},"
            f"{self.certificate(self.own, digest)})")

    def complete_rotation(self):
        self.chain.send(self.chain.gateway, "completeRotation(bytes)", packed(self.own))
        self.signers, self.epoch = self.own, self.epoch + 1
