// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {Takeover} from "../src/GatewaySafeguards.sol";
import {Batch} from "../src/GovernanceGateway.sol";
import {Certificate} from "../src/QuorumVerifier.sol";
import {Terms} from "../src/Terms.sol";
import {assertEq, assertTrue, vm} from "./Vm.sol";
import {ISafe, WithSafe} from "./WithSafe.sol";

/// @title A stateful test: forge calls the steps below in a seeded random order, and checks the
/// invariant after each step.
/// @dev All parties act arbitrarily, and a step that the contracts refuse changes nothing. Each
/// payment has its own payee, whose balance shows whether and how often it was paid. A step that
/// can make a payment changes neither the time nor the policy.
contract InvariantsTest is WithSafe {
    struct FuzzSelector {
        address addr;
        bytes4[] selectors;
    }

    /// @param relay the call data that submits the batch, kept for replays
    /// @param due the end of the delay, if the gateway has delayed the batch; otherwise 0
    /// @param dead true once the batch has been cancelled in any way
    /// @param byCall true if a treasury call makes the payment
    /// @param failed true if the gateway delayed the batch because it failed on arrival
    struct Payment {
        Asset asset;
        uint64 nonce;
        uint64 due;
        bool paid;
        bool dead;
        bool byCall;
        bool failed;
        uint256 amount;
        bytes32 digest;
        bytes relay;
        bytes relayQueued;
    }

    struct Spending {
        uint128 time;
        uint128 amount;
    }

    enum Asset {
        Coin,
        Token,
        Stake
    }

    uint256 private constant FUNDS = 10_000 ether;
    uint256 private constant DELAY_MAX = 3 days;

    Payment[] private payments;

    /// @dev The payments that were made without a delay, in order.
    mapping(Asset => Spending[]) private immediate;

    /// @dev The call data that executes each delayed change of the gateway.
    bytes[] private changes;

    uint256 private deposited = 100 ether;
    uint256 private clock;
    uint256 private stepCount;

    /// @dev The epoch at the deployment or at the last handover.
    uint64 private firstEpoch = 1;

    address private holder;

    /// @dev Returns the account that has the treasury's funds.
    function _startFunded() internal virtual returns (address) {
        super.setUp();
        return address(treasury);
    }

    function setUp() public override {
        holder = _startFunded();
        vm.deal(holder, FUNDS);
        token.transfer(holder, FUNDS - token.balanceOf(holder));
        bytes4 send = treasury.sendNative.selector;
        _enact(abi.encodeCall(gateway.allowEmergency, (address(treasury), send, true)));
        clock = block.timestamp;
    }

    function targetContracts() public view returns (address[] memory targets) {
        targets = new address[](1);
        targets[0] = address(this);
    }

    /// @dev A step that is listed several times is chosen more often.
    function targetSelectors() public view returns (FuzzSelector[] memory targets) {
        bytes4[20] memory steps = [
            this.deposit.selector,
            this.callReserved.selector,
            this.pay.selector,
            this.pay.selector,
            this.pay.selector,
            this.pay.selector,
            this.pay.selector,
            this.relay.selector,
            this.relay.selector,
            this.fail.selector,
            this.fail.selector,
            this.cancel.selector,
            this.rotate.selector,
            this.freeze.selector,
            this.recover.selector,
            this.change.selector,
            this.change.selector,
            this.complete.selector,
            this.complete.selector,
            this.wait.selector
        ];
        targets = new FuzzSelector[](1);
        targets[0] = FuzzSelector(address(this), new bytes4[](steps.length));
        for (uint256 i = 0; i < steps.length; ++i) {
            targets[0].selectors[i] = steps[i];
        }
    }

    // ---- steps

    /// @dev Restores the time before a step, and records the step's effects afterwards.
    modifier step() {
        vm.warp(clock);
        bool wasFrozen = _isFrozen();
        _;
        _observe(wasFrozen);
    }

    function deposit(uint256 seed) external step {
        uint256 amount = (1 + _pick(seed, "amount", 50)) * 1 ether;
        bool closed =
            _isFrozen() || gateway.safety()[1] != 0 || safeguards.pendingTakeover().network != 0;
        try vault.deposit("bob", amount) {
            assertTrue(!closed, "a deposit during a freeze or a handover");
            deposited += amount;
        } catch {
            assertTrue(closed, "a refused deposit");
        }
    }

    /// @dev The signers pay coins or tokens, or release stake. Some batches are only queued, and
    /// some are emergency batches that skip ahead.
    function pay(uint256 seed) external step {
        Payment storage p = payments.push();
        p.asset = Asset(_pick(seed, "asset", 3));
        p.amount = (1 + _pick(seed, "amount", 14)) * 1 ether;
        p.byCall = p.asset != Asset.Stake && _pick(seed, "call", 3) == 0;
        Batch memory b = _batchOf(p, _payee(payments.length - 1));
        b.deadline = type(uint64).max;
        b.emergency = !p.byCall && p.asset == Asset.Coin && _pick(seed, "emergency", 2) == 0;
        if (b.emergency) b.nonce += uint64(_pick(seed, "ahead", 3));
        Certificate memory c = _record(p, b);
        if (b.emergency) _try(ANYBODY, p.relay);
        else if (_pick(seed, "queue", 4) == 0) gateway.queue(b, c);
        else _as(ANYBODY, p.relay);
    }

    /// @dev The funds are away for a retry period, in which a new payment and all open payments
    /// of coins fail.
    function fail(uint256 seed) external step {
        uint256 funds = holder.balance;
        vm.deal(holder, 0);
        Payment storage p = payments.push();
        (p.amount, p.failed) = ((1 + _pick(seed, "amount", 14)) * 1 ether, true);
        p.byCall = _pick(seed, "call", 3) == 0;
        Batch memory b = _batchOf(p, _payee(payments.length - 1));
        gateway.queue(b, _record(p, b));
        _pass(6 hours);
        for (uint256 i = 0; i < payments.length; ++i) {
            if (payments[i].asset == Asset.Coin) _try(ANYBODY, payments[i].relayQueued);
        }
        assertTrue(_isDelayed(p), "a failure was final");
        vm.deal(holder, funds);
    }

    /// @dev An ordinary treasury call never reaches a contract that controls the funds. Each of
    /// these calls would otherwise succeed.
    function callReserved(uint256 seed) external step {
        address target = [
            holder, address(treasury), address(gateway), address(vault), address(parameters)
        ][_pick(seed, "target", 5)];
        bytes memory data = abi.encodeCall(treasury.gateway, ());
        if (target == address(gateway)) data = abi.encodeCall(gateway.epoch, ());
        if (target == safe) data = abi.encodeCall(ISafe.enableModule, (PAYEE));
        _failsForNow(
            _decision(address(treasury), abi.encodeCall(treasury.perform, (target, 0, data, 0))),
            abi.encodeWithSignature("ReservedTarget(address)", target)
        );
    }

    /// @dev Anybody sends earlier payments again, in both ways.
    function relay(uint256 seed) external step {
        uint256 first = _pick(seed, "all", 2) == 0 ? 0 : _pick(seed, "first", payments.length + 1);
        for (uint256 i = first; i < payments.length; ++i) {
            _try(ANYBODY, payments[i].relayQueued);
            _try(ANYBODY, payments[i].relay);
        }
    }

    function cancel(uint256 seed) external step {
        if (payments.length == 0) return;
        Payment storage p = payments[payments.length - 1 - _pick(seed, "age", 3) % payments.length];
        if (!_isDelayed(p)) return;
        uint256 how = _pick(seed, "how", 3);
        if (how == 0) {
            _cancel(p.nonce);
        } else if (how == 1) {
            _tryAll(_firstGuard(), abi.encodeCall(gateway.stop, (p.nonce)));
        } else {
            _tryAll(_firstGuard(), abi.encodeCall(gateway.stopAll, ()));
            _markDelayedDead();
        }
        p.dead = true;
    }

    function rotate(uint256 seed) external step {
        uint256 firstKey = _firstKey(_pick(seed, "signers", 3));
        _try(ANYBODY, _rotation(firstKey));
        bytes memory approval = abi.encodeCall(safeguards.approveRotation, (_signers(firstKey)));
        _some(seed, _pick(seed, "group", 2) == 0 ? _firstGuard() : 0xb1, approval);
    }

    function freeze(uint256 seed) external step {
        _some(seed, _firstGuard(), abi.encodeWithSignature(_isFrozen() ? "unfreeze()" : "freeze()"));
    }

    /// @dev The recovery set votes, and the guards may object.
    function recover(uint256 seed) external step {
        Takeover memory t = _takeover(_firstKey(_pick(seed, "signers", 3)), _anyEpoch(seed));
        if (_pick(seed, "keep", 2) == 0) t.network = _anyNetwork(seed);
        _some(seed, 0xb1, _voteFor(t));
        if (_pick(seed, "oppose", 4) == 0) {
            _some(~seed, _firstGuard(), abi.encodeCall(safeguards.stopRecovery, ()));
        }
    }

    /// @dev The signers change the delay, remove or restore the recovery set, request other
    /// guards or start a handover.
    function change(uint256 seed) external step {
        uint256 what = _pick(seed, "what", 6);
        Terms memory t = _strictTerms();
        bytes memory call;
        if (what == 0) {
            t.delay = uint32(1 days + _pick(seed, "delay", DELAY_MAX - 1 days));
            call = abi.encodeCall(safeguards.amendTerms, (2, t));
        } else if (what == 1) {
            if (_hasRecoverySet()) (t.recovery, t.recoveryNeeded) = (new address[](0), 0);
            call = abi.encodeCall(safeguards.amendTerms, (32, t));
        } else if (what == 2) {
            call = abi.encodeCall(safeguards.replaceGuards, (_otherGuards(), 2));
        } else {
            call = abi.encodeCall(
                safeguards.handOver, (_anyNetwork(seed), _packed(), _anyEpoch(seed), 0)
            );
        }
        Batch memory b = _decision(address(gateway), call);
        if (!_try(ANYBODY, abi.encodeCall(gateway.execute, (b, _certified(b))))) return;
        changes.push(abi.encodeCall(gateway.executeQueued, (b)));
        if (_pick(seed, "wait", 2) == 0) _pass(DELAY_MAX);
        _executeChanges();
    }

    /// @dev Anybody completes whatever is due, usually after a notice period or after 90 days.
    function complete(uint256 seed) external step {
        _some(seed, 0xb1, abi.encodeCall(safeguards.approveGuards, (_otherGuards(), 2)));
        _pass([uint256(0), 30 days, 30 days, 90 days][_pick(seed, "time", 4)]);
        _executeChanges();
        _try(ANYBODY, abi.encodeCall(safeguards.completeGuards, (_otherGuards(), 2)));
        bool namesNetwork = safeguards.pendingTakeover().network != 0;
        for (uint256 i = 0; i < 3; ++i) {
            bytes memory members = _signers(_firstKey(i));
            bool recovered = _try(ANYBODY, abi.encodeCall(safeguards.completeRecovery, (members)));
            if (
                (recovered && namesNetwork)
                    || _try(ANYBODY, abi.encodeCall(safeguards.completeHandOver, (members)))
            ) {
                _markDelayedDead();
                firstEpoch = gateway.epoch();
            }
            _try(ANYBODY, abi.encodeCall(safeguards.completeRotation, (members)));
        }
    }

    function wait(uint256 seed) external step {
        _pass(_pick(seed, "long", 6) == 0 ? 180 days : _pick(seed, "time", DELAY_MAX));
    }

    // ---- the invariant

    /// @dev One function checks everything, because forge repeats all steps for each invariant.
    /// `_notePayment` checks the limits and the delay. The last check is the most expensive.
    function invariant_fundsAreSafeAndAnyTwoPartiesCanPay() public {
        _checkBalances();
        if (stepCount % 8 == 0) _checkThatAnyTwoPartiesCanPay();
    }

    /// @dev Funds are conserved, and nothing is paid twice or after its cancellation.
    function _checkBalances() private view {
        uint256[3] memory paid;
        for (uint256 i = 0; i < payments.length; ++i) {
            uint256 received = _received(i);
            assertTrue(received == 0 || received == payments[i].amount, "paid twice");
            assertTrue(received == 0 || !payments[i].dead, "paid after its cancellation");
            paid[uint256(payments[i].asset)] += received;
        }
        uint256 stake = token.balanceOf(address(vault));
        assertEq(holder.balance + paid[0], FUNDS, "coins");
        assertEq(token.balanceOf(holder) + paid[1], FUNDS, "tokens");
        assertEq(stake + paid[2], deposited, "stake");
        assertEq(uint256(vault.total()) * 1e12, stake, "the vault's total");
    }

    /// @dev Each pair of parties makes a large payment against the third. Without a recovery
    /// set, the signers make it with the guards, or alone after 90 days.
    function _checkThatAnyTwoPartiesCanPay() private {
        function() internal[3] memory pairs =
            [_signersWithGuards, _signersAgainstGuards, _guardsWithRecoverySet];
        uint256 count = _hasRecoverySet() ? 3 : 2;
        for (uint256 i = 0; i < count; ++i) {
            uint256 snapshot = vm.snapshotState();
            vm.warp(clock + 1);
            pairs[i]();
            _skip(1);
            Batch memory b = _held(_payment(50 ether));
            _skip(DELAY_MAX);
            _executeQueued(b);
            assertEq(PAYEE.balance, 50 ether, "no progress");
            vm.revertToState(snapshot);
        }
    }

    function _signersWithGuards() private {
        _tryAll(0xb1, _voteFor(_takeover(THIEVES, gateway.epoch() + 1)));
        _tryAll(_firstGuard(), abi.encodeCall(safeguards.unfreeze, ()));
        _tryAll(_firstGuard(), abi.encodeCall(gateway.stopAll, ()));
        _as(ANYBODY, _anchorCall(gateway.lastAnchor() + 1));
        assertEq(gateway.recoveryFrom(), 0, "the recovery set is still taking over");
    }

    function _signersAgainstGuards() private {
        uint160 guard = _firstGuard();
        _tryAll(guard, abi.encodeCall(safeguards.freeze, ()));
        address[] memory guards = _group(0xd1, 1);
        _held(_decision(address(gateway), abi.encodeCall(safeguards.replaceGuards, (guards, 1))));
        _tryAll(guard, abi.encodeCall(gateway.stopAll, ()));
        _tryAll(0xb1, abi.encodeCall(safeguards.approveGuards, (guards, 1)));
        _tryAll(guard, abi.encodeCall(safeguards.stopRecovery, ()));
        _skip(_hasRecoverySet() ? 30 days : 90 days);
        safeguards.completeGuards(guards, 1);
    }

    function _guardsWithRecoverySet() private {
        _tryAll(_firstGuard(), abi.encodeCall(safeguards.freeze, ()));
        _recoverySet(_voteFor(_takeover(40, firstEpoch)));
        _cancel(gateway.nextNonce());
        _skip(30 days);
        safeguards.completeRecovery(_signers(40));
        _signAs(40);
    }

    // ---- bookkeeping

    function _record(Payment storage p, Batch memory b) private returns (Certificate memory c) {
        p.nonce = b.nonce;
        p.digest = _digest(_hashBatch(b));
        c = _certify(p.digest, ALL);
        p.relay = abi.encodeCall(gateway.execute, (b, c));
        p.relayQueued = abi.encodeCall(gateway.executeQueued, (b));
    }

    function _observe(bool wasFrozen) private {
        ++stepCount;
        for (uint256 i = 0; i < payments.length; ++i) {
            Payment storage p = payments[i];
            if (p.paid || p.dead) continue;
            if (_received(i) != 0) {
                assertTrue(!wasFrozen, "paid during a freeze");
                _notePayment(p);
            } else if (p.due == 0 && _isDelayed(p)) {
                p.due = uint64(clock + safeguards.terms().delay);
            }
        }
        if (wasFrozen && !_isFrozen()) _markDelayedDead();
        (salt,,,,) = gateway.binding();
        if (gateway.membersHash() == keccak256(_packed())) return;
        for (uint256 i = 0; i < 3; ++i) {
            if (gateway.membersHash() == keccak256(_signers(_firstKey(i)))) _signAs(_firstKey(i));
        }
    }

    /// @dev A payment has either waited for the delay, or fits the limit together with the other
    /// immediate payments of any period that ends with it.
    function _notePayment(Payment storage p) private {
        p.paid = true;
        if (p.due != 0 && clock >= p.due) return;
        assertTrue(p.due == 0 || p.failed, "paid during the delay");
        assertTrue(!p.byCall, "a treasury call without the delay");
        Spending[] storage list = immediate[p.asset];
        list.push(Spending(uint128(clock), uint128(p.amount)));
        uint256 sum = 0;
        for (uint256 i = list.length; i > 0; --i) {
            sum += list[i - 1].amount;
            assertTrue(sum <= LIMIT + (LIMIT * (clock - list[i - 1].time)) / 1 days, "limit");
        }
    }

    function _markDelayedDead() private {
        for (uint256 i = 0; i < payments.length; ++i) {
            if (payments[i].due != 0 && !payments[i].paid) payments[i].dead = true;
        }
    }

    function _isDelayed(Payment storage p) private view returns (bool) {
        return gateway.queued(p.nonce) == p.digest && _isHeld(p.nonce);
    }

    function _batchOf(Payment storage p, address to) private view returns (Batch memory) {
        if (p.asset == Asset.Stake) {
            uint64 microTokens = uint64(p.amount / 1e12);
            return _decision(address(vault), abi.encodeCall(vault.release, (to, microTokens)));
        }
        bytes memory call = p.asset == Asset.Coin
            ? abi.encodeCall(treasury.sendNative, (to, p.amount))
            : abi.encodeCall(treasury.sendToken, (address(token), to, p.amount));
        if (p.byCall && p.asset == Asset.Coin) {
            call = abi.encodeCall(treasury.perform, (to, p.amount, "", 0));
        } else if (p.byCall) {
            call = abi.encodeCall(token.transfer, (to, p.amount));
            call = abi.encodeCall(treasury.perform, (address(token), 0, call, 0));
        }
        return _decision(address(treasury), call);
    }

    /// @dev A change waits for the earlier delayed payments, so those usually yield first.
    function _executeChanges() private {
        uint64 count = stepCount % 4 == 0 ? 0 : uint64(payments.length);
        for (uint256 i = 0; i < count; ++i) {
            if (!_isDelayed(payments[i])) continue;
            _pass(7 days);
            _try(ANYBODY, abi.encodeCall(gateway.setAside, (payments[i].nonce)));
        }
        for (uint256 i = 0; i < changes.length; ++i) {
            _try(ANYBODY, changes[i]);
        }
    }

    function _payee(uint256 index) private pure returns (address) {
        return address(uint160(0x10000 + index));
    }

    function _received(uint256 index) private view returns (uint256) {
        address payee = _payee(index);
        return payments[index].asset == Asset.Coin ? payee.balance : token.balanceOf(payee);
    }

    function _isFrozen() private view returns (bool) {
        return gateway.frozenSince() != 0;
    }

    function _hasRecoverySet() private view returns (bool) {
        return safeguards.terms().recovery.length != 0;
    }

    function _firstGuard() private view returns (uint160) {
        return uint160(safeguards.terms().guards[0]);
    }

    /// @dev Two groups of guards take turns.
    function _otherGuards() private view returns (address[] memory) {
        return _group(_firstGuard() == 0xa1 ? 0xc1 : 0xa1, 3);
    }

    function _firstKey(uint256 choice) private pure returns (uint256) {
        return [1, HONEST, THIEVES][choice];
    }

    /// @dev Networks return to the gateway, which gives their old certificates a chance.
    function _anyNetwork(uint256 seed) private view returns (bytes32) {
        return _pick(seed, "network", 2) == 0 ? HOME : SUCCESSOR;
    }

    function _anyEpoch(uint256 seed) private view returns (uint64) {
        if (_pick(seed, "ahead", 2) == 0) return gateway.epoch() + 1;
        return 1 + uint64(_pick(seed, "epoch", gateway.epoch()));
    }

    /// @dev A number below `count`. Hashing removes the fuzzer's bias towards special values.
    function _pick(uint256 seed, bytes32 what, uint256 count) private view returns (uint256) {
        return uint256(keccak256(abi.encode(seed, what, stepCount))) % count;
    }

    function _pass(uint256 time) private {
        clock += time;
        vm.warp(clock);
    }

    function _try(uint160 who, bytes memory call) private returns (bool done) {
        vm.prank(address(who), address(who));
        (done,) = address(gateway).call(call);
    }

    /// @dev One or two members of the group that starts at `first` make the call.
    function _some(uint256 seed, uint160 first, bytes memory call) private {
        uint160 member = uint160(_pick(seed, "member", 3));
        _try(first + member, call);
        if (_pick(seed, "alone", 3) != 0) _try(first + (member + 1) % 3, call);
    }

    function _tryAll(uint160 first, bytes memory call) private {
        for (uint160 i = 0; i < 3; ++i) {
            _try(first + i, call);
        }
    }
}

/// @title The same test with the funds in a Safe.
contract SafeInvariantsTest is InvariantsTest {
    function _startFunded() internal override returns (address) {
        vm.warp(1000);
        _startWithSafe();
        _fund();
        return safe;
    }
}
