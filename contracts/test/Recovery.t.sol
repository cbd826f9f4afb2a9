// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {KeyProof} from "../src/GatewaySafeguards.sol";
import {GatewayState} from "../src/GatewayState.sol";
import {Certificate, QuorumVerifier} from "../src/QuorumVerifier.sol";
import {Terms} from "../src/Terms.sol";
import {Network} from "./Network.sol";
import {assertEq, vm} from "./Vm.sol";

/// @title Tests of replacing the signers, by rotation or by the recovery set.
contract RecoveryTest is Network {
    uint64 private constant NEXT = 9;

    function setUp() public {
        _start(4);
    }

    function _terms() internal pure override returns (Terms memory) {
        return _strictTerms();
    }

    function _name(uint160 by, bytes memory members) private {
        vm.prank(address(by));
        safeguards.recover(members, NEXT);
    }

    function _anchor(uint64 height) private {
        gateway.anchor(
            height, 0, 0, 0, _certify(_digest(_hashAnchor(gateway.epoch(), height, 0, 0, 0)), ALL)
        );
    }

    /// @dev Two of four keys are lost, so the remaining signers have no quorum.
    function test_recoverySetReplacesSigners() public {
        Member[] memory others = _equal(4, 50);
        bytes memory members = _pack(others);
        vm.warp(180 days);
        vm.expectRevert(abi.encodeWithSelector(GatewayState.TooEarly.selector, 180 days + 1));
        _name(0xb1, members);
        vm.warp(180 days + 1);
        _name(0xb1, members);
        _name(0xb3, members);
        vm.expectRevert(abi.encodeWithSelector(GatewayState.TooEarly.selector, 210 days + 1));
        safeguards.completeRecovery(members);
        vm.warp(210 days + 1);
        vm.expectRevert(QuorumVerifier.MembersUnknown.selector);
        safeguards.completeRecovery(_packed());
        safeguards.completeRecovery(members);
        assertEq(gateway.epoch(), NEXT, "epoch");
        _setMembers(others);
        _anchor(1);
        vm.expectRevert(GatewayState.NobodyNamed.selector);
        safeguards.completeRecovery(members);
    }

    function test_oneCertificateEndsARecovery() public {
        bytes memory members = _pack(_equal(4, 50));
        vm.warp(181 days);
        _name(0xb1, members);
        _name(0xb2, members);
        vm.warp(211 days);
        vm.expectEmit(address(gateway));
        emit GatewayState.Recovering(1, gateway.membersHash(), 0);
        _anchor(1);
        vm.expectRevert(GatewayState.NobodyNamed.selector);
        safeguards.completeRecovery(members);
        // Earlier votes do not count in the next period of silence either.
        vm.warp(400 days);
        _name(0xb1, members);
        assertEq(gateway.recoveryFrom(), 0, "one is too few");
        _name(0xb2, members);
        assertEq(gateway.recoveryFrom(), 430 days, "anew");
    }

    function test_minorityOfTheRecoverySetChangesNothing() public {
        bytes memory members = _pack(_equal(4, 50));
        bytes memory own = _pack(_equal(1, 60));
        vm.warp(181 days);
        _name(0xb1, members);
        _name(0xb1, members);
        _name(0xb3, own);
        assertEq(gateway.recoveryFrom(), 0, "no two want the same");
        _name(0xb2, members);
        vm.warp(200 days);
        _name(0xb3, members);
        _name(0xb3, own);
        vm.warp(211 days);
        safeguards.completeRecovery(members);
    }

    function test_validatorsCannotActAsRecoverySet() public {
        bytes memory members = _pack(_equal(4, 50));
        uint160 validator = uint160(vm.addr(set[0].key));
        vm.warp(181 days);
        vm.expectRevert(GatewayState.NotOfRecoverySet.selector);
        _name(validator, members);
        vm.expectRevert(GatewayState.NotOfRecoverySet.selector);
        _name(0xa1, members);
    }

    function test_recoveryLeavesRoomForLaterEpochs() public {
        bytes memory members = _packed();
        vm.warp(181 days);
        vm.prank(address(0xb1));
        vm.expectRevert(abi.encodeWithSelector(QuorumVerifier.EpochNotAhead.selector, 1));
        safeguards.recover(members, type(uint64).max);
    }

    function test_rotationWithoutKeyProofIsRefused() public {
        bytes memory members = _packed();
        Certificate memory c = _certify(_digest(_hashRotate(1, members, 2)), ALL);
        vm.expectRevert(GatewayState.RotationNeedsKeyProof.selector);
        safeguards.rotate(members, 2, c);
    }

    function test_rotationToSignersWithoutKeysIsRefused() public {
        bytes memory members = abi.encodePacked(address(0xdeadbeef), uint96(1));
        Certificate memory c = _certify(_digest(_hashRotate(1, members, 2)), ALL);
        KeyProof memory proof = _keyProof(ALL);
        vm.expectRevert(QuorumVerifier.MembersUnknown.selector);
        safeguards.rotate(members, 2, c, proof);
        proof.c.members = members;
        proof.c.signers = 1;
        vm.expectRevert(abi.encodeWithSelector(QuorumVerifier.SignatureWrong.selector, 0));
        safeguards.rotate(members, 2, c, proof);
    }

    function test_keyProofNeedsAQuorumOfNewSigners() public {
        Member[] memory others = _equal(4, 50);
        bytes memory members = _pack(others);
        Certificate memory c = _certify(_digest(_hashRotate(1, members, 2)), ALL);
        _setMembers(others);
        KeyProof memory proof = _keyProof(3);
        vm.expectRevert(abi.encodeWithSelector(QuorumVerifier.QuorumMissed.selector, 200, 400));
        safeguards.rotate(members, 2, c, proof);
        safeguards.rotate(members, 2, c, _keyProof(7));
    }

    /// @dev No rotation could follow a rotation to the maximum epoch.
    function test_rotationGoesToTheNextEpoch() public {
        bytes memory members = _packed();
        Certificate memory c = _certify(_digest(_hashRotate(1, members, type(uint64).max)), ALL);
        KeyProof memory proof = _keyProof(ALL);
        vm.expectRevert(abi.encodeWithSelector(GatewayState.EpochNotNext.selector, 1));
        safeguards.rotate(members, type(uint64).max, c, proof);
    }
}
