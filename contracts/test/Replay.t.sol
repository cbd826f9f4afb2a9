// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {KeyProof} from "../src/GatewaySafeguards.sol";
import {GatewayState} from "../src/GatewayState.sol";
import {Batch, GovernanceGateway} from "../src/GovernanceGateway.sol";
import {Certificate, QuorumVerifier} from "../src/QuorumVerifier.sol";
import {SystemParameters} from "../src/SystemParameters.sol";
import {Network} from "./Network.sol";
import {assertTrue, vm} from "./Vm.sol";

/// @title Replay tests: a certificate authorises one operation, once, on one gateway.
contract ReplayTest is Network {
    Certificate private certificate;

    function setUp() public {
        _start(4);
        certificate = _certified(_first());
    }

    /// @dev The batch that the certificate was signed for.
    function _first() private view returns (Batch memory b) {
        b = _batch(address(parameters), abi.encodeCall(SystemParameters.set, ("fee", 5)));
        b.epoch = 1;
        b.nonce = 0;
    }

    function _refused(GovernanceGateway where, Batch memory b, bytes memory refusal) private {
        vm.prank(RELAYER, RELAYER);
        vm.expectRevert(refusal);
        where.execute(b, certificate);
    }

    function test_certificateIsForOneChain() public {
        uint256 here = block.chainid;
        Batch memory batch = _first();
        vm.chainId(here + 1);
        _refused(gateway, batch, abi.encodeWithSelector(QuorumVerifier.SignatureWrong.selector, 0));
        vm.chainId(here);
        vm.prank(RELAYER, RELAYER);
        gateway.execute(batch, certificate);
    }

    function test_certificateIsForOneContract() public {
        GovernanceGateway other =
            GovernanceGateway(payable(_deploy(_packed(), 1, _terms(), _binding())));
        _refused(other, _first(), abi.encodeWithSelector(QuorumVerifier.SignatureWrong.selector, 0));
    }

    /// @dev The certificate is invalid in the next epoch, even with the same signers.
    function test_certificateIsForOneEpoch() public {
        Batch memory batch = _first();
        Certificate memory cancel = _certify(_digest(_hashCancel(1, 0)), ALL);
        Certificate memory anchor = _certify(_digest(_hashAnchor(1, 9, 0, 0, 0)), ALL);
        bytes memory members = _pack(_equal(3, 70));
        Certificate memory rotate = _certify(_digest(_hashRotate(1, members, 3)), ALL);
        _rotate(_equal(4, 1), 2);
        KeyProof memory proof = _keyProof(ALL);
        _refused(gateway, batch, abi.encodeWithSelector(GatewayState.EpochNotCurrent.selector, 2));
        batch.epoch = 2;
        bytes memory wrong = abi.encodeWithSelector(QuorumVerifier.SignatureWrong.selector, 0);
        _refused(gateway, batch, wrong);
        vm.expectRevert(wrong);
        gateway.cancel(0, cancel);
        vm.expectRevert(wrong);
        gateway.anchor(9, 0, 0, 0, anchor);
        vm.expectRevert(wrong);
        safeguards.rotate(members, 3, rotate, proof);
    }

    function test_certificateIsForOneNonce() public {
        Batch memory batch = _first();
        vm.prank(RELAYER, RELAYER);
        gateway.execute(batch, certificate);
        _refused(gateway, batch, abi.encodeWithSelector(GatewayState.NonceNotNext.selector, 1));
        batch.nonce = 1;
        _refused(gateway, batch, abi.encodeWithSelector(QuorumVerifier.SignatureWrong.selector, 0));
    }

    /// @dev The signature covers every field of a batch.
    function testFuzz_certificateIsForOneBatch(uint8 which, uint64 value) public {
        Batch memory b = _first();
        bytes32 before = keccak256(abi.encode(b));
        which %= 7;
        if (which == 0) b.deadline = value;
        if (which == 1) b.actions[0].target = address(uint160(value));
        if (which == 2) b.actions[0].value = value;
        if (which == 3) b.actions[0].data = abi.encode(value);
        if (which == 4) b.actions[0].gas = value;
        if (which == 5) b.actions[0].codeHash = bytes32(uint256(value));
        if (which == 6) b.emergency = true;
        if (keccak256(abi.encode(b)) == before) return;
        vm.prank(RELAYER, RELAYER);
        vm.expectRevert(abi.encodeWithSelector(QuorumVerifier.SignatureWrong.selector, 0));
        gateway.execute(b, certificate);
    }

    /// @dev Compares with forge's implementation of EIP-712.
    function test_digestIsThatOfEip712() public view {
        Batch memory b = _first();
        string memory json = string.concat(
            '{"types":{"EIP712Domain":[{"name":"name","type":"string"},{"name":"version","type":"string"},',
            '{"name":"chainId","type":"uint256"},{"name":"verifyingContract","type":"address"}],',
            '"Action":[{"name":"target","type":"address"},{"name":"value","type":"uint256"},',
            '{"name":"data","type":"bytes"},{"name":"gas","type":"uint64"},{"name":"codeHash","type":"bytes32"}],',
            '"Batch":[{"name":"epoch","type":"uint64"},{"name":"nonce","type":"uint64"},',
            '{"name":"deadline","type":"uint64"},{"name":"emergency","type":"bool"},',
            '{"name":"actions","type":"Action[]"}]},"primaryType":"Batch",'
        );
        json = string.concat(
            json,
            '"domain":{"name":"BCAI Governance","version":"1","chainId":31337,"verifyingContract":"',
            vm.toString(address(gateway)),
            '"},"message":{"epoch":1,"nonce":0,"deadline":1000000,"emergency":true,"actions":[{"target":"',
            vm.toString(address(this)),
            '","value":7,"data":"0x010203","gas":8,"codeHash":"',
            "0x0000000000000000000000000000000000000000000000000000000000000009",
            '"}]}}'
        );
        b.emergency = true;
        b.actions[0].target = address(this);
        b.actions[0].value = 7;
        b.actions[0].data = hex"010203";
        b.actions[0].gas = 8;
        b.actions[0].codeHash = bytes32(uint256(9));
        assertTrue(gateway.batchDigest(b) == vm.eip712HashTypedData(json), "the digest");
        assertTrue(gateway.batchDigest(b) == _digest(_hashBatch(b)), "the digest of these tests");
    }
}
