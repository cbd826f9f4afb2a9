// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {ECDSA} from "@openzeppelin/contracts/utils/cryptography/ECDSA.sol";

/// @notice The signatures of a quorum of the gateway signers ("members").
/// @param members all signers, each packed as `address << 96 | weight`, ascending
/// @param signers a bitmap of the members that signed; bit 0 is the first member
/// @param signatures a 64-byte EIP-2098 signature for each set bit, in the same order
struct Certificate {
    bytes members;
    uint256 signers;
    bytes signatures;
}

/// @title A verifier of weighted quorum signatures.
/// @notice Stores only a hash of the signer set; each certificate supplies the full set. It
/// does not interpret the signed messages.
abstract contract QuorumVerifier {
    uint256 private constant MEMBERS_MAX = 256;

    /// @dev Unused. Earlier versions inherited these slots from OpenZeppelin's EIP712, which
    /// does not support a salt.
    uint256[2] private reserved;

    /// @notice keccak256 of the packed members.
    bytes32 public membersHash;

    /// @notice The epoch of the current signer set. Every signed message includes it.
    uint64 public epoch;

    event Rotated(uint64 indexed epoch, bytes32 members);

    error MembersMalformed();
    error MemberRefused(uint256 index);
    error EpochNotAhead(uint64 epoch);
    error MembersUnknown();
    error SignersUnknown();
    error SignatureMissing();
    error SignatureWrong(uint256 index);
    error QuorumMissed(uint256 weight, uint256 total);

    /// @dev Members must be in strictly ascending order of address, which excludes duplicates
    /// and the zero address regardless of the weights.
    function _setMembers(bytes calldata members, uint64 nextEpoch) internal {
        if (nextEpoch <= epoch) revert EpochNotAhead(epoch);
        _setMembersAtAnyEpoch(members, nextEpoch);
    }

    function _setMembersAtAnyEpoch(bytes calldata members, uint64 nextEpoch) internal {
        _requireMembers(members);
        membersHash = keccak256(members);
        epoch = nextEpoch;
        emit Rotated(nextEpoch, membersHash);
    }

    function _requireMembers(bytes calldata members) internal pure {
        uint256 count = members.length / 32;
        if (count == 0 || count > MEMBERS_MAX || members.length % 32 != 0) {
            revert MembersMalformed();
        }
        uint256 previous = 0;
        for (uint256 i = 0; i < count; ++i) {
            uint256 member = _word(members, i);
            if (member >> 96 <= previous || uint96(member) == 0) revert MemberRefused(i);
            previous = member >> 96;
        }
    }

    /// @dev Reverts unless the signers have more than `part / whole` of the weight. Signatures
    /// after the quorum is reached are not read.
    function _requireQuorum(
        bytes32 set,
        bytes32 digest,
        Certificate calldata c,
        uint256 part,
        uint256 whole
    ) internal pure {
        bytes calldata members = c.members;
        if (keccak256(members) != set) revert MembersUnknown();
        uint256 count = members.length / 32;
        uint256 signers = c.signers;
        if (count < MEMBERS_MAX && signers >> count != 0) revert SignersUnknown();
        uint256 total = 0;
        for (uint256 i = 0; i < count; ++i) {
            total += uint96(_word(members, i));
        }

        bytes calldata signatures = c.signatures;
        uint256 weight = 0;
        for (uint256 i = 0; signers != 0; ++i) {
            if (signers & 1 != 0) {
                uint256 member = _word(members, i);
                if (signatures.length < 64) revert SignatureMissing();
                (address signer,,) = ECDSA.tryRecover(
                    digest, bytes32(_word(signatures, 0)), bytes32(_word(signatures, 1))
                );
                if (uint160(signer) != member >> 96) revert SignatureWrong(i);
                weight += uint96(member);
                if (weight * whole > total * part) return;
                signatures = signatures[64:];
            }
            signers >>= 1;
        }
        revert QuorumMissed(weight, total);
    }

    /// @dev Whether the first signature of a certificate is a member's signature of `digest`.
    /// This identifies the signed digest among several candidates, and authorises nothing.
    function _startsWithSignatureOf(bytes32 digest, Certificate calldata c)
        internal
        pure
        returns (bool)
    {
        if (c.signatures.length < 64) return false;
        (address signer,,) = ECDSA.tryRecover(
            digest, bytes32(_word(c.signatures, 0)), bytes32(_word(c.signatures, 1))
        );
        bytes calldata members = c.members;
        for (uint256 i = 0; i < members.length / 32; ++i) {
            if (uint160(signer) == _word(members, i) >> 96) return true;
        }
        return false;
    }

    /// @dev The caller has checked the length.
    function _word(bytes calldata data, uint256 index) private pure returns (uint256 word) {
        assembly ("memory-safe") {
            word := calldataload(add(data.offset, shl(5, index)))
        }
    }
}
