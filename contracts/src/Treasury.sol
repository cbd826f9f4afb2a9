// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {IVotes} from "@openzeppelin/contracts/governance/utils/IVotes.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {IERC721} from "@openzeppelin/contracts/token/ERC721/IERC721.sol";
import {ERC721Holder} from "@openzeppelin/contracts/token/ERC721/utils/ERC721Holder.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";

/// @title A contract that is controlled by one gateway.
interface IGoverned {
    function gateway() external view returns (address);
}

/// @title The treasury, which holds coins and tokens and pays on the gateway's instruction.
/// @notice Tokens whose `transfer` returns no value are supported. A return value of false
/// fails the payment. The recipient bears any transfer fee.
contract Treasury is IGoverned, ERC721Holder {
    using SafeERC20 for IERC20;

    address public immutable gateway;

    /// @param token zero for the native coin
    event Sent(address indexed token, address indexed to, uint256 amount);
    event SentERC721(address indexed token, address indexed to, uint256 id);
    event Received(address indexed from, uint256 amount);

    error OnlyGateway();

    modifier onlyGateway() {
        if (msg.sender != gateway) revert OnlyGateway();
        _;
    }

    constructor(address gateway_) {
        gateway = gateway_;
    }

    /// @dev Stays within the 2,300 gas that `transfer` forwards.
    receive() external payable {
        emit Received(msg.sender, msg.value);
    }

    function sendNative(address to, uint256 amount) external onlyGateway {
        emit Sent(address(0), to, amount);
        Address.sendValue(payable(to), amount);
    }

    function sendToken(address token, address to, uint256 amount) external onlyGateway {
        emit Sent(token, to, amount);
        IERC20(token).safeTransfer(to, amount);
    }

    /// @dev Avoids `transferFrom`, because ERC-20 has a function with the same selector.
    function sendERC721(address token, address to, uint256 id) external onlyGateway {
        emit SentERC721(token, to, id);
        IERC721(token).safeTransferFrom(address(this), to, id);
    }

    /// @notice Delegate the votes of the treasury's tokens (ERC-5805).
    function delegateVotes(address token, address to) external onlyGateway {
        IVotes(token).delegate(to);
    }

    /// @notice Give the gateway the coins for an action that has a value.
    function provide(uint256 value) external onlyGateway {
        emit Sent(address(0), gateway, value);
        Address.sendValue(payable(gateway), value);
    }
}
