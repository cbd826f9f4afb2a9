// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {Protected} from "./Protected.sol";
import {vm} from "./Vm.sol";

interface ISafe {
    function setup(
        address[] calldata owners,
        uint256 threshold,
        address to,
        bytes calldata data,
        address fallbackHandler,
        address paymentToken,
        uint256 payment,
        address paymentReceiver
    ) external;
    function enableModule(address module) external;
    function disableModule(address previous, address module) external;
    function addOwnerWithThreshold(address owner, uint256 threshold) external;
    function isOwner(address owner) external view returns (bool);
    function execTransactionFromModule(address to, uint256 value, bytes calldata data, uint8 kind)
        external
        returns (bool);
}

/// @title A test fixture whose treasury can be a module of Safe 1.4.1.
abstract contract WithSafe is Protected {
    function _published(string memory name) private view returns (bytes memory) {
        string memory path = "node_modules/@safe-global/safe-contracts/build/artifacts/contracts/";
        return vm.parseJsonBytes(vm.readFile(string.concat(path, name)), ".bytecode");
    }

    /// @dev The variant that emits more events, and so needs more gas.
    function _startWithSafe() internal {
        address singleton = _create(_published("SafeL2.sol/SafeL2.json"), "");
        safe = _create(_published("proxies/SafeProxy.sol/SafeProxy.json"), abi.encode(singleton));
        ISafe(safe).setup(_group(0xf1, 1), 1, address(0), "", address(0), address(0), 0, address(0));
        _start(4);
        vm.deal(address(treasury), 0);
        vm.deal(safe, 100 ether);
        token.transfer(safe, 100 ether);
        vm.prank(safe);
        ISafe(safe).enableModule(address(treasury));
    }
}
