// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {GatewayState} from "./GatewayState.sol";

/// @title The order of delayed batches (SPEC contracts 3).
/// @dev Part of `GovernanceGateway`. Two lists have delayed batches in the order of their arrival.
/// `turns` has all except releases of stake, and binds those that are not urgent. `links` has
/// those that call the gateway, and binds urgent batches too, because an earlier decision could
/// otherwise overwrite them. A batch leaves both lists when it is settled or yields.
abstract contract GatewayOrder is GatewayState {
    function _joinOrder(uint64 nonce, bool callsGateway) internal {
        lastTurn = _append(turns, lastTurn, nonce);
        if (callsGateway) lastLinked = _append(links, lastLinked, nonce);
    }

    function _leaveOrder(uint64 nonce) internal {
        lastTurn = _remove(turns, lastTurn, nonce);
        lastLinked = _remove(links, lastLinked, nonce);
    }

    function _requireTurn(uint64 nonce) internal view {
        uint64 previous = _predecessor(nonce);
        if (previous != 0) revert WaitsFor(previous - 1);
    }

    /// @dev The nonce of the batch for which this batch waits, plus 1; otherwise 0.
    function _predecessor(uint64 nonce) internal view returns (uint64 previous) {
        previous = links[_key(nonce)].previous;
        if (_blocks(previous)) return previous;
        previous = turns[_key(nonce)].previous;
        if (!_blocks(previous) || _leadsToUrgent(nonce)) return 0;
    }

    function _hasSuccessor(uint64 nonce) internal view returns (bool) {
        return turns[_key(nonce)].next != 0 || links[_key(nonce)].next != 0;
    }

    /// @dev The time since which a delayed batch that has its turn has been executable.
    function _turnSince(uint64 nonce) internal view returns (uint64 since) {
        since = _wait(nonce).heldUntil;
        uint64 unblocked = links[_key(nonce)].previousSettledAt;
        if (unblocked > since) since = unblocked;
        unblocked = turns[_key(nonce)].previousSettledAt;
        if (unblocked > since && !_leadsToUrgent(nonce)) since = unblocked;
    }

    /// @dev Records the execution of a batch with calls.
    function _noteCall(uint64 nonce, bool emergency) internal {
        if (!released && !emergency) lastImmediateCall = nonce + 1;
        else if (lastCall <= nonce) lastCall = nonce + 1;
    }

    /// @dev The nonce of a call that has overtaken a batch that is set aside; otherwise 0. An
    /// ordinary call that ran within the limits before the batch was set aside does not count,
    /// because it would have preceded the batch without a failure too. Such calls execute in
    /// nonce order, so the last has the highest nonce.
    function _overtakenBy(uint64 nonce) internal view returns (uint64) {
        if (lastCall > nonce) return lastCall - 1;
        uint64 last = lastImmediateCall;
        return last > nonce && last != failures[_key(nonce)].lastImmediateCall ? last - 1 : 0;
    }

    /// @dev Whether `stopAll` or the end of a freeze has cancelled a delayed batch.
    function _isStoppedInBulk(uint64 nonce) internal view returns (bool) {
        Wait storage w = _wait(nonce);
        return w.queuedAt <= stoppedUpTo || w.freezesLifted != freezeRound / 2;
    }

    function _wait(uint64 nonce) internal view returns (Wait storage) {
        return waiting[_key(nonce)];
    }

    /// @dev If the previous batch was stopped in bulk, so were all batches before it.
    function _blocks(uint64 previous) private view returns (bool) {
        return previous != 0 && !_isStoppedInBulk(previous - 1);
    }

    /// @dev Whether the batch is urgent, or an urgent batch that is due would inherit its wait.
    /// The loop needs no bound, because it does not run for a batch that succeeds in its turn.
    function _leadsToUrgent(uint64 nonce) internal view returns (bool) {
        for (uint64 entry = nonce + 1; entry != 0; entry = links[_key(entry - 1)].next) {
            Wait storage w = _wait(entry - 1);
            if (w.urgent && w.heldUntil <= block.timestamp) return true;
        }
        return false;
    }

    /// @dev Returns the new end of the list.
    function _append(mapping(uint256 => Link) storage list, uint64 last, uint64 nonce)
        private
        returns (uint64)
    {
        if (last != 0) {
            list[_key(nonce)].previous = last;
            list[_key(last - 1)].next = nonce + 1;
        }
        return nonce + 1;
    }

    /// @dev Returns the new end of the list. Changes nothing if the batch is not in the list.
    function _remove(mapping(uint256 => Link) storage list, uint64 last, uint64 nonce)
        private
        returns (uint64)
    {
        Link memory link = list[_key(nonce)];
        if (link.previous != 0) list[_key(link.previous - 1)].next = link.next;
        if (link.next != 0) {
            Link storage next = list[_key(link.next - 1)];
            (next.previous, next.previousSettledAt) = (link.previous, uint64(block.timestamp));
        }
        delete list[_key(nonce)];
        return last == nonce + 1 ? link.previous : last;
    }
}
