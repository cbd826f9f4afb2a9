// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {GatewayState} from "../src/GatewayState.sol";
import {Batch} from "../src/GovernanceGateway.sol";
import {Vm, assertEq, assertTrue, vm} from "./Vm.sol";
import {WithSafe} from "./WithSafe.sol";

/// @title A payee and call target that fails until a given time.
contract Obstacle {
    uint256 public runs;
    uint256 public endsAt;

    function lastUntil(uint256 time) external {
        endsAt = time;
    }

    receive() external payable {
        require(block.timestamp >= endsAt);
        ++runs;
    }
}

/// @title A stateful test of the order and the retries of decisions, with a Safe.
/// @dev Obstacles come and go, and an outsider relays anything with any gas. To a contract, a
/// fee spike or a refused offer is time in which nobody relays. Nobody cancels.
contract RetryInvariantsTest is WithSafe {
    struct FuzzSelector {
        address addr;
        bytes4[] selectors;
    }

    enum Kind {
        SmallPayment,
        LargePayment,
        Call,
        TreasuryCall
    }

    /// @param failedAt the time of its first `SetAside` event; otherwise 0
    /// @param overtaken true for a call that a later call has passed after that event
    /// @param leftAt the time at which it left the order; otherwise 0
    struct Decision {
        Kind kind;
        Obstacle target;
        uint8 outcome;
        uint64 failedAt;
        bool overtaken;
        bool isOrdered;
        uint64 leftAt;
        bytes relay;
    }

    bytes32 private constant SETTLED = keccak256("Settled(uint64,uint8,bytes)");

    /// @dev The index is the nonce.
    Decision[] private decisions;
    uint256 private clock = 1000;
    uint256 private stepCount;

    function setUp() public override {
        vm.warp(clock);
        _startWithSafe();
        vm.deal(safe, 10_000 ether);
    }

    function targetContracts() public view returns (address[] memory targets) {
        targets = new address[](1);
        targets[0] = address(this);
    }

    function targetSelectors() public view returns (FuzzSelector[] memory targets) {
        targets = new FuzzSelector[](1);
        targets[0] = FuzzSelector(address(this), new bytes4[](1));
        targets[0].selectors[0] = this.step.selector;
    }

    function step(uint256 seed) external {
        vm.warp(clock);
        ++stepCount;
        uint256 what = _pick(seed, "what", 8);
        if (what < 2 || decisions.length == 0) _decide(seed);
        else if (what == 2) _obstruct(seed, _pick(seed, "nonce", decisions.length));
        else if (what == 3) _relayAll();
        else if (what < 6) _relayAsOutsider(seed);
        else _skip(_pick(seed, "time", _pick(seed, "spike", 4) == 0 ? 12 days : 2 days));
        clock = block.timestamp;
    }

    /// @dev `_noteOutcome` checks each outcome. Once the obstacles end, nothing stays open.
    function invariant_decisionsExecuteOnceAndInOrder() public {
        if (stepCount % 8 != 0) return;
        uint256 snapshot = vm.snapshotState();
        vm.warp(clock);
        for (uint256 i = 0; i < decisions.length; ++i) {
            decisions[i].target.lastUntil(0);
        }
        _relayAll();
        _skip(2 days);
        _relayAll();
        for (uint256 i = 0; i < decisions.length; ++i) {
            Decision storage d = decisions[i];
            assertTrue(d.outcome != 0, "a decision stays open");
            assertEq(d.target.runs(), d.outcome == 1 ? 1 : 0, "executions");
        }
        assertEq(gateway.standing()[4], 0, "delayed batches");
        vm.revertToState(snapshot);
    }

    function _decide(uint256 seed) private {
        Decision storage d = decisions.push();
        (d.kind, d.target) = (Kind(_pick(seed, "kind", 4)), new Obstacle());
        address to = address(d.target);
        uint256 amount = d.kind == Kind.LargePayment ? LIMIT + 1 : 1;
        bytes memory call = d.kind == Kind.TreasuryCall
            ? abi.encodeCall(treasury.perform, (to, 0, "", 0))
            : abi.encodeCall(treasury.sendNative, (to, amount));
        Batch memory b = _decision(address(treasury), call);
        if (d.kind == Kind.Call) b = _decision(to, "");
        (b.nonce, b.deadline) = (uint64(decisions.length - 1), type(uint64).max);
        d.relay = abi.encodeCall(gateway.executeQueued, (b));
        gateway.queue(b, _certified(b));
        if (_pick(seed, "fails", 3) == 0) _obstruct(seed, b.nonce);
    }

    function _obstruct(uint256 seed, uint256 nonce) private {
        decisions[nonce].target.lastUntil(block.timestamp + _pick(seed, "length", 25 days));
    }

    function _relayAll() private {
        for (uint256 i = 0; i < decisions.length; ++i) {
            _send(decisions[i].relay, 1 << 24);
        }
    }

    function _relayAsOutsider(uint256 seed) private {
        for (uint64 i = uint64(decisions.length); i > 0; --i) {
            _send(abi.encodeCall(gateway.setAside, (i - 1)), 1 << 24);
            _send(decisions[i - 1].relay, _pick(seed ^ i, "gas", 4_000_000));
        }
    }

    function _send(bytes memory call, uint256 gas) private {
        vm.recordLogs();
        vm.prank(RELAYER, RELAYER);
        (bool done,) = address(gateway).call{gas: gas}(call);
        Vm.Log[] memory logs = vm.getRecordedLogs();
        bool arrives;
        for (uint256 i = 0; done && i < logs.length; ++i) {
            bytes32[] memory topics = logs[i].topics;
            if (topics[0] == SETTLED) _noteOutcome(uint256(topics[1]), logs[i].data);
            if (topics[0] == GatewayState.Held.selector) {
                decisions[uint256(topics[1])].isOrdered = arrives = true;
            }
            if (topics[0] != GatewayState.SetAside.selector) continue;
            Decision storage d = decisions[uint256(topics[1])];
            if (d.failedAt == 0) d.failedAt = uint64(block.timestamp);
            if (!arrives) _leaveOrder(d);
        }
    }

    function _leaveOrder(Decision storage d) private {
        if (d.isOrdered) (d.isOrdered, d.leftAt) = (false, uint64(block.timestamp));
    }

    function _noteOutcome(uint256 nonce, bytes memory data) private {
        (uint8 outcome, bytes memory reason) = abi.decode(data, (uint8, bytes));
        Decision storage d = decisions[nonce];
        assertEq(d.outcome, 0, "settled twice");
        d.outcome = outcome;
        if (outcome == 1) {
            assertTrue(!d.overtaken, "a retry after a later call");
            if (d.kind >= Kind.Call) _overtakeEarlierCalls(nonce);
            for (uint256 i = 0; _isDelayed(d) && i < nonce; ++i) {
                assertTrue(!decisions[i].isOrdered, "out of order");
            }
        } else if (bytes4(reason) == GatewayState.Overtaken.selector) {
            assertTrue(d.overtaken, "not overtaken");
        } else if (bytes4(reason) == GatewayState.DeadlinePassed.selector) {
            assertTrue(d.failedAt != 0 && block.timestamp > d.failedAt + 15 days, "expired early");
            for (uint256 i = 0; d.isOrdered && i < nonce; ++i) {
                Decision storage e = decisions[i];
                assertTrue(!e.isOrdered && block.timestamp > e.leftAt + 1 days, "had no turn");
            }
        } else {
            assertTrue(block.timestamp < d.target.endsAt(), "failed without an obstacle");
            assertTrue(d.failedAt != 0 && block.timestamp >= d.failedAt + 14 days, "failed early");
        }
        _leaveOrder(d);
    }

    function _overtakeEarlierCalls(uint256 nonce) private {
        for (uint256 i = 0; i < nonce; ++i) {
            Decision storage d = decisions[i];
            if (d.kind >= Kind.Call && d.failedAt != 0) d.overtaken = true;
        }
    }

    function _isDelayed(Decision storage d) private view returns (bool) {
        return d.kind == Kind.LargePayment || d.kind == Kind.TreasuryCall;
    }

    /// @dev A number below `count`. Hashing removes the fuzzer's bias towards special values.
    function _pick(uint256 seed, bytes32 what, uint256 count) private view returns (uint256) {
        return uint256(keccak256(abi.encode(seed, what, stepCount))) % count;
    }
}
