// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {GatewayState} from "../src/GatewayState.sol";
import {Action, Batch} from "../src/GovernanceGateway.sol";
import {Certificate} from "../src/QuorumVerifier.sol";
import {StakeVault} from "../src/StakeVault.sol";
import {Terms} from "../src/Terms.sol";
import {Treasury} from "../src/Treasury.sol";
import {Network} from "./Network.sol";
import {Diary, Meddler, Pool, Refuser, Thief} from "./Targets.sol";
import {assertEq, assertTrue, vm} from "./Vm.sol";

/// @title Tests of the gateway policy: retries, delays, limits and guards.
contract TermsTest is Network {
    address private constant TO = address(0xbeef);
    uint256 private constant MOST = 10 ether;
    uint256 private constant START = 3 days;

    /// @dev Afterwards the time is `START` and the next nonce is 1.
    function setUp() public {
        _start(4);
        _limit(address(0), 50 ether);
        vm.warp(START);
    }

    function _terms() internal pure override returns (Terms memory) {
        return _strictTerms();
    }

    function _pay(address to, uint256 amount) private view returns (Batch memory b) {
        b = _batch(address(treasury), abi.encodeCall(Treasury.sendNative, (to, amount)));
        b.deadline = uint64(block.timestamp) + 14 days;
    }

    /// @dev Checks that the batch is delayed, and executes it after the delay.
    function _executesLater(Batch memory b) private {
        _holds(b);
        vm.warp(block.timestamp + 2 days);
        _executeQueued(b);
    }

    function _holds(Batch memory b) private {
        uint64 until = uint64(block.timestamp) + 2 days;
        vm.expectEmit(address(gateway));
        emit GatewayState.Held(b.nonce, _digest(_hashBatch(b)), until);
        _execute(b);
        _refusesQueued(b, abi.encodeWithSelector(GatewayState.HeldUntil.selector, until));
        _refuses(b, abi.encodeWithSelector(GatewayState.HeldUntil.selector, until));
    }

    function _limit(address asset, uint112 most) private {
        _executesLater(_batch(address(gateway), abi.encodeCall(safeguards.setLimit, (asset, most))));
    }

    function _isStillTried(Batch memory b, uint256 until, bytes memory reason) private {
        _refusesQueued(b, abi.encodeWithSelector(GatewayState.StillTried.selector, until, reason));
    }

    // ---- failures

    /// @dev An outsider moves the price, relays, and moves it back.
    function test_briefFailureDoesNotSettleBatch() public {
        Pool pool = new Pool();
        vm.deal(address(pool), 100 ether);
        Batch memory b = _batch(address(pool), abi.encodeCall(Pool.buy, (0.9 ether)));
        b.actions[0].value = 1 ether;
        Certificate memory c = _certified(b);
        address outsider = address(0xbad);
        vm.deal(outsider, 50 ether);
        vm.warp(START + 1 days);
        vm.prank(outsider, outsider);
        uint256 got = pool.buy{value: 20 ether}(0);
        bytes memory reason = abi.encodeWithSignature("Error(string)", "price");
        _refuses(b, abi.encodeWithSelector(GatewayState.StillTried.selector, 0, reason));
        gateway.queue(b, c);
        vm.warp(START + 1 days + 5 hours);
        _isStillTried(b, START + 30 hours, reason);
        vm.prank(outsider, outsider);
        pool.sell(got);
        _executes(b);
        assertTrue(pool.has(address(gateway)) >= 0.9 ether, "bought");
    }

    /// @dev The retry period starts when the batch is both queued and next in order.
    function test_failureIsFinalAfterTwoWeeks() public {
        bytes memory reason = abi.encodeWithSignature("Error(string)", "closed");
        Batch memory first = _pay(TO, 1);
        Batch memory b = _pay(address(new Refuser()), 1 ether);
        b.nonce = 2;
        gateway.queue(b, _certified(b));
        vm.warp(START + 1 days);
        _executes(first);
        _isStillTried(b, START + 30 hours, reason);
        vm.warp(START + 1 days + 6 hours - 1);
        gateway.queue(b, _certified(b));
        _isStillTried(b, START + 30 hours, reason);
        vm.warp(START + 1 days + 6 hours);
        _executeQueued(b);
        assertEq(gateway.nextNonce(), 3, "it blocks nothing");
        _isStillTried(b, block.timestamp + 16 days, reason);
        vm.warp(block.timestamp + 16 days);
        vm.expectEmit(address(gateway));
        emit GatewayState.Settled(2, _digest(_hashBatch(b)), 2, reason);
        vm.expectEmit(address(gateway));
        emit GatewayState.Settled(2, 2, reason);
        _executeQueued(b);
    }

    function test_rotationRestartsRetryPeriod() public {
        Batch memory b = _pay(address(new Refuser()), 1 ether);
        gateway.queue(b, _certified(b));
        vm.warp(START + 1 days);
        _rotate(_equal(4, 50), 2);
        b.epoch = 2;
        bytes memory reason = abi.encodeWithSignature("Error(string)", "closed");
        _refuses(b, abi.encodeWithSelector(GatewayState.StillTried.selector, 0, reason));
        gateway.queue(b, _certified(b));
        _isStillTried(b, START + 30 hours, reason);
    }

    function test_delayedBatchCanFailAfterTwoWeeks() public {
        _limit(address(0), 1);
        Refuser to = new Refuser();
        Batch memory b = _pay(address(to), 1 ether);
        to.set(true);
        _holds(b);
        to.set(false);
        bytes memory reason = abi.encodeWithSignature("Error(string)", "closed");
        vm.warp(block.timestamp + 2 days + 6 hours - 1);
        _isStillTried(b, block.timestamp + 1, reason);
        vm.warp(block.timestamp + 1);
        _executeQueued(b);
        _isStillTried(b, block.timestamp + 14 days, reason);
        vm.warp(block.timestamp + 14 days);
        vm.expectEmit(address(gateway));
        emit GatewayState.Settled(b.nonce, 2, reason);
        _executeQueued(b);
    }

    function test_failedReleaseDoesNotBlockQueue() public {
        _fails(
            _batch(address(vault), abi.encodeCall(StakeVault.release, (address(vault), 1))),
            abi.encodeWithSelector(StakeVault.ReleaseToVault.selector)
        );
    }

    // ---- policy validation

    /// @dev External, so that a test can expect it to revert.
    function deploy(bytes memory members, uint64 epoch, Terms memory t) external {
        _deploy(members, epoch, t, _binding());
    }

    function _areRefused(Terms memory t) private {
        bytes memory members = _packed();
        vm.expectRevert(GatewayState.TermsRefused.selector);
        this.deploy(members, 1, t);
    }

    /// @dev A policy must not delay a batch for more than a week, count a guard twice, or allow a
    /// recovery while the validators are merely idle.
    function test_unsafePolicyIsRefused() public {
        Terms memory t = _strictTerms();
        t.delay = 7 days + 1;
        _areRefused(t);
        t = _strictTerms();
        t.retry = 7 days + 1;
        _areRefused(t);
        t = _strictTerms();
        t.guardsNeeded = 0;
        _areRefused(t);
        t.guardsNeeded = 4;
        _areRefused(t);
        t = _strictTerms();
        t.guards[1] = t.guards[0];
        _areRefused(t);
        t = _strictTerms();
        t.silence = 30 days - 1;
        _areRefused(t);
        t = _strictTerms();
        t.notice = 7 days - 1;
        _areRefused(t);
        t = _strictTerms();
        t.recoveryNeeded = 1;
        _areRefused(t);
    }

    function test_onlyABatchSetsTerms() public {
        vm.expectRevert(GatewayState.OnlyGateway.selector);
        safeguards.setTerms(_strictTerms());
        vm.expectRevert(GatewayState.OnlyGateway.selector);
        safeguards.setLimit(address(0), 0);
        Terms memory t = _strictTerms();
        t.delay = 0;
        Batch memory b = _batch(address(gateway), abi.encodeCall(safeguards.setTerms, (t)));
        b.actions[0].gas = 300_000;
        _executesLater(b);
        _executes(_batch(address(gateway), abi.encodeCall(safeguards.setLimit, (address(0), 1))));
        _executes(_pay(TO, 1 ether));
    }

    // ---- delayed batches

    function test_paymentAboveTheLimitIsDelayed() public {
        _limit(address(0), uint112(MOST));
        _executes(_pay(TO, 6 ether));
        Batch memory large = _pay(TO, 6 ether);
        _holds(large);
        assertEq(TO.balance, 6 ether, "held");
        _executes(_pay(TO, 4 ether));
        vm.warp(block.timestamp + 2 days);
        _executeQueued(large);
        assertEq(TO.balance, 16 ether, "paid");
        _refusesQueued(large, abi.encodeWithSelector(GatewayState.NotQueued.selector, large.nonce));
    }

    function test_tokensAndStakeHaveTheirOwnLimits() public {
        token.transfer(address(treasury), 100 ether);
        token.approve(address(vault), type(uint256).max);
        vault.deposit("alice", 100 ether);
        _limit(address(token), uint112(MOST));
        _limit(address(vault), uint112(MOST));
        bytes memory send = abi.encodeCall(Treasury.sendToken, (address(token), TO, MOST));
        bytes memory release = abi.encodeCall(StakeVault.release, (TO, uint64(MOST / 1e12)));
        _executes(_batch(address(treasury), send));
        _executes(_batch(address(vault), release));
        _executes(_pay(TO, 50 ether));
        _holds(_batch(address(treasury), send));
        _holds(_batch(address(vault), release));
    }

    function test_assetWithoutALimitIsDelayed() public {
        token.transfer(address(treasury), 1);
        _holds(
            _batch(address(treasury), abi.encodeCall(Treasury.sendToken, (address(token), TO, 1)))
        );
    }

    /// @dev The first action would raise the limit for the second action.
    function test_batchCannotLiftItsOwnLimit() public {
        Batch memory b = _pay(TO, 100 ether);
        Action memory pay = b.actions[0];
        Terms memory none;
        b.actions = new Action[](2);
        b.actions[0] =
            Action(address(gateway), 0, abi.encodeCall(safeguards.setTerms, (none)), 300_000, 0);
        b.actions[1] = pay;
        _holds(b);
        assertEq(TO.balance, 0, "not paid");
        assertEq(safeguards.terms().delay, 2 days, "terms");
    }

    function test_guardsStopAllAtOnce() public {
        Batch memory first = _pay(TO, 60 ether);
        _holds(first);
        Batch memory second = _pay(TO, 70 ether);
        _holds(second);
        vm.expectRevert(GatewayState.NotAGuard.selector);
        gateway.stopAll();
        vm.prank(address(0xa1));
        gateway.stopAll();
        vm.warp(START + 1);
        Batch memory later = _pay(TO, 80 ether);
        _holds(later);
        vm.prank(address(0xa2));
        gateway.stopAll();
        vm.warp(START + 3 days);
        _executeQueued(first);
        _executeQueued(second);
        assertEq(TO.balance, 0, "two guards have stopped these");
        _executeQueued(later);
        assertEq(TO.balance, 80 ether, "and one that");
        assertEq(gateway.standing()[4], 0, "held");
    }

    function test_stopOutlivesItsGuards() public {
        Batch memory stolen = _pay(TO, 60 ether);
        _holds(stolen);
        for (uint160 guard = 0xa1; guard <= 0xa2; ++guard) {
            vm.prank(address(guard));
            gateway.stopAll();
            vm.warp(block.timestamp + 1);
        }
        Terms memory none;
        Batch memory b = _batch(address(gateway), abi.encodeCall(safeguards.setTerms, (none)));
        b.actions[0].gas = 300_000;
        _executesLater(b);
        assertEq(safeguards.terms().guards.length, 0, "guards");
        _executeQueued(stolen);
        assertEq(TO.balance, 0, "not paid");
    }

    function test_payeeCannotCancelDuringPayment() public {
        Meddler payee = new Meddler();
        Batch memory b = _pay(address(payee), 60 ether);
        b.actions[0].gas = 600_000;
        _holds(b);
        Certificate memory c = _certify(_digest(_hashCancel(1, b.nonce)), ALL);
        payee.plan(address(gateway), abi.encodeCall(gateway.cancel, (b.nonce, c)));
        vm.warp(START + 2 days);
        _executeQueued(b);
        assertTrue(payee.refusal() == GatewayState.AlreadyRunning.selector, "refused");
    }

    /// @dev An upgrade could take all stake without naming the vault.
    function test_upgradeIsDelayedAndStopped() public {
        token.approve(address(vault), type(uint256).max);
        vault.deposit("alice", 500 ether);
        bytes memory take = abi.encodeCall(Thief.take, (vault));
        Batch memory b = _batch(
            address(gateway), abi.encodeCall(gateway.upgradeToAndCall, (address(new Thief()), take))
        );
        _holds(b);
        vm.expectRevert(GatewayState.NotAGuard.selector);
        gateway.stop(b.nonce);
        vm.prank(address(0xa1));
        gateway.stop(b.nonce);
        vm.prank(address(0xa1));
        gateway.stop(b.nonce);
        (, uint64 until,) = gateway.waits(b.nonce);
        assertTrue(until != 0, "one guard is not enough");
        vm.expectEmit(address(gateway));
        emit GatewayState.Settled(b.nonce, 3, "");
        vm.prank(address(0xa3));
        gateway.stop(b.nonce);
        vm.warp(block.timestamp + 2 days);
        _refusesQueued(b, abi.encodeWithSelector(GatewayState.NotQueued.selector, b.nonce));
        vm.prank(address(0xa2));
        vm.expectRevert(abi.encodeWithSelector(GatewayState.NotHeld.selector, b.nonce));
        gateway.stop(b.nonce);
        assertEq(vault.total(), 500e6, "stake");
    }

    /// @dev A delayed batch stays valid after a rotation, but the new signers can cancel it.
    function test_delayedBatchSurvivesRotation() public {
        Batch memory limit =
            _batch(address(gateway), abi.encodeCall(safeguards.setLimit, (address(0), 1 ether)));
        _holds(limit);
        _rotate(_equal(4, 50), 2);
        vm.warp(block.timestamp + 2 days);
        _executeQueued(limit);
        Batch memory large = _pay(TO, 5 ether);
        _holds(large);
        _rotate(_equal(4, 90), 3);
        gateway.cancel(large.nonce, _certify(_digest(_hashCancel(3, large.nonce)), ALL));
        vm.warp(block.timestamp + 2 days);
        large.epoch = 3;
        _refusesQueued(large, abi.encodeWithSelector(GatewayState.NotQueued.selector, large.nonce));
        assertEq(TO.balance, 0, "not paid");
    }

    /// @dev Immediate payments never exceed the limit plus one limit per elapsed day, and a
    /// payment within the limit is not delayed.
    /// forge-config: default.fuzz.runs = 64
    function testFuzz_limitIsEnforced(uint64[12] calldata amounts, uint32[12] calldata gaps)
        public
    {
        _limit(address(0), uint112(MOST));
        uint256[12] memory at;
        uint256[12] memory left;
        for (uint256 i = 0; i < amounts.length; ++i) {
            uint256 gap = uint256(gaps[i]) % 30 hours;
            uint256 amount = uint256(amounts[i]) % (MOST + 1 ether);
            vm.warp(block.timestamp + gap);
            at[i] = block.timestamp;
            uint256 before = TO.balance;
            _execute(_pay(TO, amount));
            left[i] = TO.balance - before;
            assertTrue(left[i] == 0 || left[i] == amount, "all or nothing");
            if (gap >= 1 days && amount <= MOST) assertEq(left[i], amount, "it fits");
            uint256 sum = 0;
            for (uint256 k = i + 1; k > 0; --k) {
                sum += left[k - 1];
                assertTrue(sum <= MOST + (MOST * (at[i] - at[k - 1])) / 1 days, "too much");
            }
        }
    }

    // ---- emergencies

    function _allow(address target, bytes4 what) private {
        _executesLater(
            _batch(address(gateway), abi.encodeCall(gateway.allowEmergency, (target, what, true)))
        );
    }

    function _emergency(Diary diary, uint64 nonce) private view returns (Batch memory b) {
        b = _batch(address(diary), abi.encodeCall(Diary.write, (nonce)));
        b.emergency = true;
        b.nonce = nonce;
        b.deadline = uint64(block.timestamp) + 1 days;
    }

    function test_emergencyBatchSkipsTheQueue() public {
        Diary diary = new Diary();
        _allow(address(diary), Diary.write.selector);
        Batch memory b = _emergency(diary, 4);
        _executes(b);
        _refuses(b, abi.encodeWithSelector(GatewayState.NonceNotNext.selector, 2));
        assertEq(gateway.nextNonce(), 2, "those before still wait");
        _executes(_pay(TO, 1));
        assertEq(gateway.nextNonce(), 3, "one of them");
        _executes(_pay(TO, 1));
        assertEq(gateway.nextNonce(), 5, "all are done");
        _refuses(b, abi.encodeWithSelector(GatewayState.NonceNotNext.selector, 5));
        assertEq(diary.written(4), 1, "once");
        _refuses(
            _emergency(diary, 5 + 1025),
            abi.encodeWithSelector(GatewayState.NonceNotNext.selector, 5)
        );
        b = _pay(TO, 1);
        b.nonce = 6;
        _refuses(b, abi.encodeWithSelector(GatewayState.NonceNotNext.selector, 5));
    }
}
