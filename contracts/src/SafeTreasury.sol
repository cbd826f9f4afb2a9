// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {IERC721} from "@openzeppelin/contracts/token/ERC721/IERC721.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {Treasury} from "./Treasury.sol";

/// @title The functions of a Safe, version 1.3 or later, that the treasury calls.
interface IModuleManager {
    /// @param operation 0 for a call, 1 for a delegatecall
    function execTransactionFromModuleReturnData(
        address to,
        uint256 value,
        bytes calldata data,
        uint8 operation
    ) external returns (bool success, bytes memory returnData);

    function isModuleEnabled(address module) external view returns (bool);
    function getStorageAt(uint256 slot, uint256 words) external view returns (bytes memory);
}

/// @title A treasury that pays from a Safe, as its module.
/// @notice The Safe's owners enable this contract as a module, and never the gateway, whose
/// calls would bypass the limits. A Safe reports a failed call by returning false; this contract
/// reverts instead. It never asks the Safe for a delegatecall.
contract SafeTreasury is Treasury {
    using SafeERC20 for IERC20;

    bytes32 private constant GUARD_SLOT = keccak256("guard_manager.guard.address");
    bytes32 private constant MODULE_GUARD_SLOT = keccak256("module_manager.module_guard.address");
    bytes32 private constant HANDLER_SLOT = keccak256("fallback_manager.handler.address");

    address private immutable account;

    constructor(address gateway_, address safe_) Treasury(gateway_) {
        if (safe_.code.length == 0) revert Address.AddressEmptyCode(safe_);
        account = safe_;
    }

    /// @dev Passes the coins on, which needs more than the 2,300 gas that `transfer` forwards.
    receive() external payable override {
        emit Received(msg.sender, msg.value);
        Address.sendValue(payable(account), msg.value);
    }

    function safe() public view override returns (address) {
        return account;
    }

    /// @dev Modules, guards and fallback handlers usually accept new settings from their Safe.
    function isReserved(address target) public view override returns (bool) {
        return target == account || super.isReserved(target)
            || IModuleManager(account).isModuleEnabled(target) || target == _setting(GUARD_SLOT)
            || target == _setting(MODULE_GUARD_SLOT) || target == _setting(HANDLER_SLOT);
    }

    /// @notice Move this contract's balance of a token to the Safe. Anybody can call it.
    /// @param token zero for the native coin
    function forward(address token) external {
        if (token == address(0)) Address.sendValue(payable(account), address(this).balance);
        else IERC20(token).safeTransfer(account, IERC20(token).balanceOf(address(this)));
    }

    /// @notice Move an ERC-721 token from this contract to the Safe. Anybody can call it.
    /// @dev Uses `transferFrom`, because a Safe without a fallback handler rejects
    /// `safeTransferFrom`. `sendERC721` can move the token out of any Safe.
    function forwardERC721(address token, uint256 id) public {
        IERC721(token).transferFrom(address(this), account, id);
    }

    function onERC721Received(address, address, uint256 id, bytes memory)
        public
        override
        returns (bytes4)
    {
        forwardERC721(msg.sender, id);
        return this.onERC721Received.selector;
    }

    function _setting(bytes32 slot) private view returns (address) {
        return abi.decode(IModuleManager(account).getStorageAt(uint256(slot), 1), (address));
    }

    function _holder() internal view override returns (address) {
        return account;
    }

    function _tryCall(address target, uint256 value, bytes memory data)
        internal
        override
        returns (bool, bytes memory)
    {
        return IModuleManager(account).execTransactionFromModuleReturnData(target, value, data, 0);
    }
}
