// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {Binding, GatewaySafeguards, KeyProof, Takeover} from "../src/GatewaySafeguards.sol";
import {GatewayState} from "../src/GatewayState.sol";
import {Batch} from "../src/GovernanceGateway.sol";
import {Certificate} from "../src/QuorumVerifier.sol";
import {InitialLimit, Terms} from "../src/Terms.sol";
import {Treasury} from "../src/Treasury.sol";
import {Network} from "./Network.sol";
import {assertEq, assertTrue, vm} from "./Vm.sol";

/// @title A test fixture: a salted gateway with guards, a recovery set, limits and funds.
abstract contract Protected is Network {
    address internal constant PAYEE = address(0xbeef);

    /// @dev The genesis hash of another network.
    bytes32 internal constant SUCCESSOR = keccak256("successor");

    uint112 internal constant LIMIT = 10 ether;

    /// @dev The first keys of the signer sets that tests install. The first set starts at 1.
    uint256 internal constant HONEST = 20;
    uint256 internal constant THIEVES = 30;

    function setUp() public virtual {
        vm.warp(1000);
        _start(4);
        _fund();
    }

    function _fund() internal {
        token.transfer(address(treasury), 100 ether);
        token.approve(address(vault), type(uint256).max);
        vault.deposit("alice", 100 ether);
    }

    function _terms() internal pure virtual override returns (Terms memory) {
        return _strictTerms();
    }

    function _binding() internal pure virtual override returns (Binding memory) {
        return Binding(HOME, true, 0);
    }

    function _limits() internal pure override returns (InitialLimit[] memory limits) {
        limits = new InitialLimit[](3);
        for (uint160 i = 0; i < 3; ++i) {
            limits[i] = InitialLimit(address(i), LIMIT);
        }
    }

    function _skip(uint256 time) internal {
        vm.warp(block.timestamp + time);
    }

    /// @dev Expects the next call to revert with this error, whatever its arguments.
    function _expect(bytes4 refusal) internal {
        vm.expectPartialRevert(refusal);
    }

    /// @dev Checks that the gateway refuses a call with this error, whatever its arguments.
    function _refusedAs(uint160 who, bytes memory call, bytes4 refusal) internal {
        vm.prank(address(who), address(who));
        (bool done, bytes memory result) = address(gateway).call(call);
        assertTrue(!done, "the call must revert");
        assertTrue(bytes4(result) == refusal, "the call reverted with another error");
    }

    // ---- batches

    function _decision(address target, bytes memory data) internal view returns (Batch memory b) {
        b = _batch(target, data);
        b.deadline = uint64(block.timestamp) + 14 days;
        b.actions[0].gas = 1_000_000;
    }

    function _payment(uint256 amount) internal view returns (Batch memory) {
        return _decision(address(treasury), abi.encodeCall(Treasury.sendNative, (PAYEE, amount)));
    }

    function _isHeld(uint64 nonce) internal view returns (bool) {
        (, uint64 until,) = gateway.waits(nonce);
        return until != 0;
    }

    /// @dev Submits a batch and checks that the gateway delays it.
    function _held(Batch memory b) internal returns (Batch memory) {
        _execute(b);
        assertTrue(_isHeld(b.nonce), "the batch must be delayed");
        return b;
    }

    /// @dev Relays a delayed batch and checks its outcome.
    function _settlesAs(Batch memory b, uint8 outcome) internal {
        vm.expectEmit(address(gateway));
        emit GatewayState.Settled(b.nonce, outcome, "");
        _executeQueued(b);
    }

    /// @dev Executes a call of the gateway as an action, after its delay.
    function _enact(bytes memory call) internal {
        Batch memory b = _held(_decision(address(gateway), call));
        _skip(2 days);
        _settlesAs(b, 1);
    }

    /// @dev Checks that a call of the gateway fails as an action, with an error without arguments.
    function _actionFails(bytes memory call, bytes4 refusal) internal {
        _failsForNow(_decision(address(gateway), call), abi.encodePacked(refusal));
    }

    /// @dev Checks that a batch fails. Its nonce stays open, because its retry period has not
    /// started.
    function _failsForNow(Batch memory b, bytes memory reason) internal {
        _refuses(b, abi.encodeWithSelector(GatewayState.StillTried.selector, 0, reason));
    }

    function _cancel(uint64 nonce) internal {
        _as(ANYBODY, _cancelCall(nonce));
    }

    function _cancelCall(uint64 nonce) internal view returns (bytes memory) {
        bytes32 digest = _digest(_hashCancel(gateway.epoch(), nonce));
        return abi.encodeCall(gateway.cancel, (nonce, _certify(digest, ALL)));
    }

    function _anchorCall(uint64 height) internal view returns (bytes memory) {
        bytes32 digest = _digest(_hashAnchor(gateway.epoch(), height, "c", "s", "o"));
        return abi.encodeCall(gateway.anchor, (height, "c", "s", "o", _certify(digest, ALL)));
    }

    // ---- signers

    function _signers(uint256 firstKey) internal pure returns (bytes memory) {
        return _pack(_equal(4, firstKey));
    }

    /// @dev Checks that these are the gateway's signers, and signs with their keys from now on.
    function _signAs(uint256 firstKey) internal {
        assertTrue(gateway.membersHash() == keccak256(_signers(firstKey)), "the gateway's signers");
        _setMembers(_equal(4, firstKey));
    }

    /// @dev The call that submits a rotation certified by the current signers.
    function _rotation(uint256 firstKey) internal returns (bytes memory) {
        Member[] memory before = set;
        uint64 next = gateway.epoch() + 1;
        bytes memory members = _signers(firstKey);
        Certificate memory c = _certify(_digest(_hashRotate(next - 1, members, next)), ALL);
        _setMembers(_equal(4, firstKey));
        KeyProof memory proof = _keyProof(ALL);
        _setMembers(before);
        return _rotateCall(members, next, c, proof);
    }

    function _rotateCall(
        bytes memory members,
        uint64 next,
        Certificate memory c,
        KeyProof memory proof
    ) internal pure returns (bytes memory) {
        return abi.encodeWithSignature(
            "rotate(bytes,uint64,(bytes,uint256,bytes),"
            "(uint256,address,bytes32,(bytes,uint256,bytes)))",
            members,
            next,
            c,
            proof
        );
    }

    // ---- the parties

    uint160 internal constant ANYBODY = 0xe0;

    function _freeze() internal {
        _guards(abi.encodeCall(safeguards.freeze, ()));
        assertEq(gateway.frozenSince(), block.timestamp, "frozen");
    }

    function _unfreeze() internal {
        _guards(abi.encodeCall(safeguards.unfreeze, ()));
        assertEq(gateway.frozenSince(), 0, "no longer frozen");
    }

    function _stopAll() internal {
        _guards(abi.encodeCall(gateway.stopAll, ()));
    }

    function _group(uint160 first, uint160 count) internal pure returns (address[] memory group) {
        group = new address[](count);
        for (uint160 i = 0; i < count; ++i) {
            group[i] = address(first + i);
        }
    }

    /// @dev A takeover that keeps the network and the guards.
    function _takeover(uint256 firstKey, uint64 epoch) internal pure returns (Takeover memory t) {
        t.members = _signers(firstKey);
        t.epoch = epoch;
    }

    function _voteFor(Takeover memory t) internal pure returns (bytes memory) {
        return abi.encodeCall(GatewaySafeguards.recoverWith, (t));
    }

    /// @dev The recovery set votes for a takeover, which is completed after the notice period.
    function _recover(Takeover memory t) internal {
        _recoverySet(_voteFor(t));
        _skip(30 days);
        safeguards.completeRecovery(t.members);
    }

    /// @dev The guards and the recovery set give the gateway to the network `SUCCESSOR`.
    function _handToSuccessor() internal {
        _freeze();
        Takeover memory t = _takeover(HONEST, 1);
        t.network = SUCCESSOR;
        _recover(t);
        _signAs(HONEST);
        salt = SUCCESSOR;
    }
}
