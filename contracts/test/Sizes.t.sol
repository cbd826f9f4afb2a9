// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {GatewayState} from "../src/GatewayState.sol";
import {Action, Batch, GovernanceGateway} from "../src/GovernanceGateway.sol";
import {Network} from "./Network.sol";
import {Target} from "./Targets.sol";
import {assertTrue, vm} from "./Vm.sol";

contract Deaf {
    fallback() external {}
}

/// @title Tests that the largest contracts and batches fit the limits of an EVM chain.
contract SizesTest is Network {
    /// @dev EIP-170, and EIP-3860 with 256 signers, two groups of 32 and 64 limits.
    function test_codeFits() public {
        GovernanceGateway code = GovernanceGateway(payable(_newImplementation()));
        assertTrue(address(code).code.length <= 24_576, "gateway");
        assertTrue(code.safeguards().code.length <= 24_576, "safeguards");
        assertTrue(_gatewayCode().length <= 49_152, "creation code of the gateway");
        uint256 arguments = (256 + 2 * 32 + 2 * 64 + 32) * 32;
        assertTrue(vm.getCode("Deployment.sol:Deployment").length + arguments <= 49_152, "factory");
    }

    /// @dev EIP-7825, with all data priced as non-zero bytes. All transactions together fit,
    /// so each does.
    function test_deploymentFitsATransaction() public {
        _start(4);
        bytes memory members = _pack(_equal(128, 1));
        uint256 data = _gatewayCode().length + vm.getCode("Deployment.sol:Deployment").length;
        data += vm.getCode("GatewaySafeguards.sol:GatewaySafeguards").length;
        uint256 before = gasleft();
        _deploy(members, 1, _strictTerms(), _binding());
        uint256 used = before - gasleft() + 3 * 21_000 + 16 * (data + members.length + 1024);
        assertTrue(used < 1 << 24, "gas");
    }

    function _gatewayCode() private view returns (bytes memory) {
        return vm.getCode("GovernanceGateway.sol:GovernanceGateway");
    }

    /// @dev EIP-7825: 128 validators, 12M gas of calls, and more data than a proposal can
    /// contain, all priced as non-zero bytes.
    function test_largestBatchFitsATransaction() public {
        _start(128);
        Batch memory b = _batch(address(0), "");
        b.actions = new Action[](64);
        for (uint256 i = 0; i < 63; ++i) {
            b.actions[i] = Action(address(new Deaf()), 0, new bytes(1280), 1000, 0);
        }
        b.actions[63] = Action(
            address(new Target()), 0, abi.encodeCall(Target.needGas, (11_990_000)), 11_992_000, 0
        );
        bytes memory call = abi.encodeCall(gateway.execute, (b, _certified(b)));
        vm.expectEmit(address(gateway));
        emit GatewayState.Settled(0, 1, "");
        vm.prank(RELAYER, RELAYER);
        (bool settled,) = address(gateway).call{gas: (1 << 24) - 21_000 - 16 * call.length}(call);
        assertTrue(settled, "settled");
    }
}
