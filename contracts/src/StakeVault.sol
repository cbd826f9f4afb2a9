// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {IERC20Metadata} from "@openzeppelin/contracts/token/ERC20/extensions/IERC20Metadata.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {IGoverned} from "./Treasury.sol";

/// @title The part of the gateway that the vault reads.
interface IGatewayStatus {
    function frozenSince() external view returns (uint64);
    function handoverPending() external view returns (bool);
}

/// @title The vault for the stake of accounts on the governance network.
/// @notice Counts in micro-tokens, as the network does. It rejects fractions of a micro-token,
/// and tokens that charge a transfer fee. Only the gateway can release stake.
contract StakeVault is IGoverned {
    using SafeERC20 for IERC20Metadata;

    /// @notice The number of base units in a micro-token.
    uint256 public constant MICRO_TOKEN = 1e12;

    /// @notice The minimum deposit, one token. There is a minimum because every validator
    /// reports each deposit, and the network stores it permanently.
    uint256 public constant MIN_DEPOSIT = 1e18;

    /// @notice The maximum total stake that the network supports, in micro-tokens.
    uint256 public constant MAX_TOTAL = 1 << 56;

    address public immutable gateway;
    IERC20Metadata public immutable token;

    /// @notice Deposits minus releases, in micro-tokens.
    uint64 public total;

    /// @notice The sequence number of the next deposit.
    uint64 public nextSequence;

    /// @param account an Ed25519 public key; zero if no account is credited
    /// @param amount in micro-tokens
    event Deposited(uint64 indexed sequence, bytes32 indexed account, address from, uint64 amount);

    /// @param amount in micro-tokens
    event Released(address indexed to, uint64 amount);

    /// @param amount in base units of the swept token
    event Swept(address indexed asset, address indexed to, uint256 amount);

    error OnlyGateway();
    error DecimalsNot18();
    error AccountMissing();
    error AccountIsAnAddress();
    error IsFrozen();
    error HandoverPending();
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

    /// @notice Add stake for an account. Reverts while the gateway is frozen, and while the vault
    /// has fewer tokens than it owes, because the deposit would then cover the losses of others.
    /// Also reverts while a handover is pending, because the next network would not credit it.
    /// @param account an Ed25519 public key. An EVM address is rejected, because nobody could use
    /// that account.
    /// @param amount in base units: a whole number of micro-tokens, and at least one token
    function deposit(bytes32 account, uint256 amount) external virtual {
        if (account == 0) revert AccountMissing();
        if (bytes12(account) == 0) revert AccountIsAnAddress();
        if (IGatewayStatus(gateway).frozenSince() != 0) revert IsFrozen();
        if (IGatewayStatus(gateway).handoverPending()) revert HandoverPending();
        _requireCovered();
        _take(account, amount);
    }

    /// @notice Add tokens to back stake that accounts received without a deposit.
    /// @param amount in base units: a whole number of micro-tokens, and at least one token
    function fund(uint256 amount) external virtual {
        _take(0, amount);
    }

    /// @param amount in micro-tokens
    function release(address to, uint64 amount) external onlyGateway {
        if (to == address(this)) revert ReleaseToVault();
        total -= amount;
        emit Released(to, amount);
        token.safeTransfer(to, amount * MICRO_TOKEN);
    }

    /// @notice Transfer out tokens of any kind that were sent without a deposit.
    /// @dev The stake is checked after the transfer, because a token may have several
    /// addresses.
    function sweep(IERC20Metadata asset, address to, uint256 amount) external onlyGateway {
        emit Swept(address(asset), to, amount);
        asset.safeTransfer(to, amount);
        _requireCovered();
    }

    function _requireCovered() private view {
        if (token.balanceOf(address(this)) < total * MICRO_TOKEN) revert StakeNotCovered();
    }

    /// @dev Compares the balance before and after the transfer, so the vault receives exactly
    /// the recorded amount even if the token makes re-entrant calls.
    function _take(bytes32 account, uint256 amount) private {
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

/// @title The vault for chains other than the main chain.
/// @notice Rejects deposits, because the network would not credit them to any account.
contract ClosedVault is StakeVault {
    constructor(address gateway_, IERC20Metadata token_) StakeVault(gateway_, token_) {}

    function deposit(bytes32, uint256) external pure override {
        revert NoStakeOnThisChain();
    }

    function fund(uint256) external pure override {
        revert NoStakeOnThisChain();
    }
}
