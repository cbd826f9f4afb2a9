// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {GatewayState} from "./GatewayState.sol";
import {Limit, Terms, areSound, isAmong, isGroup, overlap} from "./Terms.sol";

/// @title The gateway policy: changes to it, freezes, and the replacement of the guards.
/// @dev Part of `GatewaySafeguards`.
abstract contract GatewayPolicy is GatewayState {
    /// @dev The bits of `amendTerms`.
    uint8 private constant RETRY = 1;
    uint8 private constant DELAY = 2;
    uint8 private constant SILENCE = 4;
    uint8 private constant NOTICE = 8;
    uint8 private constant GUARDS = 16;
    uint8 private constant RECOVERY = 32;
    uint8 internal constant ALL_FIELDS = 63;

    uint64 private constant FREEZE_VOTE_LIFETIME = 7 days;

    /// @dev How long guards can block the signers if there is no recovery set to decide.
    uint64 internal constant DEADLOCK_MAX = 90 days;

    function terms() external view returns (Terms memory) {
        return current;
    }

    /// @notice Replace the gateway policy. Callable only by an action of a batch.
    function setTerms(Terms memory t) external onlySelf {
        _amendTerms(ALL_FIELDS, t);
    }

    /// @notice Change some fields of the gateway policy, so that decisions about different
    /// fields do not undo each other. Callable only by an action of a batch.
    /// @param fields the sum of 1 (retry), 2 (delay), 4 (silence), 8 (notice), 16 (the guards and
    /// their threshold) and 32 (the recovery set and its threshold)
    function amendTerms(uint8 fields, Terms memory t) external onlySelf {
        if (fields == 0 || fields > ALL_FIELDS) revert TermsRefused();
        _amendTerms(fields, t);
    }

    /// @notice Set the spending limit of an asset. Callable only by an action of a batch.
    function setLimit(address asset, uint112 most) external onlySelf {
        _setLimit(asset, most);
    }

    /// @notice Vote as a guard to freeze the gateway. While it is frozen, no batch is executed
    /// and no anchor is stored. A vote lapses after seven days.
    function freeze() external notRunning {
        _requireNotFrozen();
        if (!_voteOnFreeze(true)) return;
        // A recovery that began after silence must not inherit the rules of a freeze.
        _endRecovery();
        frozenSince = uint64(block.timestamp);
        ++freezeRound;
        emit Frozen(true);
    }

    /// @notice Vote as a guard to lift the freeze. That cancels all delayed batches and
    /// rotations, and a pending recovery or handover.
    function unfreeze() external notRunning {
        if (frozenSince == 0) revert NotFrozen();
        if (_voteOnFreeze(false)) _liftFreeze();
    }

    /// @notice Replace the guards. Callable only by an action of a batch. If it is the only
    /// action of a batch that is delayed, it also becomes a request that the guards cannot
    /// cancel (see `completeGuards`).
    function replaceGuards(address[] memory guards, uint8 needed) external onlySelf {
        _setGuards(guards, needed);
    }

    /// @dev Called by the gateway when it delays such a batch. An action cannot call it, because
    /// actions execute only while `running` is set.
    /// @param arguments the ABI-encoded arguments of `replaceGuards`, which a trial has accepted
    function recordGuardsRequest(uint64 nonce, bytes calldata arguments)
        external
        onlySelf
        notRunning
    {
        (address[] memory guards, uint8 needed) = abi.decode(arguments, (address[], uint8));
        bytes32 id = _requestId(guards, needed);
        requestOf[_key(nonce)] = id;
        ++guardsRequests;
        emit GuardsRequested(guards, needed);
        if (_isOpen(requests[id])) return;
        uint64 from = current.recovery.length == 0 ? uint64(block.timestamp) + DEADLOCK_MAX : 0;
        requests[id] = GuardsRequest(guardsRequests, from, signersRound, groupsRound);
    }

    /// @notice Vote as a member of the recovery set for a request to replace the guards. The
    /// notice period starts once `recoveryNeeded` members have voted.
    function approveGuards(address[] memory guards, uint8 needed) external notRunning {
        _requireRecoveryMember();
        bytes32 id = _requestId(guards, needed);
        GuardsRequest storage request = requests[id];
        if (!_isOpen(request)) revert NobodyNamed();
        emit GuardsApproval(id, msg.sender);
        bool approved = _recoverySetVotes(requestVotes, id, request.number);
        if (approved && request.from == 0) request.from = uint64(block.timestamp) + current.notice;
    }

    /// @return requested whether the signers' request for these guards is open
    /// @return from the time from which it can be completed; 0 if it is not approved yet
    function guardsFrom(address[] memory guards, uint8 needed)
        public
        view
        returns (bool requested, uint64 from)
    {
        GuardsRequest storage request = requests[_requestId(guards, needed)];
        if (_isOpen(request)) return (true, request.from);
    }

    /// @notice Install the guards that the signers requested, and lift a freeze.
    function completeGuards(address[] memory guards, uint8 needed) external notRunning {
        (, uint64 from) = guardsFrom(guards, needed);
        _requireDue(from);
        _liftFreeze();
        _setGuards(guards, needed);
    }

    /// @dev Sets the policy to `t`, except for the fields that are not in `fields`. An upgraded
    /// gateway whose groups overlap can still change its other fields.
    function _amendTerms(uint8 fields, Terms memory t) internal {
        Terms memory old = current;
        if (fields & RETRY == 0) t.retry = old.retry;
        if (fields & DELAY == 0) t.delay = old.delay;
        if (fields & SILENCE == 0) t.silence = old.silence;
        if (fields & NOTICE == 0) t.notice = old.notice;
        if (fields & GUARDS == 0) (t.guards, t.guardsNeeded) = (old.guards, old.guardsNeeded);
        if (fields & RECOVERY == 0) {
            (t.recovery, t.recoveryNeeded) = (old.recovery, old.recoveryNeeded);
        }
        if (!areSound(t)) revert TermsRefused();
        if (fields & (GUARDS | RECOVERY) != 0) {
            if (overlap(t.guards, t.recovery)) revert GroupsOverlap();
            ++groupsRound;
        }
        _hear();
        current = t;
        emit TermsSet(t);
    }

    function _setGuards(address[] memory guards, uint8 needed) internal {
        Terms memory t;
        (t.guards, t.guardsNeeded) = (guards, needed);
        _amendTerms(GUARDS, t);
    }

    /// @dev Reverts unless `_setGuards` would accept these guards.
    function _requireGuardsSound(address[] memory guards, uint8 needed) internal view {
        if (!isGroup(guards, needed)) revert TermsRefused();
        if (overlap(guards, current.recovery)) revert GroupsOverlap();
    }

    function _setLimit(address asset, uint112 most) internal {
        limits[asset] = Limit(most, 0, uint32(block.timestamp));
        emit LimitSet(asset, most);
    }

    /// @dev Does nothing if the gateway is not frozen. Advancing `freezeRound` cancels the
    /// delayed batches and rotations, whose delay may have passed without anybody watching.
    function _liftFreeze() internal {
        if (frozenSince == 0) return;
        frozenSince = 0;
        ++freezeRound;
        _endHandOver();
        // The signers could not anchor during the freeze, so their silence starts now.
        _hear();
        emit Frozen(false);
    }

    function _endHandOver() internal {
        if (handover.from == 0) return;
        handover.from = 0;
        emit HandingOver(handover.network, handover.members, 0);
    }

    /// @dev Records the caller's vote as a guard, and returns whether enough guards agree.
    function _guardsVote(mapping(address => bytes32) storage votes, bytes32 subject, uint256 round)
        internal
        returns (bool)
    {
        return _vote(votes, current.guards, subject, round) >= current.guardsNeeded;
    }

    /// @dev The same for a member of the recovery set.
    function _recoverySetVotes(
        mapping(address => bytes32) storage votes,
        bytes32 subject,
        uint256 round
    ) internal returns (bool) {
        return _vote(votes, current.recovery, subject, round) >= current.recoveryNeeded;
    }

    function _requireRecoveryMember() internal view {
        if (!isAmong(current.recovery, msg.sender)) revert NotOfRecoverySet();
    }

    /// @param from the end of a waiting period; 0 if nothing is pending
    function _requireDue(uint64 from) internal view {
        if (from == 0) revert NobodyNamed();
        if (block.timestamp < from) revert TooEarly(from);
    }

    /// @dev Replaces the caller's vote, and returns the number of equal votes in the group. A
    /// vote is a hash that includes `round` and `groupsRound`, so it lapses when either changes.
    function _vote(
        mapping(address => bytes32) storage votes,
        address[] storage group,
        bytes32 subject,
        uint256 round
    ) private returns (uint256 agreed) {
        bytes32 vote = keccak256(abi.encode(subject, round, groupsRound));
        votes[msg.sender] = vote;
        for (uint256 i = 0; i < group.length; ++i) {
            if (votes[group[i]] == vote) ++agreed;
        }
    }

    /// @dev Records the caller's vote, and returns whether enough guards agree.
    function _voteOnFreeze(bool frozen) private returns (bool) {
        _requireGuard();
        uint64 round = (uint64(groupsRound) << 32) | freezeRound;
        freezeVotes[msg.sender] = TimedVote(uint64(block.timestamp) + FREEZE_VOTE_LIFETIME, round);
        emit FreezeVote(msg.sender, frozen);
        uint256 agreed = 0;
        for (uint256 i = 0; i < current.guards.length; ++i) {
            TimedVote storage vote = freezeVotes[current.guards[i]];
            if (vote.round == round && block.timestamp < vote.lapsesAt) ++agreed;
        }
        return agreed >= current.guardsNeeded;
    }

    /// @dev A rotation voids a request, because the former signers may have been thieves. A
    /// request that the recovery set has approved survives, because the guards could otherwise
    /// void it by approving any pending rotation.
    function _isOpen(GuardsRequest storage request) private view returns (bool) {
        if (request.number == 0 || request.groupsRound != groupsRound) return false;
        return
            request.signersRound == signersRound
                || (request.from != 0 && current.recovery.length != 0);
    }

    function _requestId(address[] memory guards, uint8 needed) private pure returns (bytes32) {
        return keccak256(abi.encode(guards, needed));
    }
}
