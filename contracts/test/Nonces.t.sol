// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {Action, Batch} from "../src/GovernanceGateway.sol";
import {Certificate} from "../src/QuorumVerifier.sol";
import {Terms} from "../src/Terms.sol";
import {Treasury} from "../src/Treasury.sol";
import {Network} from "./Network.sol";
import {Diary} from "./Targets.sol";
import {Vm, assertEq, assertTrue, vm} from "./Vm.sol";

/// @title A fuzz test that each nonce is settled once, for any order of operations.
contract NoncesTest is Network {
    address private constant TO = address(0xbeef);

    function _terms() internal pure override returns (Terms memory) {
        return _strictTerms();
    }

    /// @dev Emergency batches may write, and a payment of more than one coin is delayed.
    function setUp() public {
        _start(4);
        diary = new Diary();
        Batch memory b = _batch(
            address(gateway),
            abi.encodeCall(gateway.allowEmergency, (address(diary), Diary.write.selector, true))
        );
        Action memory allow = b.actions[0];
        b.actions = new Action[](2);
        b.actions[0] = allow;
        b.actions[1] = Action(
            address(gateway),
            0,
            abi.encodeCall(safeguards.setLimit, (address(0), 1 ether)),
            100_000,
            bytes32(0)
        );
        _execute(b);
        vm.warp(block.timestamp + 2 days);
        _executeQueued(b);
    }

    uint64 private constant NONCES = 10;

    Diary private diary;
    mapping(uint256 nonce => uint256) private outcome;
    mapping(uint256 nonce => uint64) private signedIn;

    /// @dev The nonce selects the kind of batch: small payment, large payment or emergency.
    function _entry(uint64 nonce, uint64 epoch) private view returns (Batch memory b) {
        b.epoch = epoch;
        b.nonce = nonce;
        b.deadline = uint64(100 days);
        b.emergency = nonce % 3 == 2;
        b.actions = new Action[](b.emergency ? 1 : 2);
        b.actions[0] =
            Action(address(diary), 0, abi.encodeCall(Diary.write, (nonce)), 100_000, bytes32(0));
        if (b.emergency) return b;
        b.actions[1] = Action(
            address(treasury),
            0,
            abi.encodeCall(Treasury.sendNative, (TO, nonce % 3 == 0 ? 1 : 2 ether)),
            100_000,
            bytes32(0)
        );
    }

    function _try(address by, bytes memory call) private returns (bool done) {
        vm.prank(by, by);
        (done,) = address(gateway).call(call);
    }

    /// @dev Applies a random operation of a relayer, a guard or the signers to a nonce.
    function _step(uint256 random) private {
        uint64 epoch = gateway.epoch();
        uint256 what = random % 16;
        uint64 nonce = what < 3 ? gateway.nextNonce() : uint64((random >> 8) % NONCES) + 1;
        (, uint64 until,) = gateway.waits(nonce);
        if (until == 0) signedIn[nonce] = epoch;
        Batch memory b = _entry(nonce, signedIn[nonce]);
        if (what < 6) {
            _try(RELAYER, abi.encodeCall(gateway.execute, (b, _certified(b))));
        } else if (what < 8) {
            _try(RELAYER, abi.encodeCall(gateway.queue, (b, _certified(b))));
        } else if (what < 11) {
            _try(RELAYER, abi.encodeCall(gateway.executeQueued, (b)));
        } else if (what == 11) {
            Certificate memory c = _certify(_digest(_hashCancel(epoch, nonce)), ALL);
            _try(RELAYER, abi.encodeCall(gateway.cancel, (nonce, c)));
        } else if (what == 12) {
            address guard = address(uint160(0xa1 + (random >> 16) % 3));
            _try(guard, abi.encodeCall(gateway.stop, (nonce)));
        } else if (what == 13) {
            diary.close(random & 256 != 0);
        } else if (what == 14) {
            vm.warp(block.timestamp + (random >> 16) % 30 hours);
        } else {
            _rotate(_equal(4, 50 + 10 * epoch), epoch + 1);
        }
    }

    function _count() private returns (uint256 settled) {
        Vm.Log[] memory logs = vm.getRecordedLogs();
        for (uint256 i = 0; i < logs.length; ++i) {
            if (logs[i].topics[0] != keccak256("Settled(uint64,bytes32,uint8,bytes)")) continue;
            uint256 nonce = uint256(logs[i].topics[1]);
            ++settled;
            assertEq(outcome[nonce], 0, "settled twice");
            (outcome[nonce],) = abi.decode(logs[i].data, (uint256, bytes));
        }
    }

    /// forge-config: default.fuzz.runs = 64
    function testFuzz_eachNonceIsSettledOnce(uint256 seed) public {
        vm.recordLogs();
        for (uint256 i = 0; i < 60; ++i) {
            _step(uint256(keccak256(abi.encode(seed, i))));
        }
        assertEq(gateway.standing()[3], 1 + _count(), "it counts what it has told");
        for (uint64 nonce = 1; nonce <= NONCES; ++nonce) {
            (, uint64 until, bool ahead) = gateway.waits(nonce);
            bool isTaken = nonce < gateway.nextNonce() || ahead;
            assertTrue((outcome[nonce] != 0) == (isTaken && until == 0), "taken, and settled");
            assertEq(diary.written(nonce), outcome[nonce] == 1 ? 1 : 0, "done when it says so");
        }
    }
}
