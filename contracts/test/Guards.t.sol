// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {GatewayPolicy} from "../src/GatewayPolicy.sol";
import {GatewayState} from "../src/GatewayState.sol";
import {Action, Batch} from "../src/GovernanceGateway.sol";
import {Terms} from "../src/Terms.sol";
import {Protected} from "./Protected.sol";
import {assertEq, assertTrue} from "./Vm.sol";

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
}
