// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {Certificate, QuorumVerifier} from "../src/QuorumVerifier.sol";
import {Network} from "./Network.sol";
import {assertEq, assertTrue, vm} from "./Vm.sol";

contract Verifier is QuorumVerifier {
    function set(bytes calldata members, uint64 next) external {
        _setMembers(members, next);
    }

    function check(bytes32 digest, Certificate calldata c, uint256 part, uint256 whole)
        external
        view
    {
        _requireQuorum(membersHash, digest, c, part, whole);
    }
}

contract QuorumTest is Network {
    bytes32 private constant DIGEST = keccak256("what is signed");
    uint256 private constant CURVE_ORDER =
        0xfffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141;

    Verifier private verifier;

    function setUp() public {
        verifier = new Verifier();
    }

    function _use(Member[] memory members) private {
        _setMembers(members);
        verifier.set(_packed(), verifier.epoch() + 1);
    }

    function _refuse(Certificate memory c, bytes4 refusal) private {
        _refuse(c, abi.encodeWithSelector(refusal));
    }

    function _refuse(Certificate memory c, bytes memory refusal) private {
        vm.expectRevert(refusal);
        verifier.check(DIGEST, c, 2, 3);
    }

    /// @dev For any weights and signers, a certificate is valid if and only if the signers have
    /// more than the required fraction.
    function testFuzz_quorumExceedsTheThreshold(uint256 seed, uint256 signers, bool emergency)
        public
    {
        uint256 count = 1 + seed % 12;
        Member[] memory members = new Member[](count);
        uint256 total = 0;
        uint256 weight = 0;
        for (uint256 i = 0; i < count; ++i) {
            uint256 random = uint256(keccak256(abi.encode(seed, i)));
            // Small weights often hit the threshold exactly, and large weights test overflow.
            uint96 w = random % 4 == 0
                ? type(uint96).max - uint96(random % 3)
                : uint96(1 + (random >> 8) % 5);
            members[i] = Member(1 + i, w);
        }
        _use(members = _sorted(members));
        for (uint256 i = 0; i < count; ++i) {
            total += members[i].weight;
            if (signers & (1 << i) != 0) weight += members[i].weight;
        }
        (uint256 part, uint256 whole) = emergency ? (4, 5) : (2, 3);
        Certificate memory c = _certify(DIGEST, signers);
        if (weight * whole <= total * part) {
            vm.expectRevert(
                abi.encodeWithSelector(QuorumVerifier.QuorumMissed.selector, weight, total)
            );
        }
        verifier.check(DIGEST, c, part, whole);
    }

    function _sorted(Member[] memory members) private pure returns (Member[] memory) {
        _sort(members);
        return members;
    }

    /// @dev Every set of up to four members with weights 1 to 3 and every
    /// choice of signers.
    function test_everySmallQuorum() public {
        uint256 held = 0;
        for (uint256 count = 1; count <= 4; ++count) {
            Member[] memory members = _equal(count, 1);
            for (uint256 weights = 0; weights < 3 ** count; ++weights) {
                uint256 rest = weights;
                uint256 total = 0;
                for (uint256 i = 0; i < count; ++i) {
                    members[i].weight = uint96(1 + rest % 3);
                    total += members[i].weight;
                    rest /= 3;
                }
                _use(members);
                Certificate memory all = _certify(DIGEST, ALL);
                for (uint256 signers = 0; signers < 1 << count; ++signers) {
                    uint256 weight = 0;
                    for (uint256 i = 0; i < count; ++i) {
                        if (signers & (1 << i) != 0) weight += members[i].weight;
                    }
                    bool holds = _holds(_only(all, signers));
                    assertTrue(
                        holds == (3 * weight > 2 * total), "a quorum is more than two thirds"
                    );
                    if (holds) ++held;
                }
            }
        }
        assertTrue(held > 0, "some hold");
    }

    function _holds(Certificate memory c) private view returns (bool) {
        try verifier.check(DIGEST, c, 2, 3) {
            return true;
        } catch {
            return false;
        }
    }

    /// @dev Reduces a certificate to the signatures of `signers`.
    function _only(Certificate memory all, uint256 signers)
        private
        pure
        returns (Certificate memory c)
    {
        c.members = all.members;
        c.signers = signers;
        for (uint256 i = 0; i < all.signatures.length / 64; ++i) {
            if (signers & (1 << i) == 0) continue;
            bytes32 r;
            bytes32 vs;
            bytes memory from = all.signatures;
            assembly ("memory-safe") {
                r := mload(add(from, add(32, mul(i, 64))))
                vs := mload(add(from, add(64, mul(i, 64))))
            }
            c.signatures = abi.encodePacked(c.signatures, r, vs);
        }
    }

    function test_signatureCountsOnceAndInItsPlace() public {
        _use(_equal(4, 1));
        Certificate memory c = _certify(DIGEST, 1);
        // Use the first member's signature three times.
        c.signatures = abi.encodePacked(c.signatures, c.signatures, c.signatures);
        c.signers = 7;
        _refuse(c, abi.encodeWithSelector(QuorumVerifier.SignatureWrong.selector, 1));
    }

    function test_signatureOfAnotherDigestIsRefused() public {
        _use(_equal(4, 1));
        bytes memory refusal = abi.encodeWithSelector(QuorumVerifier.SignatureWrong.selector, 0);
        _refuse(_certify(keccak256("another"), ALL), refusal);
    }

    function test_signatureMissingIsRefused() public {
        _use(_equal(4, 1));
        Certificate memory c = _certify(DIGEST, 3);
        c.signers = 7;
        _refuse(c, QuorumVerifier.SignatureMissing.selector);
        // Half a signature counts as missing.
        c.signatures = abi.encodePacked(c.signatures, bytes32(uint256(1)));
        _refuse(c, QuorumVerifier.SignatureMissing.selector);
    }

    /// @dev The precompile returns zero for an invalid signature, and no member is zero.
    function test_invalidSignatureMatchesNoMember() public {
        _use(_equal(1, 1));
        Certificate memory c = Certificate(_packed(), 1, new bytes(64));
        _refuse(c, abi.encodeWithSelector(QuorumVerifier.SignatureWrong.selector, 0));
    }

    function test_signerBitOutOfRangeIsRefused() public {
        _use(_equal(4, 1));
        Certificate memory c = _certify(DIGEST, ALL);
        c.signers |= 1 << 4;
        _refuse(c, QuorumVerifier.SignersUnknown.selector);
        c.signers |= 1 << 255;
        _refuse(c, QuorumVerifier.SignersUnknown.selector);
    }

    /// @dev A list with different weights, or with fewer, more or different members, is
    /// rejected.
    function testFuzz_membersMustMatchTheHash(uint256 index, uint8 change) public {
        _use(_equal(4, 1));
        Certificate memory c = _certify(DIGEST, ALL);
        if (change == 0) change = 1;
        index %= c.members.length;
        c.members[index] = bytes1(uint8(c.members[index]) ^ change);
        _refuse(c, QuorumVerifier.MembersUnknown.selector);
        c.members = abi.encodePacked(_packed(), _packed());
        _refuse(c, QuorumVerifier.MembersUnknown.selector);
        c.members = "";
        _refuse(c, QuorumVerifier.MembersUnknown.selector);
    }

    function test_noCertificateIsValidBeforeMembersAreSet() public {
        Certificate memory c;
        _refuse(c, QuorumVerifier.MembersUnknown.selector);
    }

    function test_atMost256Members() public {
        Member[] memory members = _equal(256, 1);
        _use(members);
        // Signatures at high indices count like those at low indices.
        verifier.check(DIGEST, _certify(DIGEST, ALL << 80), 2, 3);
        _refuse(
            _certify(DIGEST, ALL << 86),
            abi.encodeWithSelector(QuorumVerifier.QuorumMissed.selector, 17_000, 25_600)
        );
        bytes memory packed = abi.encodePacked(_packed(), type(uint256).max);
        vm.expectRevert(QuorumVerifier.MembersMalformed.selector);
        verifier.set(packed, 2);
    }

    function _refuseSet(bytes memory packed, bytes memory refusal) private {
        vm.expectRevert(refusal);
        verifier.set(packed, 1);
    }

    function _refuseMember(bytes memory packed, uint256 index) private {
        _refuseSet(packed, abi.encodeWithSelector(QuorumVerifier.MemberRefused.selector, index));
    }

    function test_memberTwiceIsRefused() public {
        bytes32 one = bytes32(uint256(7 << 96 | 1));
        // An identical entry, and the same address with a higher weight.
        _refuseMember(abi.encodePacked(one, one), 1);
        _refuseMember(abi.encodePacked(one, uint256(one) + 1), 1);
    }

    function test_memberZeroIsRefused() public {
        // A zero address, a zero weight, and both.
        _refuseMember(abi.encodePacked(uint256(5)), 0);
        _refuseMember(abi.encodePacked(uint256(7 << 96 | 1), uint256(8 << 96)), 1);
        _refuseMember(new bytes(32), 0);
    }

    function testFuzz_membersShuffledAreRefused(uint256 a, uint256 b) public {
        Member[] memory members = _equal(6, 1);
        (a, b) = (a % 6, b % 6);
        (members[a], members[b]) = (members[b], members[a]);
        bytes memory packed = _pack(members);
        if (a != b) vm.expectRevert();
        verifier.set(packed, 1);
    }

    function test_membersOfOddLengthAreRefused() public {
        _refuseSet("", abi.encodeWithSelector(QuorumVerifier.MembersMalformed.selector));
        bytes memory packed = abi.encodePacked(_pack(_equal(2, 1)), hex"00");
        _refuseSet(packed, abi.encodeWithSelector(QuorumVerifier.MembersMalformed.selector));
    }

    function test_epochOnlyGrows() public {
        bytes memory packed = _pack(_equal(2, 1));
        verifier.set(packed, 5);
        vm.expectRevert(abi.encodeWithSelector(QuorumVerifier.EpochNotAhead.selector, 5));
        verifier.set(packed, 5);
        assertEq(verifier.epoch(), 5, "epoch");
    }
}
