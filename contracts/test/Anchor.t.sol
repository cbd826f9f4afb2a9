// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {GatewayState} from "../src/GatewayState.sol";
import {Certificate, QuorumVerifier} from "../src/QuorumVerifier.sol";
import {Network} from "./Network.sol";
import {assertEq, assertTrue, vm} from "./Vm.sol";

contract AnchorTest is Network {
    bytes32 private constant CHECKPOINT = keccak256("checkpoint");
    bytes32 private constant STATE = keccak256("state");

    function setUp() public {
        _start(4);
    }

    function _anchor(uint64 height, bytes32 outcomes) private {
        Certificate memory c =
            _certify(_digest(_hashAnchor(1, height, CHECKPOINT, STATE, outcomes)), ALL);
        vm.expectEmit(address(gateway));
        emit GatewayState.Anchored(height, CHECKPOINT, STATE, outcomes);
        gateway.anchor(height, CHECKPOINT, STATE, outcomes, c);
    }

    function test_anchorIsStored() public {
        _anchor(30, keccak256("outcomes"));
        _anchor(90, 0);
        (bytes32 checkpoint, bytes32 state, bytes32 outcomes) = gateway.anchored(30);
        assertTrue(checkpoint == CHECKPOINT && state == STATE, "checkpoint and state");
        assertTrue(outcomes == keccak256("outcomes"), "outcomes");
        assertEq(gateway.lastAnchor(), 90, "last anchor");
    }

    function test_anchorHeightMustIncrease() public {
        _anchor(30, 0);
        Certificate memory c = _certify(_digest(_hashAnchor(1, 30, STATE, STATE, 0)), ALL);
        vm.expectRevert(abi.encodeWithSelector(GatewayState.HeightNotAhead.selector, 30));
        gateway.anchor(30, STATE, STATE, 0, c);
    }

    function test_forgedAnchorIsDropped() public {
        _anchor(type(uint64).max, 0);
        vm.expectRevert(GatewayState.OnlyGateway.selector);
        gateway.dropAnchor(type(uint64).max, 0);
        _executes(
            _batch(address(gateway), abi.encodeCall(gateway.dropAnchor, (type(uint64).max, 0)))
        );
        (bytes32 checkpoint,,) = gateway.anchored(type(uint64).max);
        assertTrue(checkpoint == 0, "forgotten");
        _anchor(30, 0);
    }

    function test_anchorNeedsTwoThirds() public {
        Certificate memory c = _certify(_digest(_hashAnchor(1, 30, STATE, STATE, 0)), 3);
        vm.expectRevert(abi.encodeWithSelector(QuorumVerifier.QuorumMissed.selector, 200, 400));
        gateway.anchor(30, STATE, STATE, 0, c);
        c = _certify(_digest(_hashAnchor(1, 30, STATE, STATE, 0)), 7);
        vm.expectRevert(abi.encodeWithSelector(QuorumVerifier.SignatureWrong.selector, 0));
        gateway.anchor(30, STATE, STATE, STATE, c);
    }

    // ---- the outcome tree, from the text of SPEC main-chain 6

    function _payload(uint256 i) private pure returns (bytes memory) {
        return abi.encode(
            uint64(i), keccak256(abi.encode("proposal", i)), uint8(5), uint8(0), uint64(1000 * i)
        );
    }

    function _leaf(uint256 i) private pure returns (bytes32) {
        return keccak256(bytes.concat(keccak256(_payload(i))));
    }

    /// @dev The left subtree's size is the largest power of two below `count`.
    function _root(uint256 from, uint256 count) private pure returns (bytes32) {
        if (count == 1) return _leaf(from);
        uint256 left = _split(count);
        bytes32 a = _root(from, left);
        bytes32 b = _root(from + left, count - left);
        return a < b ? keccak256(bytes.concat(a, b)) : keccak256(bytes.concat(b, a));
    }

    function _split(uint256 count) private pure returns (uint256 left) {
        left = 1;
        while (2 * left < count) left *= 2;
    }

    function _proof(uint256 from, uint256 count, uint256 i)
        private
        pure
        returns (bytes32[] memory proof)
    {
        if (count == 1) return new bytes32[](0);
        uint256 left = _split(count);
        bool isLeft = i < from + left;
        bytes32[] memory below =
            isLeft ? _proof(from, left, i) : _proof(from + left, count - left, i);
        proof = new bytes32[](below.length + 1);
        for (uint256 k = 0; k < below.length; ++k) {
            proof[k] = below[k];
        }
        proof[below.length] = isLeft ? _root(from + left, count - left) : _root(from, left);
    }

    function test_everyOutcomeOfSmallTreesIsProven() public {
        for (uint64 count = 1; count <= 17; ++count) {
            _anchor(count, _root(0, count));
            for (uint256 i = 0; i < count; ++i) {
                bytes32[] memory proof = _proof(0, count, i);
                assertTrue(gateway.verifyOutcome(count, _payload(i), proof), "an outcome is proven");
                assertTrue(
                    !gateway.verifyOutcome(count, _payload(i + 1), proof), "another one is not"
                );
            }
        }
    }

    function test_innerNodeIsNotAnOutcome() public {
        _anchor(1, _root(0, 4));
        bytes memory node = bytes.concat(_leaf(0), _leaf(1));
        bytes32[] memory proof = new bytes32[](1);
        proof[0] = _root(2, 2);
        assertTrue(!gateway.verifyOutcome(1, node, proof), "a node is no outcome");
    }

    function test_nothingIsProvenWithoutAnAnchor() public {
        _anchor(1, 0);
        assertTrue(!gateway.verifyOutcome(1, _payload(0), new bytes32[](0)), "empty tree");
        assertTrue(!gateway.verifyOutcome(2, _payload(0), new bytes32[](0)), "no anchor");
    }
}
