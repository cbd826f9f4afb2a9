// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {GatewayPolicy} from "../src/GatewayPolicy.sol";
import {GatewayState} from "../src/GatewayState.sol";
import {Action, Batch} from "../src/GovernanceGateway.sol";
import {Terms} from "../src/Terms.sol";
import {Protected} from "./Protected.sol";
import {assertEq, assertTrue, vm} from "./Vm.sol";

/// @title Tests of replacing guards who block everything.
contract GuardsTest is Protected {
    address[] private others = _group(0xc1, 2);
    bytes private replacement = abi.encodeCall(GatewayPolicy.replaceGuards, (others, 2));
    bytes private approval = abi.encodeCall(GatewayPolicy.approveGuards, (others, 2));
    bytes private completion = abi.encodeCall(GatewayPolicy.completeGuards, (others, 2));

    function _request() private returns (Batch memory) {
        return _held(_decision(address(gateway), replacement));
    }

    function _isRequested() private view returns (bool requested) {
        (requested,) = safeguards.guardsFrom(others, 2);
    }

    function _from() private view returns (uint64 from) {
        (, from) = safeguards.guardsFrom(others, 2);
    }

    function _areReplaced() private view {
        Terms memory t = safeguards.terms();
        assertTrue(keccak256(abi.encode(t.guards)) == keccak256(abi.encode(others)), "guards");
        assertEq(gateway.frozenSince(), 0, "not frozen");
        assertTrue(!_isRequested(), "the request is closed");
    }

    function _removeRecoverySet() private {
        Terms memory none;
        _enact(abi.encodeCall(safeguards.amendTerms, (32, none)));
    }

    function test_guardsWhoDoNotObjectAreReplacedAfterTheDelay() public {
        _enact(replacement);
        _areReplaced();
    }

    function test_signersAndRecoverySetOverruleGuards() public {
        _freeze();
        Batch memory b = _request();
        assertEq(gateway.safety()[3], 1, "requests");
        _guards(abi.encodeCall(gateway.stop, (b.nonce)));
        _refusedAs(0xa1, approval, GatewayState.NotOfRecoverySet.selector);
        _as(0xb1, approval);
        assertEq(_from(), 0, "one member");
        _as(0xb2, approval);
        _skip(30 days - 1);
        // Nothing that the guards or a late voter do postpones the end of the notice period.
        _as(0xb3, approval);
        _stopAll();
        _unfreeze();
        _freeze();
        _refusedAs(
            0xa1, abi.encodeWithSignature("stopRecovery()"), GatewayState.NobodyNamed.selector
        );
        _refusedAs(ANYBODY, completion, GatewayState.TooEarly.selector);
        _skip(1);
        _as(ANYBODY, completion);
        _areReplaced();
        _executes(_payment(1 ether));
    }

    function test_signersAloneCannotReplaceGuardsWhoObject() public {
        _request();
        _freeze();
        _skip(3650 days);
        _refusedAs(ANYBODY, completion, GatewayState.NobodyNamed.selector);
    }

    function test_recoverySetCannotApproveGuardsThatNobodyRequested() public {
        _refusedAs(0xb1, approval, GatewayState.NobodyNamed.selector);
        _request();
        bytes memory other = abi.encodeCall(safeguards.approveGuards, (others, 1));
        _refusedAs(0xb1, other, GatewayState.NobodyNamed.selector);
    }

    function test_withoutRecoverySetGuardsBlockFor90Days() public {
        _removeRecoverySet();
        _freeze();
        _request();
        _skip(90 days - 1);
        _request();
        _refusedAs(ANYBODY, completion, GatewayState.TooEarly.selector);
        _skip(1);
        _as(ANYBODY, completion);
        _areReplaced();
    }

    function test_withoutRecoverySetEachRotationRestartsThe90Days() public {
        _removeRecoverySet();
        _freeze();
        _request();
        _skip(89 days);
        _rotate(_equal(4, HONEST), 2);
        _request();
        assertEq(_from(), block.timestamp + 90 days, "a new period");
    }

    /// @dev After the thieves' rotation, only they can certify a rotation to honest keys.
    function test_withoutRecoverySetThievesOutlastAFreeze() public {
        _removeRecoverySet();
        bytes memory honest = _rotation(HONEST);
        _rotate(_equal(4, THIEVES), 2);
        _freeze();
        _request();
        _refusedAs(ANYBODY, honest, GatewayState.EpochNotNext.selector);
        _skip(90 days);
        _stopAll();
        _as(ANYBODY, completion);
        _skip(1);
        Batch memory theft = _held(_payment(100 ether));
        _skip(2 days);
        _settlesAs(theft, 1);
    }

    function test_rotationVoidsARequestOfThieves() public {
        _removeRecoverySet();
        _freeze();
        _request();
        _rotate(_equal(4, HONEST), 2);
        _skip(90 days);
        _refusedAs(ANYBODY, completion, GatewayState.NobodyNamed.selector);
    }

    function test_onlyAnApprovedRequestSurvivesARotation() public {
        _request();
        _as(0xb1, approval);
        _rotate(_equal(4, HONEST), 2);
        assertTrue(!_isRequested(), "void");
        _request();
        _as(0xb2, approval);
        assertEq(_from(), 0, "the vote for the earlier request has lapsed");
        _as(0xb1, approval);
        _rotate(_equal(4, 1), 3);
        _skip(30 days);
        _as(ANYBODY, completion);
        _areReplaced();
    }

    function test_recoveryVoidsAnApprovedRequest() public {
        _freeze();
        _request();
        _recoverySet(approval);
        _recover(_takeover(HONEST, 2));
        assertTrue(!_isRequested(), "void");
    }

    function test_changeOfTheRecoverySetVoidsRequests() public {
        Batch memory b = _request();
        _guards(abi.encodeCall(gateway.stop, (b.nonce)));
        _recoverySet(approval);
        _removeRecoverySet();
        assertTrue(!_isRequested(), "void");
    }

    function test_signersWithdrawARequestByCancellingIt() public {
        _cancel(_request().nonce);
        assertTrue(!_isRequested(), "withdrawn");
    }

    function test_signersWithdrawTheRequestOfAStoppedBatch() public {
        _removeRecoverySet();
        Batch memory b = _request();
        _guards(abi.encodeCall(gateway.stop, (b.nonce)));
        bytes memory cancellation = _cancelCall(b.nonce);
        vm.recordLogs();
        _as(ANYBODY, cancellation);
        assertEq(vm.getRecordedLogs().length, 1, "the nonce is not settled again");
        assertEq(gateway.nextNonce(), b.nonce + 1, "nonce");
        _skip(90 days);
        _refusedAs(ANYBODY, completion, GatewayState.NobodyNamed.selector);
    }

    function test_cancellationWithdrawsNoLaterRequest() public {
        uint64 nonce = _request().nonce;
        bytes memory cancellation = _cancelCall(nonce);
        vm.expectEmit(address(gateway));
        emit GatewayState.GuardsRequestWithdrawn(nonce);
        _as(ANYBODY, cancellation);
        _request();
        _refusedAs(ANYBODY, cancellation, GatewayState.NonceNotNext.selector);
        assertTrue(_isRequested(), "still open");
    }

    function test_requestMustBeTheOnlyAction() public {
        Batch memory b = _decision(address(gateway), replacement);
        Action memory action = b.actions[0];
        b.actions = new Action[](2);
        (b.actions[0], b.actions[1]) = (action, action);
        _held(b);
        assertTrue(!_isRequested(), "not recorded");
    }

    function test_onlyTheGatewayRecordsARequest() public {
        bytes memory call =
            abi.encodeCall(safeguards.recordGuardsRequest, (0, abi.encode(others, 2)));
        _refusedAs(ANYBODY, call, GatewayState.OnlyGateway.selector);
        _actionFails(call, GatewayState.AlreadyRunning.selector);
    }

    function test_guardsAndRecoverySetMustBeDisjoint() public {
        bytes4 refusal = GatewayState.GroupsOverlap.selector;
        _actionFails(abi.encodeCall(safeguards.replaceGuards, (_group(0xb3, 2), 1)), refusal);
        Terms memory t = _strictTerms();
        t.recovery[0] = address(0xa3);
        _actionFails(abi.encodeCall(safeguards.setTerms, (t)), refusal);
        _actionFails(abi.encodeCall(safeguards.amendTerms, (32, t)), refusal);
    }

    function _mayNotCall(address target, bytes memory call) private {
        for (uint160 who = 0xa1; who <= 0xb1; who += 0x10) {
            vm.prank(address(who), address(who));
            (bool done, bytes memory result) = target.call(call);
            assertTrue(!done && bytes4(result) == GatewayState.OnlyGateway.selector, "refused");
        }
    }

    function test_guardsAndRecoverySetMoveNoFunds() public {
        _mayNotCall(address(treasury), abi.encodeCall(treasury.sendNative, (PAYEE, 1)));
        _mayNotCall(address(treasury), abi.encodeCall(treasury.callAsset, (address(token), "")));
        _mayNotCall(address(vault), abi.encodeCall(vault.release, (PAYEE, 1)));
        _mayNotCall(address(gateway), abi.encodeCall(gateway.run, (_payment(1))));
        _mayNotCall(address(gateway), abi.encodeCall(gateway.upgradeToAndCall, (PAYEE, "")));
    }
}
