// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {GatewaySafeguards, KeyProof} from "../src/GatewaySafeguards.sol";
import {GatewayState} from "../src/GatewayState.sol";
import {Certificate, QuorumVerifier} from "../src/QuorumVerifier.sol";
import {Terms} from "../src/Terms.sol";
import {Protected} from "./Protected.sol";
import {assertEq, assertTrue, vm} from "./Vm.sol";

/// @title Tests of delayed rotations.
contract RotationTest is Protected {
    function _from(uint256 firstKey) private view returns (uint64) {
        return safeguards.rotationFrom(keccak256(_signers(firstKey)));
    }

    function _approval(uint256 firstKey) private pure returns (bytes memory) {
        return abi.encodeCall(GatewaySafeguards.approveRotation, (_signers(firstKey)));
    }

    function _completion(uint256 firstKey) private pure returns (bytes memory) {
        return abi.encodeCall(GatewaySafeguards.completeRotation, (_signers(firstKey)));
    }

    function test_rotationWaitsForTheDelay() public {
        bytes memory rotation = _rotation(HONEST);
        uint64 until = uint64(block.timestamp) + 2 days;
        vm.expectEmit(address(gateway));
        emit GatewayState.RotationHeld(2, keccak256(_signers(HONEST)), until);
        _as(ANYBODY, rotation);
        assertEq(_from(HONEST), until, "end of the delay");
        assertEq(gateway.safety()[2], 1, "delayed rotations");
        _signAs(1);
        vm.warp(until - 1);
        _refusedAs(ANYBODY, _completion(HONEST), GatewayState.HeldUntil.selector);
        vm.warp(until);
        _refusedAs(ANYBODY, _completion(THIEVES), GatewayState.NobodyNamed.selector);
        _as(ANYBODY, _completion(HONEST));
        _signAs(HONEST);
        assertEq(gateway.epoch(), 2, "epoch");
        _refusedAs(ANYBODY, _completion(HONEST), GatewayState.NobodyNamed.selector);
    }

    /// @dev Nodes of earlier releases know only `rotate`, and repeat it until the epoch changes.
    function test_resubmittingARotationDoesNotPostponeIt() public {
        bytes memory rotation = _rotation(HONEST);
        _as(ANYBODY, rotation);
        _skip(1 days);
        _refusedAs(ANYBODY, rotation, GatewayState.HeldUntil.selector);
        _skip(1 days);
        _as(ANYBODY, rotation);
        _signAs(HONEST);
    }

    function test_guardsApproveARotationEarly() public {
        _refusedAs(0xa1, _approval(HONEST), GatewayState.NobodyNamed.selector);
        _as(ANYBODY, _rotation(HONEST));
        _refusedAs(ANYBODY, _approval(HONEST), GatewayState.NotAGuard.selector);
        _as(0xa1, _approval(HONEST));
        _as(0xa1, _approval(HONEST));
        // Votes of the two groups do not add up.
        _as(0xb1, _approval(HONEST));
        _signAs(1);
        _as(0xa3, _approval(HONEST));
        _signAs(HONEST);
    }

    function test_noGroupRotatesWithoutTheSigners() public {
        _refusedAs(0xa1, _approval(THIEVES), GatewayState.NobodyNamed.selector);
        _refusedAs(0xb1, _approval(THIEVES), GatewayState.NobodyNamed.selector);
    }

    function test_firstRotationToCompleteVoidsTheOthers() public {
        _as(ANYBODY, _rotation(THIEVES));
        _as(ANYBODY, _rotation(HONEST));
        _guards(_approval(HONEST));
        _skip(2 days);
        assertEq(_from(THIEVES), 0, "void");
        _refusedAs(ANYBODY, _completion(THIEVES), GatewayState.NobodyNamed.selector);
        _refusedAs(0xb1, _approval(THIEVES), GatewayState.NobodyNamed.selector);
    }

    function test_stoppedRotationCanBeSubmittedAgain() public {
        bytes memory rotation = _rotation(THIEVES);
        _as(ANYBODY, rotation);
        _as(0xa3, _approval(THIEVES));
        _stopAll();
        assertEq(_from(THIEVES), 0, "stopped");
        _skip(2 days);
        _refusedAs(ANYBODY, _completion(THIEVES), GatewayState.NobodyNamed.selector);
        _as(ANYBODY, rotation);
        assertEq(_from(THIEVES), block.timestamp + 2 days, "a new delay");
        // The approval of the first submission no longer counts.
        _as(0xa1, _approval(THIEVES));
        _signAs(1);
    }

    function test_onlyAChangeOfSignersEndsAStoppedRotation() public {
        bytes memory rotation = _rotation(THIEVES);
        for (uint256 i = 0; i < 3; ++i) {
            _as(ANYBODY, rotation);
            assertTrue(_from(THIEVES) != 0, "pending again");
            _stopAll();
            _skip(365 days);
        }
        _rotate(_equal(4, HONEST), 2);
        _refusedAs(ANYBODY, rotation, GatewayState.EpochNotNext.selector);
    }

    function test_withoutRecoverySetAStoppedRotationCompletesAfter90Days() public {
        Terms memory none;
        _enact(abi.encodeCall(safeguards.amendTerms, (32, none)));
        _as(ANYBODY, _rotation(THIEVES));
        _stopAll();
        _skip(90 days);
        assertEq(_from(THIEVES), 0, "not reported as pending");
        _as(ANYBODY, _completion(THIEVES));
        _signAs(THIEVES);
    }

    function test_freezeStopsRotationsUnlessGuardsApprove() public {
        bytes memory stolen = _rotation(THIEVES);
        _as(ANYBODY, stolen);
        _freeze();
        assertEq(_from(THIEVES), 0, "stopped by the freeze");
        _as(ANYBODY, stolen);
        _skip(365 days);
        _refusedAs(ANYBODY, _completion(THIEVES), GatewayState.IsFrozen.selector);
        _refusedAs(ANYBODY, stolen, GatewayState.IsFrozen.selector);
        _as(ANYBODY, _rotation(HONEST));
        _guards(_approval(HONEST));
        _signAs(HONEST);
        assertTrue(gateway.frozenSince() != 0, "still frozen");
    }

    function test_liftingAFreezeStopsRotations() public {
        _freeze();
        _as(ANYBODY, _rotation(THIEVES));
        _skip(3 days);
        _unfreeze();
        _refusedAs(ANYBODY, _completion(THIEVES), GatewayState.NobodyNamed.selector);
    }

    function test_recoverySetApprovesARotationThatGuardsBlock() public {
        _as(ANYBODY, _rotation(HONEST));
        _as(0xb1, _approval(HONEST));
        _freeze();
        _stopAll();
        _signAs(1);
        _as(0xb2, _approval(HONEST));
        _signAs(HONEST);
    }

    function test_withoutRecoverySetGuardsBlockARotationFor90Days() public {
        Terms memory none;
        _enact(abi.encodeCall(safeguards.amendTerms, (32, none)));
        _as(ANYBODY, _rotation(HONEST));
        _freeze();
        _skip(90 days - 1);
        _as(ANYBODY, _rotation(HONEST));
        _refusedAs(ANYBODY, _completion(HONEST), GatewayState.IsFrozen.selector);
        _skip(1);
        _as(ANYBODY, _completion(HONEST));
        _signAs(HONEST);
    }

    function test_onlyACompletedRotationIsActivity() public {
        _skip(180 days);
        _recoverySet(_voteFor(_takeover(THIEVES, 2)));
        _as(ANYBODY, _rotation(HONEST));
        assertTrue(gateway.recoveryFrom() != 0, "the recovery continues");
        _skip(2 days);
        _as(ANYBODY, _completion(HONEST));
        assertEq(gateway.recoveryFrom(), 0, "the recovery has ended");
    }

    /// @dev If the new signers are among the old signers, their signatures of the rotation are
    /// also a key proof. A bystander can submit such a rotation, but the guards can stop it.
    function test_bystanderCannotInstallASubsetImmediately() public {
        Member[] memory subset = _equal(3, 1);
        bytes memory members = _pack(subset);
        bytes32 message = _hashRotate(1, members, 2);
        Certificate memory c = _certify(_digest(message), ALL);
        _setMembers(subset);
        KeyProof memory proof =
            KeyProof(block.chainid, address(gateway), message, _certify(_digest(message), ALL));
        _as(ANYBODY, _rotateCall(members, 2, c, proof));
        _signAs(1);
        _stopAll();
        assertEq(safeguards.rotationFrom(keccak256(members)), 0, "stopped");
    }

    function test_keyProofIsPlainOrSaltedForThisNetwork() public {
        bytes memory members = _packed();
        Certificate memory c = _certify(_digest(_hashRotate(1, members, 2)), ALL);
        salt = SUCCESSOR;
        bytes memory foreign = _rotateCall(members, 2, c, _keyProof(ALL));
        _refusedAs(ANYBODY, foreign, QuorumVerifier.SignatureWrong.selector);
        salt = 0;
        _as(ANYBODY, _rotateCall(members, 2, c, _keyProof(ALL)));
        assertTrue(_from(1) != 0, "pending");
    }
}
