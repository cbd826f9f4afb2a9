// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {IVotes} from "@openzeppelin/contracts/governance/utils/IVotes.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {ERC721Holder} from "@openzeppelin/contracts/token/ERC721/utils/ERC721Holder.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {Errors} from "@openzeppelin/contracts/utils/Errors.sol";

/// @title A contract that is controlled by one gateway.
interface IGoverned {
    function gateway() external view returns (address);
}

/// @title The gateway's functions that return its other contracts.
interface IGatewayContracts {
    function vault() external view returns (address);
    function parameters() external view returns (address);
}

/// @title The treasury, which holds coins and tokens and pays on the gateway's instruction.
/// @notice Tokens whose `transfer` returns no value are supported. A return value of false
/// fails the payment. The recipient bears any transfer fee.
contract Treasury is IGoverned, ERC721Holder {
    address public immutable gateway;

    /// @param token zero for the native coin
    event Sent(address indexed token, address indexed to, uint256 amount);
    event SentERC721(address indexed token, address indexed to, uint256 id);
    event Received(address indexed from, uint256 amount);
    event AssetCalled(address indexed target, bytes data);

    error OnlyGateway();

    /// @notice The recipient is the address zero or the token's own contract, so the payment
    /// would be lost.
    error RecipientRefused(address to);

    /// @notice Only a constitutional proposal can call this target.
    error ReservedTarget(address target);

    /// @notice The target has no code, or not the required code.
    error CodeChanged(address target);

    modifier onlyGateway() {
        if (msg.sender != gateway) revert OnlyGateway();
        _;
    }

    constructor(address gateway_) {
        gateway = gateway_;
    }

    /// @dev Stays within the 2,300 gas that `transfer` forwards.
    receive() external payable virtual {
        emit Received(msg.sender, msg.value);
    }

    /// @notice The Safe that holds the assets; zero if this contract holds them.
    function safe() public view virtual returns (address) {
        return address(0);
    }

    function sendNative(address to, uint256 amount) external onlyGateway {
        _requireRecipient(address(0), to);
        _sendNative(to, amount);
    }

    function sendToken(address token, address to, uint256 amount) external onlyGateway {
        _requireRecipient(token, to);
        emit Sent(token, to, amount);
        bytes memory result = _callToken(token, abi.encodeCall(IERC20.transfer, (to, amount)));
        if (result.length != 0 && (result.length < 32 || uint256(bytes32(result)) != 1)) {
            revert SafeERC20.SafeERC20FailedOperation(token);
        }
    }

    /// @dev Avoids `transferFrom`, because ERC-20 has a function with the same selector.
    function sendERC721(address token, address to, uint256 id) external onlyGateway {
        _requireRecipient(token, to);
        emit SentERC721(token, to, id);
        _callToken(
            token,
            abi.encodeWithSignature("safeTransferFrom(address,address,uint256)", _holder(), to, id)
        );
    }

    /// @notice Delegate the votes of the treasury's tokens (ERC-5805).
    function delegateVotes(address token, address to) external onlyGateway {
        _callToken(token, abi.encodeCall(IVotes.delegate, (to)));
    }

    /// @notice Make any call as the holder of the assets, for assets that the other functions
    /// cannot move. The gateway delays it regardless of the limits.
    /// @dev Returns the target's return data unchanged, so that an action can require true.
    function callAsset(address target, bytes calldata data) external onlyGateway {
        if (target.code.length == 0) revert Address.AddressEmptyCode(target);
        emit AssetCalled(target, data);
        bytes memory result = _call(target, 0, data);
        assembly ("memory-safe") {
            return(add(result, 0x20), mload(result))
        }
    }

    /// @notice Make a call as the holder of the assets, with its coins, unless the target is
    /// reserved. The gateway delays it, because no limit can measure its effect.
    /// @dev Returns the target's return data unchanged, so that an action can require true.
    /// @param codeHash the required code hash of the target; zero accepts any code
    function perform(address target, uint256 value, bytes calldata data, bytes32 codeHash)
        external
        onlyGateway
    {
        if (isReserved(target)) revert ReservedTarget(target);
        _perform(target, value, data, codeHash);
    }

    /// @notice Like `perform`, for any target. Validators sign it only for a constitutional
    /// proposal.
    function performReserved(address target, uint256 value, bytes calldata data, bytes32 codeHash)
        external
        onlyGateway
    {
        _perform(target, value, data, codeHash);
    }

    /// @notice Whether a call of this target could change who controls the assets.
    function isReserved(address target) public view virtual returns (bool) {
        return target == address(this) || target == gateway
            || target == IGatewayContracts(gateway).vault()
            || target == IGatewayContracts(gateway).parameters();
    }

    /// @notice Give the gateway the coins for an action that has a value.
    function provide(uint256 value) external onlyGateway {
        _sendNative(gateway, value);
    }

    /// @dev The account that holds the assets.
    function _holder() internal view virtual returns (address) {
        return address(this);
    }

    /// @dev Makes a call from that account.
    function _tryCall(address target, uint256 value, bytes memory data)
        internal
        virtual
        returns (bool done, bytes memory result)
    {
        return target.call{value: value}(data);
    }

    function _call(address target, uint256 value, bytes memory data)
        private
        returns (bytes memory)
    {
        (bool done, bytes memory result) = _tryCall(target, value, data);
        return Address.verifyCallResult(done, result);
    }

    /// @dev Ends the external call.
    function _perform(address target, uint256 value, bytes calldata data, bytes32 codeHash)
        private
    {
        _requireRecipient(address(0), target);
        if (
            (codeHash != 0 && codeHash != target.codehash)
                || (data.length != 0 && target.code.length == 0)
        ) revert CodeChanged(target);
        if (value != 0) _announceCoins(target, value);
        emit AssetCalled(target, data);
        bytes memory result = _call(target, value, data);
        if (_returnsSuccess(bytes4(data)) && result.length == 32 && bytes32(result) == 0) {
            revert SafeERC20.SafeERC20FailedOperation(target);
        }
        assembly ("memory-safe") {
            return(add(result, 0x20), mload(result))
        }
    }

    /// @dev ERC-20 lets these functions report a failure by returning false.
    function _returnsSuccess(bytes4 selector) private pure returns (bool) {
        return selector == IERC20.transfer.selector || selector == IERC20.approve.selector
            || selector == IERC20.transferFrom.selector;
    }

    /// @dev An account without code accepts every call and does nothing, and so does a Safe
    /// without a fallback handler.
    function _callToken(address token, bytes memory data) private returns (bytes memory) {
        if (token.code.length == 0 || token == _holder()) {
            revert SafeERC20.SafeERC20FailedOperation(token);
        }
        return _call(token, 0, data);
    }

    function _sendNative(address to, uint256 amount) private {
        _announceCoins(to, amount);
        _call(to, amount, "");
    }

    function _announceCoins(address to, uint256 amount) private {
        uint256 balance = _holder().balance;
        if (balance < amount) revert Errors.InsufficientBalance(balance, amount);
        emit Sent(address(0), to, amount);
    }

    function _requireRecipient(address token, address to) private pure {
        if (to == address(0) || to == token) revert RecipientRefused(to);
    }
}
