// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

/// @notice The gateway policy: delays, guards and the recovery set.
/// @param retry seconds for which a failing batch keeps its turn, once it is queued and next in
/// order
/// @param delay seconds for which a batch is delayed if it exceeds a limit or changes
/// permissions; 0 disables the delay
/// @param silence seconds without a certificate after which the recovery set may vote
/// @param notice seconds from the recovery set's decision until the new signers can take over
/// @param guards the addresses that can cancel a delayed batch or freeze the gateway, ascending
/// @param guardsNeeded the number of guards required for a decision
/// @param recovery the addresses of the recovery set, ascending
/// @param recoveryNeeded the number of those addresses required; more than half
struct Terms {
    uint32 retry;
    uint32 delay;
    uint32 silence;
    uint32 notice;
    address[] guards;
    uint8 guardsNeeded;
    address[] recovery;
    uint8 recoveryNeeded;
}

/// @notice The spending limit of one asset.
/// @param most the maximum that can be paid without delay; it replenishes over one day
struct Limit {
    uint112 most;
    uint112 spent;
    uint32 at;
}

/// @notice The first spending limit of an asset.
struct InitialLimit {
    address asset;
    uint112 most;
}

// Waits are bounded so that a policy cannot block all later decisions.
uint256 constant WAIT_MAX = 7 days;
uint256 constant SILENCE_MIN = 30 days;
uint256 constant NOTICE_MIN = 7 days;
uint256 constant GROUP_MAX = 32;

function areSound(Terms memory t) pure returns (bool) {
    uint256 count = t.recovery.length;
    if (t.retry > WAIT_MAX || t.delay > WAIT_MAX) return false;
    if (count != 0) {
        if (t.silence < SILENCE_MIN || t.notice < NOTICE_MIN) return false;
        // Otherwise two halves could restart each other's notice period indefinitely.
        if (t.recoveryNeeded <= count / 2) return false;
    }
    return isGroup(t.guards, t.guardsNeeded) && isGroup(t.recovery, t.recoveryNeeded);
}

/// @dev The addresses must ascend, so that no address counts twice.
function isGroup(address[] memory group, uint256 needed) pure returns (bool) {
    if (group.length > GROUP_MAX || needed > group.length) return false;
    address previous = address(0);
    for (uint256 i = 0; i < group.length; ++i) {
        address member = group[i];
        if (member <= previous || needed == 0) return false;
        previous = member;
    }
    return true;
}

/// @dev Both groups must ascend.
function overlap(address[] memory a, address[] memory b) pure returns (bool) {
    uint256 k = 0;
    for (uint256 i = 0; i < a.length; ++i) {
        while (k < b.length && b[k] < a[i]) ++k;
        if (k < b.length && b[k] == a[i]) return true;
    }
    return false;
}

function isAmong(address[] storage group, address who) view returns (bool) {
    for (uint256 i = 0; i < group.length; ++i) {
        if (group[i] == who) return true;
    }
    return false;
}

/// @dev Counts `amount` against the limit, or returns true if it does not fit. The spent amount
/// decays linearly, by the full limit per day.
function spend(Limit storage l, uint256 amount) returns (bool beyond) {
    uint256 most = l.most;
    uint256 again = (most * (block.timestamp - l.at)) / 1 days;
    uint256 spent = l.spent > again ? l.spent - again : 0;
    if (amount > most - spent) return true;
    l.spent = uint112(spent + amount);
    l.at = uint32(block.timestamp);
}
