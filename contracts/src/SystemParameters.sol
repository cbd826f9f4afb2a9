// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {Initializable} from "@openzeppelin/contracts/proxy/utils/Initializable.sol";
import {UUPSUpgradeable} from "@openzeppelin/contracts/proxy/utils/UUPSUpgradeable.sol";
import {Pausable} from "@openzeppelin/contracts/utils/Pausable.sol";
import {IGoverned} from "./Treasury.sol";

/// @title A table of numbers that governance sets and other contracts read.
/// @notice While the contract is paused, `set` reverts and `get` still works. Each reader
/// decides how to react to `paused`.
/// @dev Upgrades must append state variables and never reorder them.
contract SystemParameters is IGoverned, Initializable, UUPSUpgradeable, Pausable {
    address public gateway;

    /// @notice The value of a key, zero when it was never set.
    mapping(bytes32 key => uint256) public get;

    event ParameterSet(bytes32 indexed key, uint256 value);

    error OnlyGateway();

    modifier onlyGateway() {
        if (msg.sender != gateway) revert OnlyGateway();
        _;
    }

    constructor() {
        _disableInitializers();
    }

    /// @notice Called by the proxy's constructor.
    function initialize(address gateway_) external initializer {
        gateway = gateway_;
    }

    function set(bytes32 key, uint256 value) external onlyGateway whenNotPaused {
        get[key] = value;
        emit ParameterSet(key, value);
    }

    function pause() external onlyGateway {
        _pause();
    }

    function unpause() external onlyGateway {
        _unpause();
    }

    function _authorizeUpgrade(address) internal view override onlyGateway {}
}
