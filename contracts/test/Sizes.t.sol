// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {Deployment} from "../src/Deployment.sol";
import {Action, Batch, GovernanceGateway} from "../src/GovernanceGateway.sol";
import {Network} from "./Network.sol";
import {Target} from "./Targets.sol";
import {assertTrue, vm} from "./Vm.sol";

contract Deaf {
    fallback() external {}
}

/// @title Tests that the largest contracts and batches fit the limits of an EVM chain.
contract SizesTest is Network {
    /// @dev EIP-170, and EIP-3860 with 128 members and two groups of 32.
    function test_codeFits() public {
        assertTrue(address(new GovernanceGateway()).code.length <= 24_576, "gateway");
        assertTrue(type(Deployment).creationCode.length + 210 * 32 <= 49_152, "deployment");
    }

    /// @dev EIP-7825: 128 validators, 12M gas of calls, and more data than a proposal can
    /// contain, all priced as non-zero bytes.
    function test_largestBatchFitsATransaction() public {
        _start(128);
        Batch memory b = _batch(address(0), "");
        b.actions = new Action[](9);
        for (uint256 i = 0; i < 8; ++i) {
            b.actions[i] = Action(address(new Deaf()), 0, new bytes(8192), 1000, 0);
        }
        b.actions[8] = Action(
            address(new Target()), 0, abi.encodeCall(Target.needGas, (11_990_000)), 11_992_000, 0
        );
        bytes memory call = abi.encodeCall(gateway.execute, (b, _certified(b)));
        vm.expectEmit(address(gateway));
        emit GovernanceGateway.Settled(0, 1, "");
        vm.prank(RELAYER, RELAYER);
        (bool settled,) = address(gateway).call{gas: (1 << 24) - 21_000 - 16 * call.length}(call);
        assertTrue(settled, "settled");
    }
}
