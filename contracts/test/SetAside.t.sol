// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {GatewayState} from "../src/GatewayState.sol";
import {Action, Batch} from "../src/GovernanceGateway.sol";
import {Terms} from "../src/Terms.sol";
import {Protected} from "./Protected.sol";
import {Diary, Refuser} from "./Targets.sol";
import {assertEq, assertTrue, vm} from "./Vm.sol";

/// @title Tests of the order of delayed batches, and of batches that are set aside.
contract SetAsideTest is Protected {
    bytes private constant CLOSED = abi.encodeWithSignature("Error(string)", "closed");

    /// @dev Initially the payee refuses coins, and the diary accepts calls.
    Refuser private payee;
    Diary private diary;

    function setUp() public override {
        super.setUp();
        (payee, diary) = (new Refuser(), new Diary());
    }

    function _pay(uint256 amount) private view returns (Batch memory) {
        bytes memory call = abi.encodeCall(treasury.sendNative, (address(payee), amount));
        return _decision(address(treasury), call);
    }

    function _write() private view returns (Batch memory) {
        return _decision(address(diary), abi.encodeCall(diary.write, (0)));
    }

    function _writeAsTreasury() private view returns (Batch memory) {
        bytes memory call = abi.encodeCall(diary.write, (0));
        call = abi.encodeCall(treasury.perform, (address(diary), 0, call, 0));
        return _decision(address(treasury), call);
    }

    function _setFee() private view returns (Batch memory) {
        return _decision(address(parameters), abi.encodeCall(parameters.set, ("fee", 5)));
    }

    function _failOnArrival(Batch memory b) private returns (Batch memory) {
        gateway.queue(b, _certified(b));
        _skip(6 hours);
        _executeQueued(b);
        return b;
    }

    function _refused(Batch memory b, bytes4 refusal) private {
        _expect(refusal);
        _executeQueued(b);
    }

    function _endsWith(Batch memory b, bytes memory reason) private {
        vm.expectEmit(address(gateway));
        emit GatewayState.Settled(b.nonce, 2, reason);
        _executeQueued(b);
    }

    function _isOvertaken(Batch memory b, uint64 by) private {
        _endsWith(b, abi.encodeWithSelector(GatewayState.Overtaken.selector, by));
    }

    // ---- order

    function test_delayedBatchesKeepTheirOrder() public {
        Batch[3] memory b =
            [_held(_writeAsTreasury()), _held(_payment(11 ether)), _held(_writeAsTreasury())];
        _skip(100 days);
        for (uint256 i = 0; i < b.length; ++i) {
            for (uint256 k = i + 1; k < b.length; ++k) {
                _refused(b[k], GatewayState.WaitsFor.selector);
            }
            _settlesAs(b[i], 1);
        }
    }

    function test_urgentBatchesGainNoWait() public {
        bytes4 send = treasury.sendNative.selector;
        _enact(abi.encodeCall(gateway.allowEmergency, (address(treasury), send, true)));
        _held(_payment(11 ether));
        Batch memory emergency = _payment(12 ether);
        emergency.emergency = true;
        _held(emergency);
        Batch memory release =
            _held(_decision(address(vault), abi.encodeCall(vault.release, (PAYEE, 50e6))));
        Batch memory change =
            _held(_decision(address(gateway), abi.encodeCall(safeguards.setLimit, (PAYEE, 1))));
        _skip(1);
        bytes memory call = abi.encodeCall(safeguards.replaceGuards, (_group(0xc1, 1), 1));
        Batch memory request = _held(_decision(address(gateway), call));
        _skip(2 days - 1);
        _executes(_payment(1 ether));
        _settlesAs(release, 1);
        _settlesAs(emergency, 1);
        _refused(change, GatewayState.WaitsFor.selector);
        _skip(1);
        _refused(request, GatewayState.WaitsFor.selector);
        _settlesAs(change, 1);
        _settlesAs(request, 1);
    }

    function test_requestForGuardsAwaitsNoSecondRetryPeriod() public {
        _held(_payment(11 ether));
        Batch memory broken = _failOnArrival(_decision(address(gateway), "none"));
        bytes memory call = abi.encodeCall(safeguards.replaceGuards, (_group(0xc1, 1), 1));
        Batch memory request = _held(_decision(address(gateway), call));
        _skip(2 days);
        _executeQueued(broken);
        _settlesAs(request, 1);
        _isOvertaken(broken, request.nonce);
    }

    function test_batchThatNobodyExecutesYieldsAfterAWeek() public {
        Batch[3] memory b =
            [_held(_payment(11 ether)), _held(_payment(12 ether)), _held(_payment(13 ether))];
        _skip(9 days - 1);
        _refusedAs(ANYBODY, abi.encodeCall(gateway.setAside, (0)), GatewayState.TooEarly.selector);
        _skip(1);
        _refusedAs(ANYBODY, abi.encodeCall(gateway.setAside, (1)), GatewayState.WaitsFor.selector);
        gateway.setAside(0);
        _refusedAs(ANYBODY, abi.encodeCall(gateway.setAside, (1)), GatewayState.TooEarly.selector);
        _settlesAs(b[1], 1);
        for (uint64 nonce = 0; nonce < 4; ++nonce) {
            _expect(GatewayState.BlocksNothing.selector);
            gateway.setAside(nonce);
        }
        _settlesAs(b[0], 1);
    }

    // ---- payments

    function test_failingPaymentIsRetriedUnderItsNonce() public {
        Batch memory b = _failOnArrival(_pay(1 ether));
        _executes(_payment(1));
        _executes(_setFee());
        _rotate(_equal(4, HONEST), 2);
        _skip(16 days - 1);
        _refused(b, GatewayState.StillTried.selector);
        payee.set(true);
        _settlesAs(b, 1);
        _refused(b, GatewayState.EpochNotCurrent.selector);
        b.epoch = 2;
        b.deadline = type(uint64).max;
        _refuses(b, abi.encodeWithSelector(GatewayState.NonceNotNext.selector, 3));
        assertEq(address(payee).balance, 1 ether, "paid once");
    }

    function test_paymentsWaitForTheirFunding() public {
        bytes memory call = abi.encodeCall(payee.set, (true));
        call = abi.encodeCall(treasury.perform, (address(payee), 0, call, 0));
        Batch memory funding = _held(_decision(address(treasury), call));
        Batch memory first = _failOnArrival(_pay(11 ether));
        Batch memory second = _failOnArrival(_pay(12 ether));
        _skip(2 days);
        _settlesAs(funding, 1);
        _refused(second, GatewayState.WaitsFor.selector);
        _settlesAs(first, 1);
        _settlesAs(second, 1);
    }

    function test_yieldingDoesNotExtendThePeriod() public {
        Batch memory b = _failOnArrival(_pay(1 ether));
        uint64 until = uint64(block.timestamp) + 16 days;
        Batch memory later = _held(_payment(11 ether));
        _skip(2 days + 6 hours - 1);
        _refused(b, GatewayState.StillTried.selector);
        _refused(later, GatewayState.WaitsFor.selector);
        _skip(1);
        vm.expectEmit(address(gateway));
        emit GatewayState.SetAside(b.nonce, until, CLOSED);
        _executeQueued(b);
        _refused(b, GatewayState.StillTried.selector);
        _settlesAs(later, 1);
        vm.warp(until);
        _endsWith(b, CLOSED);
        assertEq(gateway.standing()[4] + gateway.retriedUntil(b.nonce), 0, "nothing is left");
    }

    /// @dev The contract cannot distinguish this from an attempt that lacks gas for new state.
    function test_firstFailureAfterAnOutageIsNotFinal() public {
        payee.set(true);
        Batch memory b = _held(_pay(11 ether));
        _skip(100 days);
        payee.set(false);
        _executeQueued(b);
        _refused(b, GatewayState.StillTried.selector);
        payee.set(true);
        _settlesAs(b, 1);
    }

    function test_batchThatIsSetAsideExpires() public {
        Batch memory b = _failOnArrival(_pay(1 ether));
        payee.set(true);
        _skip(17 days + 1);
        _endsWith(
            b, abi.encodeWithSelector(GatewayState.DeadlinePassed.selector, block.timestamp - 1)
        );
    }

    function test_paymentDoesNotExpireBeforeItsTurn() public {
        Batch[3] memory earlier =
            [_held(_payment(11 ether)), _held(_payment(12 ether)), _held(_payment(13 ether))];
        Batch memory b = _failOnArrival(_pay(11 ether));
        payee.set(true);
        _skip(2 days);
        for (uint256 i = 0; i < earlier.length; ++i) {
            _skip(7 days);
            _refused(b, GatewayState.WaitsFor.selector);
            gateway.setAside(earlier[i].nonce);
        }
        payee.set(false);
        _refused(b, GatewayState.StillTried.selector);
        payee.set(true);
        _skip(1 days + 6 hours);
        uint256 snapshot = vm.snapshotState();
        _settlesAs(b, 1);
        vm.revertToState(snapshot);
        _skip(1);
        _endsWith(
            b, abi.encodeWithSelector(GatewayState.DeadlinePassed.selector, block.timestamp - 1)
        );
    }

    function test_retryWithinTheLimitsNeedsNoTurn() public {
        _held(_payment(11 ether));
        Batch memory first = _failOnArrival(_pay(6 ether));
        Batch memory second = _failOnArrival(_pay(6 ether));
        _skip(20 days);
        _refused(first, GatewayState.WaitsFor.selector);
        payee.set(true);
        _settlesAs(first, 1);
        _refused(second, GatewayState.WaitsFor.selector);
    }

    // ---- emergencies

    function _emergency(Batch memory b) private pure returns (Batch memory) {
        b.emergency = true;
        return b;
    }

    /// @dev The contract cannot distinguish this from an attempt that lacks gas for new state.
    function test_failingEmergencyIsRetried() public {
        _enact(abi.encodeCall(gateway.allowEmergency, (address(diary), diary.write.selector, true)));
        Batch memory b = _emergency(_write());
        b.nonce += 1;
        diary.close(true);
        _failOnArrival(b);
        _executes(_setFee());
        diary.close(false);
        _settlesAs(b, 1);
        _refuses(b, abi.encodeWithSelector(GatewayState.NonceNotNext.selector, b.nonce + 1));
    }

    function test_emergencyExpiresAlthoughAnEarlierBatchIsOpen() public {
        _held(_payment(11 ether));
        Batch memory b = _failOnArrival(_emergency(_write()));
        _skip(17 days + 1);
        _endsWith(
            b, abi.encodeWithSelector(GatewayState.DeadlinePassed.selector, block.timestamp - 1)
        );
    }

    function test_correctionOvertakesAFailingEmergency() public {
        bytes4 perform = treasury.perform.selector;
        _enact(abi.encodeCall(gateway.allowEmergency, (address(treasury), perform, true)));
        diary.close(true);
        Batch memory b = _failOnArrival(_emergency(_writeAsTreasury()));
        assertTrue(gateway.retriedUntil(b.nonce) != 0, "set aside");
        diary.close(false);
        Batch memory correction = _held(_emergency(_writeAsTreasury()));
        _skip(2 days);
        _settlesAs(correction, 1);
        _isOvertaken(b, correction.nonce);
    }

    // ---- safeguards

    function test_limitsAndDelayApplyToRetries() public {
        Batch memory first = _failOnArrival(_pay(6 ether));
        Batch memory second = _failOnArrival(_pay(6 ether));
        Batch memory large = _failOnArrival(_pay(11 ether));
        payee.set(true);
        _settlesAs(first, 1);
        _refused(second, GatewayState.HeldUntil.selector);
        _skip(1 days);
        _settlesAs(second, 1);
        _skip(1 days - 1);
        _refused(large, GatewayState.HeldUntil.selector);
        _skip(1);
        _settlesAs(large, 1);
    }

    function test_cancellationsStopsAndFreezesApplyToRetries() public {
        Batch memory b = _failOnArrival(_pay(1 ether));
        payee.set(true);
        for (uint256 how = 0; how < 4; ++how) {
            uint256 snapshot = vm.snapshotState();
            if (how == 0) _cancel(b.nonce);
            if (how == 1) _guards(abi.encodeCall(gateway.stop, (b.nonce)));
            if (how == 2) _stopAll();
            if (how == 3) {
                _freeze();
                _refused(b, GatewayState.IsFrozen.selector);
                _unfreeze();
            }
            if (how >= 2) _settlesAs(b, 3);
            _refused(b, GatewayState.NotQueued.selector);
            vm.revertToState(snapshot);
        }
    }

    function test_failingRequestForGuardsIsFinal() public {
        bytes memory call = abi.encodeCall(safeguards.replaceGuards, (_group(0xc1, 1), 2));
        assertTrue(!_isHeld(_failOnArrival(_decision(address(gateway), call)).nonce), "guards");
        assertEq(gateway.safety()[3], 0, "requests");
    }

    function test_shortRetryPeriodSetsNothingAside() public {
        Terms memory t;
        t.retry = 59;
        _enact(abi.encodeCall(safeguards.amendTerms, (1, t)));
        assertTrue(!_isHeld(_failOnArrival(_pay(1 ether)).nonce), "failed");
    }

    // ---- calls

    function test_overtakenCallIsNotRetried() public {
        Batch memory first = _held(_writeAsTreasury());
        Batch memory second = _held(_writeAsTreasury());
        diary.close(true);
        _skip(2 days + 6 hours);
        _executeQueued(first);
        _refused(second, GatewayState.StillTried.selector);
        diary.close(false);
        _settlesAs(second, 1);
        _isOvertaken(first, second.nonce);
        assertEq(diary.written(0), 1, "only the later call");
    }

    function test_paymentWithACallCanBeOvertaken() public {
        Batch memory b = _pay(1 ether);
        Action memory payment = b.actions[0];
        b.actions = new Action[](2);
        (b.actions[0], b.actions[1]) = (payment, _write().actions[0]);
        _failOnArrival(b);
        _executes(_setFee());
        _isOvertaken(b, 1);
    }

    function test_onlyLaterCallsOvertake() public {
        Batch memory earlier = _held(_writeAsTreasury());
        diary.close(true);
        Batch memory b = _failOnArrival(_write());
        diary.close(false);
        _executes(_payment(1));
        _executes(_decision(address(vault), abi.encodeCall(vault.release, (PAYEE, 1))));
        _skip(2 days);
        _settlesAs(earlier, 1);
        _settlesAs(b, 1);
    }

    function test_callDuringTheDelayOvertakesNothing() public {
        Batch memory b = _held(_writeAsTreasury());
        _executes(_setFee());
        _skip(3 days);
        diary.close(true);
        _executeQueued(b);
        diary.close(false);
        _settlesAs(b, 1);
    }

    function test_retryDuringTheDelayOvertakesNothing() public {
        Batch memory b = _held(_writeAsTreasury());
        diary.close(true);
        Batch memory retried = _failOnArrival(_write());
        diary.close(false);
        _settlesAs(retried, 1);
        _skip(3 days);
        diary.close(true);
        _executeQueued(b);
        diary.close(false);
        _settlesAs(b, 1);
    }

    function test_retryOvertakesACallThatIsSetAside() public {
        Batch memory b = _held(_writeAsTreasury());
        diary.close(true);
        Batch memory first = _failOnArrival(_write());
        Batch memory second = _failOnArrival(_write());
        _skip(2 days - 6 hours);
        _executeQueued(b);
        diary.close(false);
        _settlesAs(second, 1);
        _isOvertaken(first, second.nonce);
        _isOvertaken(b, second.nonce);
    }

    function test_delayedCallNeedNotSucceedOnArrival() public {
        diary.close(true);
        Batch memory b = _failOnArrival(_writeAsTreasury());
        diary.close(false);
        _executes(_setFee());
        _refused(b, GatewayState.HeldUntil.selector);
        _skip(2 days);
        _settlesAs(b, 1);
    }

    function test_handoverForgetsTheOrder() public {
        _held(_payment(11 ether));
        _executes(_setFee());
        _handToSuccessor();
        diary.close(true);
        Batch memory b = _failOnArrival(_write());
        diary.close(false);
        _skip(2 days);
        _settlesAs(b, 1);
    }
}
