// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {Takeover} from "../src/GatewaySafeguards.sol";
import {Batch} from "../src/GovernanceGateway.sol";
import {Protected} from "./Protected.sol";
import {assertEq, assertTrue, vm} from "./Vm.sol";

/// @title Stateful tests: forge calls the steps below in a seeded random order, and checks the
/// invariants after each step.
/// @dev All parties act arbitrarily, and a step that the contracts refuse changes nothing. Each
/// payment has its own payee, whose balance shows whether and how often it was paid.
contract InvariantsTest is Protected {
    struct FuzzSelector {
        address addr;
        bytes4[] selectors;
    }

    /// @param relay the call data that submits the batch, kept for replays
    /// @param submittedAt the time at which the gateway accepted the batch; otherwise 0
    /// @param paidAt the time at which the payee's balance first changed; otherwise 0
    /// @param dead true once the batch has been cancelled in any way
    struct Payment {
        Asset asset;
        uint256 amount;
        uint64 nonce;
        bytes relay;
        bytes relayQueued;
        uint256 submittedAt;
        uint256 paidAt;
        bool dead;
    }

    enum Asset {
        Coin,
        Token,
        Stake
    }

    uint256 private constant FUNDS = 10_000 ether;

    Payment[] private payments;
    uint256 private deposited = 100 ether;
    uint256 private clock;
    uint256 private networks;

    function setUp() public override {
        super.setUp();
        vm.deal(address(treasury), FUNDS);
        token.transfer(address(treasury), FUNDS - 100 ether);
        clock = block.timestamp;
    }

    function targetContracts() public view returns (address[] memory targets) {
        targets = new address[](1);
        targets[0] = address(this);
    }

    /// @dev A step that is listed several times is chosen more often.
    function targetSelectors() public view returns (FuzzSelector[] memory targets) {
        bytes4[12] memory steps = [
            this.deposit.selector,
            this.pay.selector,
            this.pay.selector,
            this.pay.selector,
            this.relay.selector,
            this.relay.selector,
            this.cancel.selector,
            this.rotate.selector,
            this.freeze.selector,
            this.recover.selector,
            this.wait.selector,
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
        bool wasFrozen = gateway.frozenSince() != 0;
        _;
        _observe(wasFrozen);
    }

    function deposit(uint256 seed) external step {
        uint256 amount = (1 + _pick(seed, "amount", 50)) * 1 ether;
        try vault.deposit("bob", amount) {
            assertEq(gateway.frozenSince(), 0, "a deposit during a freeze");
            deposited += amount;
        } catch {
            assertTrue(gateway.frozenSince() != 0, "a refused deposit");
        }
    }

    /// @dev The signers pay coins or tokens, or release stake.
    function pay(uint256 seed) external step {
        address to = _payee(payments.length);
        Payment storage p = payments.push();
        p.asset = Asset(_pick(seed, "asset", 3));
        p.amount = (1 + _pick(seed, "amount", 14)) * 1 ether;
        Batch memory b = p.asset == Asset.Stake
            ? _decision(
                address(vault), abi.encodeCall(vault.release, (to, uint64(p.amount / 1e12)))
            )
            : _decision(
                    address(treasury),
                    p.asset == Asset.Coin
                        ? abi.encodeCall(treasury.sendNative, (to, p.amount))
                        : abi.encodeCall(treasury.sendToken, (address(token), to, p.amount))
                );
        b.deadline = type(uint64).max;
        p.nonce = b.nonce;
        p.relay = abi.encodeCall(gateway.execute, (b, _certified(b)));
        p.relayQueued = abi.encodeCall(gateway.executeQueued, (b));
        _as(ANYBODY, p.relay);
        p.submittedAt = clock;
    }

    /// @dev Anybody sends all earlier batches again, in both ways.
    function relay(uint256 seed) external step {
        for (uint256 i = _pick(seed, "first", payments.length + 1); i < payments.length; ++i) {
            _try(ANYBODY, payments[i].relay);
            _try(ANYBODY, payments[i].relayQueued);
        }
    }

    function cancel(uint256 seed) external step {
        if (payments.length == 0) return;
        Payment storage p = payments[payments.length - 1 - _pick(seed, "age", 3) % payments.length];
        if (p.dead || p.paidAt != 0 || !_isHeld(p.nonce)) return;
        uint256 how = _pick(seed, "how", 3);
        if (how == 0) {
            _cancel(p.nonce);
        } else if (how == 1) {
            _try(0xa1, abi.encodeCall(gateway.stop, (p.nonce)));
            _try(0xa3, abi.encodeCall(gateway.stop, (p.nonce)));
        } else {
            _stopAll();
            _markUnpaidDead();
        }
        p.dead = true;
    }

    function rotate(uint256 seed) external step {
        uint256 firstKey = _firstKey(_pick(seed, "signers", 3));
        _try(ANYBODY, _rotation(firstKey));
        bytes memory approval = abi.encodeCall(safeguards.approveRotation, (_signers(firstKey)));
        _some(seed, _pick(seed, "group", 2) == 0 ? 0xa1 : 0xb1, approval);
    }

    function freeze(uint256 seed) external step {
        string memory vote = gateway.frozenSince() == 0 ? "freeze()" : "unfreeze()";
        _some(seed, 0xa1, abi.encodeWithSignature(vote));
    }

    /// @dev The recovery set votes and the guards may object. Sometimes the notice period passes.
    function recover(uint256 seed) external step {
        Takeover memory t = _takeover(_firstKey(_pick(seed, "signers", 3)), gateway.epoch() + 1);
        if (_pick(seed, "epoch", 2) == 0) t.epoch = 1;
        if (_pick(seed, "network", 2) == 0) t.network = bytes32(++networks);
        _some(seed, 0xb1, _voteFor(t));
        if (_pick(seed, "oppose", 4) == 0) {
            _some(~seed, 0xa1, abi.encodeWithSignature("stopRecovery()"));
        }
        if (_pick(seed, "wait", 2) == 0) _pass(30 days);
        for (uint256 i = 0; i < 3; ++i) {
            _try(ANYBODY, abi.encodeCall(safeguards.completeRecovery, (_signers(_firstKey(i)))));
        }
    }

    function wait(uint256 seed) external step {
        _pass(_pick(seed, "long", 12) == 0 ? 180 days : _pick(seed, "time", 3 days));
    }

    // ---- invariants

    function invariant_fundsAreConserved() public view {
        uint256[3] memory paid;
        for (uint256 i = 0; i < payments.length; ++i) {
            paid[uint256(payments[i].asset)] += _received(i);
        }
        assertEq(address(treasury).balance + paid[0], FUNDS, "coins");
        assertEq(token.balanceOf(address(treasury)) + paid[1], FUNDS, "tokens");
        assertEq(token.balanceOf(address(vault)) + paid[2], deposited, "stake");
        assertEq(
            uint256(vault.total()) * 1e12, token.balanceOf(address(vault)), "the vault's total"
        );
    }

    function invariant_nothingIsPaidTwiceOrAfterCancellation() public view {
        for (uint256 i = 0; i < payments.length; ++i) {
            uint256 received = _received(i);
            assertTrue(received == 0 || received == payments[i].amount, "paid twice");
            assertTrue(received == 0 || !payments[i].dead, "paid after its cancellation");
        }
    }

    /// @dev A payment has either waited for the delay, or fits the limit together with the other
    /// immediate payments of any period that ends with it.
    function invariant_limitsHold() public view {
        for (uint256 last = 0; last < payments.length; ++last) {
            Payment storage p = payments[last];
            if (p.paidAt == 0 || p.paidAt >= p.submittedAt + 2 days) continue;
            assertEq(p.paidAt, p.submittedAt, "paid during the delay");
            uint256 sum = 0;
            for (uint256 i = last + 1; i > 0; --i) {
                Payment storage q = payments[i - 1];
                if (q.asset != p.asset || q.paidAt != q.submittedAt) continue;
                sum += q.amount;
                assertTrue(sum <= LIMIT + (LIMIT * (p.paidAt - q.paidAt)) / 1 days, "limit");
            }
        }
    }

    /// @dev From any state, each pair of parties can make a large payment against the third.
    /// forge-config: default.invariant.runs = 3
    /// forge-config: default.invariant.depth = 40
    function invariant_anyTwoPartiesCanPay() public {
        function() internal[3] memory pairs =
            [_signersWithGuards, _signersWithRecoverySet, _guardsWithRecoverySet];
        for (uint256 i = 0; i < pairs.length; ++i) {
            uint256 snapshot = vm.snapshotState();
            vm.warp(clock + 1);
            pairs[i]();
            _skip(1);
            Batch memory b = _held(_payment(50 ether));
            _skip(2 days);
            _executeQueued(b);
            assertEq(PAYEE.balance, 50 ether, "no progress");
            vm.revertToState(snapshot);
        }
    }

    function _signersWithGuards() private {
        _try(0xb1, _voteFor(_takeover(THIEVES, gateway.epoch() + 1)));
        _try(0xb2, _voteFor(_takeover(THIEVES, gateway.epoch() + 1)));
        _tryAll(0xa1, abi.encodeWithSignature("unfreeze()"));
        _as(ANYBODY, _anchorCall(gateway.lastAnchor() + 1));
        assertEq(gateway.recoveryFrom(), 0, "the recovery set is still taking over");
    }

    function _signersWithRecoverySet() private {
        _tryAll(0xa1, abi.encodeWithSignature("freeze()"));
        address[] memory guards = _group(0xc1, 1);
        _held(_decision(address(gateway), abi.encodeCall(safeguards.replaceGuards, (guards, 1))));
        _stopAll();
        _recoverySet(abi.encodeCall(safeguards.approveGuards, (guards, 1)));
        _tryAll(0xa1, abi.encodeWithSignature("stopRecovery()"));
        _skip(30 days);
        safeguards.completeGuards(guards, 1);
    }

    function _guardsWithRecoverySet() private {
        _tryAll(0xa1, abi.encodeWithSignature("freeze()"));
        _recoverySet(_voteFor(_takeover(40, 1)));
        _cancel(gateway.nextNonce());
        _skip(30 days);
        safeguards.completeRecovery(_signers(40));
        _signAs(40);
    }

    // ---- bookkeeping

    function _observe(bool wasFrozen) private {
        for (uint256 i = 0; i < payments.length; ++i) {
            if (payments[i].paidAt != 0 || _received(i) == 0) continue;
            assertTrue(!wasFrozen, "paid during a freeze");
            payments[i].paidAt = clock;
        }
        (bytes32 network,,,,) = gateway.binding();
        if (network != salt || (wasFrozen && gateway.frozenSince() == 0)) _markUnpaidDead();
        salt = network;
        if (gateway.membersHash() == keccak256(_packed())) return;
        for (uint256 i = 0; i < 3; ++i) {
            if (gateway.membersHash() == keccak256(_signers(_firstKey(i)))) _signAs(_firstKey(i));
        }
    }

    function _markUnpaidDead() private {
        for (uint256 i = 0; i < payments.length; ++i) {
            if (payments[i].paidAt == 0) payments[i].dead = true;
        }
    }

    function _payee(uint256 index) private pure returns (address) {
        return address(uint160(0x10000 + index));
    }

    function _received(uint256 index) private view returns (uint256) {
        return _payee(index).balance + token.balanceOf(_payee(index));
    }

    function _firstKey(uint256 choice) private pure returns (uint256) {
        return [1, HONEST, THIEVES][choice];
    }

    /// @dev A number below `count`. Hashing removes the fuzzer's bias towards special values.
    function _pick(uint256 seed, bytes32 what, uint256 count) private view returns (uint256) {
        return uint256(keccak256(abi.encode(seed, what, clock))) % count;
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
