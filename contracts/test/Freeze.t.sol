// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {Takeover} from "../src/GatewaySafeguards.sol";
import {GatewayState} from "../src/GatewayState.sol";
import {Batch} from "../src/GovernanceGateway.sol";
import {QuorumVerifier} from "../src/QuorumVerifier.sol";
import {StakeVault} from "../src/StakeVault.sol";
import {Terms} from "../src/Terms.sol";
import {Treasury} from "../src/Treasury.sol";
import {Protected} from "./Protected.sol";
import {Meddler} from "./Targets.sol";
import {assertEq, assertTrue, vm} from "./Vm.sol";

/// @title Tests of freezes, and of recoveries during a freeze.
contract FreezeTest is Protected {
    bytes private freeze = abi.encodeWithSignature("freeze()");
    bytes private unfreeze = abi.encodeWithSignature("unfreeze()");
    bytes private stopRecovery = abi.encodeWithSignature("stopRecovery()");

    function test_freezeNeedsEnoughGuards() public {
        _refusedAs(0xb1, freeze, GatewayState.NotAGuard.selector);
        _refusedAs(0xa1, unfreeze, GatewayState.NotFrozen.selector);
        _as(0xa1, freeze);
        _as(0xa1, freeze);
        assertEq(gateway.frozenSince(), 0, "one guard");
        vm.expectEmit(address(gateway));
        emit GatewayState.Frozen(true);
        _as(0xa3, freeze);
        assertEq(gateway.safety()[0], block.timestamp, "two guards");
        _refusedAs(0xa2, freeze, GatewayState.IsFrozen.selector);
        _refusedAs(ANYBODY, unfreeze, GatewayState.NotAGuard.selector);
        // The votes for the freeze are not votes to lift it, nor for the next freeze.
        _as(0xa2, unfreeze);
        assertTrue(gateway.frozenSince() != 0, "one guard lifts nothing");
        _as(0xa1, unfreeze);
        _as(0xa2, freeze);
        assertEq(gateway.frozenSince(), 0, "earlier votes have lapsed");
    }

    function test_freezeVoteLapsesAfterAWeek() public {
        _as(0xa1, freeze);
        _skip(7 days);
        _as(0xa2, freeze);
        assertEq(gateway.frozenSince(), 0, "lapsed");
        _skip(7 days - 1);
        _as(0xa3, freeze);
        assertTrue(gateway.frozenSince() != 0, "frozen");
    }

    function test_changeOfGuardsVoidsTheirVotes() public {
        _as(0xa1, freeze);
        _as(ANYBODY, _rotation(HONEST));
        bytes memory approval = abi.encodeCall(safeguards.approveRotation, (_signers(HONEST)));
        _as(0xa1, approval);
        _enact(abi.encodeCall(safeguards.replaceGuards, (_group(0xa1, 2), 2)));
        _as(0xa2, freeze);
        _as(0xa2, approval);
        assertEq(gateway.frozenSince(), 0, "not frozen");
        _signAs(1);
        _refusedAs(0xa3, freeze, GatewayState.NotAGuard.selector);
    }

    /// @dev The guards act once. Payments within the limit stop, and delays never run out.
    function test_nothingLeavesAFrozenGateway() public {
        Batch memory earlier = _held(_payment(50 ether));
        _freeze();
        for (uint256 day = 0; day < 10; ++day) {
            Batch memory small = _held(_payment(LIMIT));
            _skip(3 days);
            _refusesQueued(small, abi.encodePacked(GatewayState.IsFrozen.selector));
        }
        _refusesQueued(earlier, abi.encodePacked(GatewayState.IsFrozen.selector));
        _held(_decision(address(parameters), abi.encodeCall(parameters.set, ("fee", 1))));
        _refusedAs(ANYBODY, _anchorCall(1), GatewayState.IsFrozen.selector);
        assertEq(PAYEE.balance, 0, "not paid");
    }

    function test_freezeWorksWithoutADelay() public {
        Terms memory none;
        _enact(abi.encodeCall(safeguards.amendTerms, (2, none)));
        _freeze();
        Batch memory b = _held(_payment(1));
        _refusesQueued(b, abi.encodePacked(GatewayState.IsFrozen.selector));
        _as(ANYBODY, _rotation(THIEVES));
        _signAs(1);
    }

    function test_cancellationsWorkDuringAFreeze() public {
        _freeze();
        Batch memory first = _held(_payment(1));
        Batch memory second = _held(_payment(2));
        vm.expectEmit(address(gateway));
        emit GatewayState.CancelledByCertificate(first.nonce);
        _cancel(first.nonce);
        _guards(abi.encodeCall(gateway.stop, (second.nonce)));
        _cancel(2);
        assertEq(gateway.standing()[3], 3, "settled");
    }

    function test_vaultRefusesDepositsDuringAFreeze() public {
        _freeze();
        _expect(StakeVault.IsFrozen.selector);
        vault.deposit("bob", 1 ether);
        vault.fund(1 ether);
        _unfreeze();
        vault.deposit("bob", 1 ether);
    }

    /// @dev All three batches arrive in the same second.
    function test_liftingAFreezeCancelsWhatWasDelayed() public {
        Batch memory earlier = _held(_payment(20 ether));
        _freeze();
        Batch memory during = _held(_payment(1 ether));
        _unfreeze();
        Batch memory later = _held(_payment(30 ether));
        _skip(2 days);
        _settlesAs(earlier, 3);
        _settlesAs(during, 3);
        _settlesAs(later, 1);
        assertEq(PAYEE.balance, 30 ether, "paid");
    }

    /// @dev The thieves have completed a rotation, and they keep the gateway busy.
    function test_guardsAndRecoverySetOverruleThieves() public {
        _rotate(_equal(4, THIEVES), 2);
        _freeze();
        Takeover memory t = _takeover(HONEST, 1);
        (t.guards, t.guardsNeeded) = (_group(0xc1, 1), 1);
        _as(0xb1, _voteFor(t));
        _skip(1);
        Batch memory theft = _held(_payment(100 ether));
        _as(0xb2, _voteFor(t));
        assertTrue(safeguards.pendingTakeover().guards[0] == address(0xc1), "the plan is public");
        _skip(30 days - 1);
        _cancel(gateway.nextNonce());
        bytes memory completion = abi.encodeCall(safeguards.completeRecovery, (t.members));
        _refusedAs(ANYBODY, completion, GatewayState.TooEarly.selector);
        _skip(1);
        _as(ANYBODY, completion);
        _signAs(HONEST);
        assertEq(gateway.epoch(), 1, "the network's epoch");
        assertEq(gateway.frozenSince(), 0, "no longer frozen");
        assertTrue(safeguards.terms().guards[0] == address(0xc1), "guards");
        _settlesAs(theft, 3);
        _executes(_payment(1 ether));
        assertEq(PAYEE.balance, 1 ether, "only the network's payment");
    }

    /// @dev The takeover keeps the epoch, so the epoch alone does not invalidate the batch.
    function test_takeoverInvalidatesQueuedBatchesAndRotations() public {
        Batch memory theft = _payment(LIMIT);
        theft.deadline = type(uint64).max;
        gateway.queue(theft, _certified(theft));
        _freeze();
        _as(ANYBODY, _rotation(THIEVES));
        _recover(_takeover(HONEST, 1));
        _refusesQueued(theft, abi.encodeWithSelector(GatewayState.NotQueued.selector, 0));
        bytes memory approval = abi.encodeCall(safeguards.approveRotation, (_signers(THIEVES)));
        _refusedAs(0xb1, approval, GatewayState.NobodyNamed.selector);
    }

    function test_guardsStopARecovery() public {
        _refusedAs(0xa1, stopRecovery, GatewayState.NobodyNamed.selector);
        _freeze();
        bytes memory vote = _voteFor(_takeover(THIEVES, 2));
        _recoverySet(vote);
        _refusedAs(0xb3, stopRecovery, GatewayState.NotAGuard.selector);
        _as(0xa1, stopRecovery);
        assertTrue(gateway.recoveryFrom() != 0, "one guard");
        _as(0xa2, stopRecovery);
        assertEq(gateway.recoveryFrom(), 0, "two guards");
        // Neither group's earlier votes count in the next attempt.
        _as(0xb1, vote);
        assertEq(gateway.recoveryFrom(), 0, "one member");
        _as(0xb2, vote);
        _as(0xa1, stopRecovery);
        assertTrue(gateway.recoveryFrom() != 0, "one guard again");
    }

    function test_recoveryEndsWhenAFreezeBeginsOrEnds() public {
        bytes memory vote = _voteFor(_takeover(THIEVES, 2));
        _skip(180 days);
        _recoverySet(vote);
        _freeze();
        assertEq(gateway.recoveryFrom(), 0, "ended by the freeze");
        _recoverySet(vote);
        _unfreeze();
        assertEq(gateway.recoveryFrom(), 0, "ended with the freeze");
        _refusedAs(0xb1, vote, GatewayState.TooEarly.selector);
        _freeze();
        _as(0xb1, vote);
        assertEq(gateway.recoveryFrom(), 0, "votes of the earlier freeze have lapsed");
    }

    /// @dev The recovery set and the signers that it has chosen are two of the three parties.
    function test_unopposedRecoveryLeadsToAllFunds() public {
        _skip(180 days);
        address[] memory guards = _group(0xc1, 1);
        Takeover memory t = _takeover(THIEVES, 2);
        (t.guards, t.guardsNeeded) = (guards, 1);
        _refusedAs(0xb1, _voteFor(t), GatewayState.NotFrozen.selector);
        _recover(_takeover(THIEVES, 2));
        _signAs(THIEVES);
        Batch memory theft = _held(_payment(100 ether));
        _stopAll();
        _settlesAs(theft, 3);

        _freeze();
        _held(_decision(address(gateway), abi.encodeCall(safeguards.replaceGuards, (guards, 1))));
        _recoverySet(abi.encodeCall(safeguards.approveGuards, (guards, 1)));
        _stopAll();
        _refusedAs(0xa1, stopRecovery, GatewayState.NobodyNamed.selector);
        _skip(30 days);
        safeguards.completeGuards(guards, 1);
        theft = _held(_payment(100 ether));
        _skip(2 days);
        _settlesAs(theft, 1);
    }

    /// @dev A known risk, and its remedy: signers that return to an epoch need new keys.
    function test_returnToAnEpochRevivesCertificatesOfTheSameKeys() public {
        bytes memory rotation = _rotation(THIEVES);
        _rotate(_equal(4, THIEVES), 2);
        _freeze();
        uint256 snapshot = vm.snapshotState();
        _recover(_takeover(HONEST, 1));
        _refusedAs(ANYBODY, rotation, QuorumVerifier.MembersUnknown.selector);
        vm.revertToState(snapshot);
        _recover(_takeover(1, 1));
        _as(ANYBODY, rotation);
        assertTrue(safeguards.rotationFrom(keccak256(_signers(THIEVES))) != 0, "pending again");
    }

    function test_takeoverMustLeaveAUsableGateway() public {
        _freeze();
        _refusedAs(0xb1, _voteFor(_takeover(HONEST, 0)), GatewayState.BindingRefused.selector);
        Takeover memory t = _takeover(HONEST, type(uint64).max);
        _refusedAs(0xb1, _voteFor(t), GatewayState.BindingRefused.selector);
        (t.epoch, t.guards, t.guardsNeeded) = (2, _group(0xc1, 1), 2);
        _refusedAs(0xb1, _voteFor(t), GatewayState.TermsRefused.selector);
        t.guards = _group(0xb3, 2);
        _refusedAs(0xb1, _voteFor(t), GatewayState.GroupsOverlap.selector);
    }

    function test_votesForDifferentTakeoversDoNotAddUp() public {
        _freeze();
        Takeover memory t = _takeover(HONEST, 2);
        _as(0xb1, _voteFor(t));
        t.network = SUCCESSOR;
        _as(0xb2, _voteFor(t));
        (t.guards, t.guardsNeeded) = (_group(0xc1, 1), 1);
        _as(0xb3, _voteFor(t));
        assertEq(gateway.recoveryFrom(), 0, "no two agree");
    }

    function test_payeeCannotChangeControlDuringPayment() public {
        Meddler payee = new Meddler();
        bytes memory members = _signers(HONEST);
        bytes[10] memory calls = [
            _rotation(HONEST),
            abi.encodeCall(safeguards.completeRotation, (members)),
            abi.encodeCall(safeguards.approveRotation, (members)),
            abi.encodeCall(safeguards.completeRecovery, (members)),
            abi.encodeCall(safeguards.completeHandOver, (members)),
            abi.encodeCall(safeguards.completeGuards, (_group(0xc1, 1), 1)),
            _voteFor(_takeover(HONEST, 2)),
            freeze,
            unfreeze,
            stopRecovery
        ];
        for (uint256 i = 0; i < calls.length; ++i) {
            payee.plan(address(gateway), calls[i]);
            bytes memory pay = abi.encodeCall(Treasury.sendNative, (address(payee), 1));
            _executes(_decision(address(treasury), pay));
            assertTrue(payee.refusal() == GatewayState.AlreadyRunning.selector, "refused");
        }
    }
}
