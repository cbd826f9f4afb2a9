// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

/// @notice What waits at a gateway, and who beside the validators has a say there.
/// @param retry seconds that a failing batch is tried, once it is queued and next
/// @param delay seconds that a batch is held which goes beyond a limit or changes
/// powers; 0: none is
/// @param silence seconds without a certificate after which the recovery set may speak
/// @param notice seconds from then on until those whom it names may sign
/// @param guards who may stop what is held, ascending
/// @param guardsNeeded so many of them together
/// @param recovery the recovery set, ascending
/// @param recoveryNeeded so many of them together, more than half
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

/// @param most what may leave at once, and again in each day
struct Limit {
    uint112 most;
    uint112 spent;
    uint32 at;
}

// What is decided must not wait behind its deadline.
uint256 constant WAIT_MAX = 7 days;
uint256 constant SILENCE_MIN = 30 days;
uint256 constant NOTICE_MIN = 7 days;
uint256 constant GROUP_MAX = 32;

function areSound(Terms calldata t) pure returns (bool) {
    uint256 count = t.recovery.length;
    if (t.retry > WAIT_MAX || t.delay > WAIT_MAX) return false;
    if (count != 0) {
        if (t.silence < SILENCE_MIN || t.notice < NOTICE_MIN) return false;
        // Two halves could put off each other's notice for ever.
        if (t.recoveryNeeded <= count / 2) return false;
    }
    return isGroup(t.guards, t.guardsNeeded) && isGroup(t.recovery, t.recoveryNeeded);
}

/// @dev Ascending, so that nobody counts twice.
function isGroup(address[] calldata group, uint256 needed) pure returns (bool) {
    if (group.length > GROUP_MAX || needed > group.length) return false;
    address previous = address(0);
    for (uint256 i = 0; i < group.length; ++i) {
        address member = group[i];
        if (member <= previous || needed == 0) return false;
        previous = member;
    }
    return true;
}

function isAmong(address[] storage group, address who) view returns (bool) {
    for (uint256 i = 0; i < group.length; ++i) {
        if (group[i] == who) return true;
    }
    return false;
}

/// @dev What was spent is forgotten evenly, all of the limit within a day.
function spend(Limit storage l, uint256 amount) returns (bool beyond) {
    uint256 most = l.most;
    uint256 again = (most * (block.timestamp - l.at)) / 1 days;
    uint256 spent = l.spent > again ? l.spent - again : 0;
    if (amount > most - spent) return true;
    l.spent = uint112(spent + amount);
    l.at = uint32(block.timestamp);
}
