// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {GatewayState} from "../src/GatewayState.sol";
import {Action, Batch} from "../src/GovernanceGateway.sol";
import {Terms} from "../src/Terms.sol";
import {Treasury} from "../src/Treasury.sol";
import {Protected} from "./Protected.sol";
import {Diary, Echo} from "./Targets.sol";
import {assertEq, assertTrue} from "./Vm.sol";

/// @title Tests of which batches are delayed, and of their order, deadlines and results.
contract DelaysTest is Protected {
    function _limitOf(uint112 most) private returns (Batch memory) {
        bytes memory call = abi.encodeCall(safeguards.setLimit, (address(0), most));
        return _held(_decision(address(gateway), call));
    }

    function _waitsFor(Batch memory b, Batch memory earlier) private {
        _refusesQueued(b, abi.encodeWithSelector(GatewayState.WaitsFor.selector, earlier.nonce));
    }

    function test_delayedChangesKeepTheirOrder() public {
        Batch memory first = _limitOf(900);
        Batch memory payment = _held(_payment(50 ether));
        Batch memory second = _limitOf(800);
        Batch memory third = _limitOf(7);
        _skip(2 days);
        _waitsFor(payment, first);
        _waitsFor(third, second);
        _cancel(second.nonce);
        _waitsFor(third, first);
        _settlesAs(first, 1);
        _settlesAs(payment, 1);
        _settlesAs(third, 1);
        (uint112 most,,) = gateway.limits(address(0));
        assertEq(most, 7, "the latest decision applies");
    }

    /// @dev Batches are cancelled in a random order, and the others must then execute in order.
    /// forge-config: default.fuzz.runs = 16
    function testFuzz_cancellationsKeepTheOrder(uint8[4] memory cancelled) public {
        Batch[6] memory batches;
        for (uint112 i = 0; i < batches.length; ++i) {
            batches[i] = _limitOf(i);
            uint64 nonce = uint64(cancelled[i % 4] % (i + 1));
            if (i >= 2 && _isHeld(nonce)) _cancel(nonce);
        }
        _skip(2 days);
        for (uint64 i = 0; i < batches.length; ++i) {
            if (!_isHeld(i)) continue;
            for (uint64 k = i + 1; k < batches.length; ++k) {
                if (!_isHeld(k)) continue;
                _expect(GatewayState.WaitsFor.selector);
                _executeQueued(batches[k]);
            }
            _settlesAs(batches[i], 1);
        }
    }

    /// @dev Nobody has to settle a thief's batches one by one before the network can go on.
    function test_stoppedChangesBlockNothing() public {
        _limitOf(900);
        _limitOf(800);
        _stopAll();
        _skip(1);
        _enact(abi.encodeCall(safeguards.setLimit, (address(0), 7)));
        _freeze();
        _limitOf(700);
        _unfreeze();
        _enact(abi.encodeCall(safeguards.setLimit, (address(0), 6)));
    }

    /// @dev A delayed batch that calls the gateway, and fails while the diary is closed.
    function _changeWith(Diary diary) private returns (Batch memory b) {
        b = _decision(address(gateway), abi.encodeCall(safeguards.setLimit, (address(0), 1)));
        Action memory change = b.actions[0];
        b.actions = new Action[](2);
        b.actions[0] = change;
        b.actions[1] = Action(address(diary), 0, abi.encodeCall(diary.write, (0)), 100_000, 0);
        _held(b);
    }

    function test_retryPeriodStartsAfterThePrecedingChange() public {
        Diary diary = new Diary();
        Batch memory first = _changeWith(diary);
        Batch memory second = _changeWith(diary);
        diary.close(true);
        _skip(2 days + 6 hours);
        _executeQueued(first);
        bytes memory reason = abi.encodeWithSignature("Error(string)", "closed");
        uint256 until = block.timestamp + 6 hours;
        _refusesQueued(
            second, abi.encodeWithSelector(GatewayState.StillTried.selector, until, reason)
        );
        diary.close(false);
        _settlesAs(second, 1);
        assertEq(diary.written(0), 1, "only the second batch was executed");
    }

    function test_emergencyBatchIsDelayedLikeAnyOther() public {
        bytes4 approve = token.approve.selector;
        _enact(abi.encodeCall(gateway.allowEmergency, (address(token), approve, true)));
        Batch memory b = _decision(address(token), abi.encodeCall(token.approve, (PAYEE, 0)));
        b.emergency = true;
        _held(b);
    }

    function test_deadlineAppliesOnArrivalOnly() public {
        Batch memory b = _payment(50 ether);
        b.deadline = uint64(block.timestamp) + 1 hours;
        _held(b);
        _skip(2 days);
        _settlesAs(b, 1);
        b.nonce = 1;
        _refuses(b, abi.encodeWithSelector(GatewayState.DeadlinePassed.selector, b.deadline));
    }

    function test_amendmentsDoNotUndoEachOther() public {
        Terms memory t;
        (t.retry, t.delay, t.silence, t.notice) = (1 hours, 1 days, 60 days, 10 days);
        (t.guards, t.guardsNeeded) = (_group(0xc1, 2), 1);
        (t.recovery, t.recoveryNeeded) = (_group(0xd1, 1), 1);
        Terms memory want = _strictTerms();
        for (uint8 field = 1; field <= 32; field *= 2) {
            _enact(abi.encodeCall(safeguards.amendTerms, (field, t)));
            if (field == 1) want.retry = t.retry;
            if (field == 2) want.delay = t.delay;
            if (field == 4) want.silence = t.silence;
            if (field == 8) want.notice = t.notice;
            if (field == 16) (want.guards, want.guardsNeeded) = (t.guards, 1);
            if (field == 32) (want.recovery, want.recoveryNeeded) = (t.recovery, 1);
            bytes32 have = keccak256(abi.encode(safeguards.terms()));
            assertTrue(have == keccak256(abi.encode(want)), "only that field changed");
        }
    }

    function test_amendedPolicyMustBeSound() public {
        Terms memory none;
        bytes4 refusal = GatewayState.TermsRefused.selector;
        _actionFails(abi.encodeCall(safeguards.amendTerms, (8, none)), refusal);
        _actionFails(abi.encodeCall(safeguards.amendTerms, (0, none)), refusal);
        _actionFails(abi.encodeCall(safeguards.amendTerms, (64, none)), refusal);
        refusal = GatewayState.OnlyGateway.selector;
        _refusedAs(0xa1, abi.encodeCall(safeguards.amendTerms, (2, none)), refusal);
        _refusedAs(0xb1, abi.encodeCall(safeguards.replaceGuards, (_group(0xc1, 1), 1)), refusal);
    }

    function test_almostTwiceTheLimitLeavesInADay() public {
        _executes(_payment(LIMIT));
        _skip(1 days - 1);
        _held(_payment(LIMIT));
        _executes(_payment(LIMIT - LIMIT / 10_000));
    }

    function test_gatewaysOwnTokensAreLimited() public {
        token.transfer(address(gateway), 100 ether);
        bytes memory transfer = abi.encodeCall(token.transfer, (PAYEE, 6 ether));
        _executes(_decision(address(token), transfer));
        _held(_decision(address(token), transfer));
        // The treasury shares that limit.
        bytes memory send = abi.encodeCall(Treasury.sendToken, (address(token), PAYEE, 6 ether));
        _held(_decision(address(treasury), send));
        _held(_decision(address(token), abi.encodeCall(token.approve, (PAYEE, 1))));
        address any = address(new Echo());
        string[5] memory functions = [
            "transfer(address,uint256)",
            "transferFrom(address,address,uint256)",
            "safeTransferFrom(address,address,uint256)",
            "safeTransferFrom(address,address,uint256,uint256,bytes)",
            "setApprovalForAll(address,bool)"
        ];
        for (uint256 i = 0; i < functions.length; ++i) {
            _held(_decision(any, abi.encodeWithSignature(functions[i])));
        }
        _executes(_decision(any, abi.encodeWithSignature("other()")));
    }

    function test_callAssetIsAlwaysDelayed() public {
        bytes memory transfer = abi.encodeCall(token.transfer, (PAYEE, 1));
        Batch memory b = _decision(
            address(treasury), abi.encodeCall(Treasury.callAsset, (address(token), transfer))
        );
        b.actions[0].gas |= 1 << 63;
        _held(b);
        _skip(2 days);
        _settlesAs(b, 1);
        assertEq(token.balanceOf(PAYEE), 1, "paid");
    }

    function test_actionCanRequireTrue() public {
        address echo = address(new Echo());
        bytes[5] memory results =
            [bytes(""), abi.encode(false), abi.encode(2), abi.encode(true, true), hex"01"];
        for (uint256 i = 0; i < results.length; ++i) {
            _executes(_decision(echo, results[i]));
            Batch memory b = _decision(echo, results[i]);
            b.actions[0].gas |= 1 << 63;
            _failsForNow(b, abi.encodeWithSelector(GatewayState.NotTrue.selector, echo));
        }
        Batch memory good = _decision(echo, abi.encode(true));
        good.actions[0].gas |= 1 << 63;
        _executes(good);
    }
}
