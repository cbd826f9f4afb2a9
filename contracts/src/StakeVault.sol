// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {IERC20Metadata} from "@openzeppelin/contracts/token/ERC20/extensions/IERC20Metadata.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {IGoverned} from "./Treasury.sol";

/// @title Takes stake for accounts of the validators' chain.
/// @notice Counts in micro-tokens, as that chain does; a remainder is refused,
/// and so is a token that keeps a part of what is transferred. Only the
/// gateway lets stake out.
contract StakeVault is IGoverned {
    using SafeERC20 for IERC20Metadata;

    /// @notice The token's least units in a micro-token.
    uint256 public constant MICRO_TOKEN = 1e12;

    /// @notice The least that is taken, one token. Every validator reports
    /// each deposit, and the validators' chain keeps it for ever.
    uint256 public constant MIN_DEPOSIT = 1e18;

    /// @notice The most that the validators' chain counts, in micro-tokens.
    uint256 public constant MAX_TOTAL = 1 << 56;

    address public immutable gateway;
    IERC20Metadata public immutable token;

    /// @notice What is in the vault by its events, in micro-tokens.
    uint64 public total;

    /// @notice The sequence of the next deposit.
    uint64 public nextSequence;

    /// @param account an Ed25519 key; zero when it credits nobody
    /// @param amount in micro-tokens
    event Deposited(uint64 indexed sequence, bytes32 indexed account, address from, uint64 amount);

    /// @param amount in micro-tokens
    event Released(address indexed to, uint64 amount);

    /// @param amount in the least units of what was swept
    event Swept(address indexed asset, address indexed to, uint256 amount);

    error OnlyGateway();
    error DecimalsNot18();
    error AccountMissing();
    error AmountRefused(uint256 amount);
    error ReceivedOther(uint256 received);
    error ReleaseToVault();
    error StakeNotCovered();
    error NoStakeOnThisChain();

    modifier onlyGateway() {
        if (msg.sender != gateway) revert OnlyGateway();
        _;
    }

    constructor(address gateway_, IERC20Metadata token_) {
        if (token_.decimals() != 18) revert DecimalsNot18();
        gateway = gateway_;
        token = token_;
    }

    /// @param amount in the token's least units, whole micro-tokens, a token or more
    function deposit(bytes32 account, uint256 amount) external {
        if (account == 0) revert AccountMissing();
        _take(account, amount);
    }

    /// @notice Cover stake that accounts have without a deposit.
    /// @param amount in the token's least units, whole micro-tokens, a token or more
    function fund(uint256 amount) external {
        _take(0, amount);
    }

    /// @param amount in micro-tokens
    function release(address to, uint64 amount) external onlyGateway {
        if (to == address(this)) revert ReleaseToVault();
        total -= amount;
        emit Released(to, amount);
        token.safeTransfer(to, amount * MICRO_TOKEN);
    }

    /// @notice Move tokens that came without a deposit, of whatever kind.
    /// @dev Stake is counted afterwards: a token may have several addresses.
    function sweep(IERC20Metadata asset, address to, uint256 amount) external onlyGateway {
        emit Swept(address(asset), to, amount);
        asset.safeTransfer(to, amount);
        if (token.balanceOf(address(this)) < total * MICRO_TOKEN) revert StakeNotCovered();
    }

    /// @dev The balance is compared behind the transfer, so that whatever a
    /// token calls meanwhile, the vault gains what it counts.
    function _take(bytes32 account, uint256 amount) internal virtual {
        uint256 micro = amount / MICRO_TOKEN;
        if (amount < MIN_DEPOSIT || amount % MICRO_TOKEN != 0 || micro + total > MAX_TOTAL) {
            revert AmountRefused(amount);
        }
        total += uint64(micro);
        emit Deposited(nextSequence++, account, msg.sender, uint64(micro));
        uint256 before = token.balanceOf(address(this));
        token.safeTransferFrom(msg.sender, address(this), amount);
        uint256 received = token.balanceOf(address(this)) - before;
        if (received != amount) revert ReceivedOther(received);
    }
}

/// @title The vault of any chain but the main one, where nobody would be credited.
contract ClosedVault is StakeVault {
    constructor(address gateway_, IERC20Metadata token_) StakeVault(gateway_, token_) {}

    function _take(bytes32, uint256) internal pure override {
        revert NoStakeOnThisChain();
    }
}
