// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {IERC5267} from "@openzeppelin/contracts/interfaces/IERC5267.sol";
import {GatewayPolicy} from "./GatewayPolicy.sol";
import {Certificate} from "./QuorumVerifier.sol";
import {StakeVault} from "./StakeVault.sol";
import {InitialLimit, NOTICE_MIN, Terms, isAmong, overlap} from "./Terms.sol";
import {IGoverned} from "./Treasury.sol";

/// @notice Proof that a signer set has its keys: any message that signers with more than two
/// thirds of the weight have signed for a gateway, on any chain.
/// @param structHash the EIP-712 struct hash of that message
struct KeyProof {
    uint256 chain;
    address gateway;
    bytes32 structHash;
    Certificate c;
}

/// @notice The network that a new gateway serves.
/// @param network its genesis hash
/// @param salted whether that hash is the salt of the EIP-712 domain
/// @param nonce the nonce of its first batch
struct Binding {
    bytes32 network;
    bool salted;
    uint64 nonce;
}

/// @notice The initial state of a gateway.
struct Setup {
    bytes members;
    uint64 epoch;
    address payable treasury;
    address vault;
    address parameters;
    Terms terms;
    Binding binding;
    InitialLimit[] limits;
}

/// @notice What the recovery set votes for.
/// @param network the genesis hash of the network that adopts the gateway; zero keeps the network
/// @param nonce the first nonce of that network; ignored if `network` is zero
/// @param guards the new guards; empty keeps the guards
struct Takeover {
    bytes members;
    uint64 epoch;
    bytes32 network;
    uint64 nonce;
    address[] guards;
    uint8 guardsNeeded;
}

/// @title The functions that decide who controls the gateway.
/// @notice There are three parties: the signers, the guards and the recovery set. Any two of
/// them can overrule the third. Call these functions at the gateway's address.
/// @dev `GovernanceGateway` creates this contract and runs it with `delegatecall`. At its own
/// address it has no signers, guards or recovery set, so nobody can use it there.
contract GatewaySafeguards is GatewayPolicy {
    bytes32 private constant ROTATE_TYPE =
        keccak256("Rotate(uint64 epoch,bytes32 members,uint64 nextEpoch)");

    /// @dev The highest epoch or nonce at which a network can start. It leaves room to count on.
    uint64 private constant START_MAX = type(uint48).max;

    /// @notice Called by the proxy's constructor. The treasury, vault and parameters must
    /// already be bound to this gateway.
    function initialize(Setup calldata s) external initializer {
        _setMembers(s.members, s.epoch);
        _requireStart(s.epoch, s.binding.nonce);
        treasury = payable(_owned(s.treasury));
        vault = _owned(s.vault);
        parameters = _owned(s.parameters);
        _amendTerms(ALL_FIELDS, s.terms);
        for (uint256 i = 0; i < s.limits.length; ++i) {
            _setLimit(s.limits[i].asset, s.limits[i].most);
        }
        nextNonce = firstNonce = s.binding.nonce;
        if (s.binding.network != 0 || s.binding.salted) _bind(s.binding.network, s.binding.salted);
    }

    /// @notice Record the genesis hash of an upgraded gateway's network. The EIP-712 domain does
    /// not change, so existing signatures stay valid. Callable only by an action of a batch.
    function bind(bytes32 network_) external onlySelf {
        if (network != 0) revert AlreadyBound(network);
        _bind(network_, false);
    }

    // ---- Rotations

    /// @notice Replace the signers or their weights. The new signers must prove that they have
    /// their keys. If the policy has a delay or the gateway is frozen, the rotation is delayed.
    /// Submitting a pending rotation again completes it when it is due, and never postpones it.
    function rotate(
        bytes calldata members,
        uint64 nextEpoch,
        Certificate calldata c,
        KeyProof calldata proof
    ) external notRunning {
        if (nextEpoch != epoch + 1) revert EpochNotNext(epoch);
        bytes32 hash = keccak256(members);
        _requireQuorum(
            membersHash,
            _digest(keccak256(abi.encode(ROTATE_TYPE, epoch, hash, nextEpoch))),
            c,
            2,
            3
        );
        _requireMembers(members);
        _requireQuorum(hash, _digestOf(proof), proof.c, 2, 3);
        if (current.delay == 0 && frozenSince == 0) _rotate(members);
        else if (rotationFrom(hash) != 0) completeRotation(members);
        else _holdRotation(hash);
    }

    /// @notice The signature of the first release. Reverts with an error that names the missing
    /// argument.
    function rotate(bytes calldata, uint64, Certificate calldata) external pure {
        revert RotationNeedsKeyProof();
    }

    /// @notice The end of the delay of the pending rotation to these signers; 0 if there is no
    /// such rotation from the current signers, or if it has been stopped.
    function rotationFrom(bytes32 members) public view returns (uint64) {
        Rotation storage r = rotations[_rotationId(members)];
        return r.heldAt > stoppedUpTo && r.freezeRound == freezeRound ? r.until : 0;
    }

    /// @notice Complete a pending rotation after its delay. Without a recovery set, guards can
    /// block a rotation for at most 90 days from its first submission.
    function completeRotation(bytes calldata members) public notRunning {
        bytes32 hash = keccak256(members);
        uint64 firstAt = rotations[_rotationId(hash)].firstAt;
        if (firstAt == 0) revert NobodyNamed();
        if (current.recovery.length != 0 || block.timestamp < firstAt + DEADLOCK_MAX) {
            _requireNotFrozen();
            uint64 until = rotationFrom(hash);
            if (until == 0) revert NobodyNamed();
            if (block.timestamp < until) revert HeldUntil(until);
        }
        _rotate(members);
    }

    /// @notice Vote to complete a rotation immediately, even during a freeze. Either
    /// `guardsNeeded` guards or `recoveryNeeded` members of the recovery set are enough.
    /// @dev The recovery set can also approve a rotation that the guards have stopped. Otherwise
    /// the guards could keep a network's current validators away from the gateway, so that
    /// they could never request other guards.
    function approveRotation(bytes calldata members) external notRunning {
        bytes32 hash = keccak256(members);
        bytes32 id = _rotationId(hash);
        Rotation storage r = rotations[id];
        bool approved;
        if (isAmong(current.recovery, msg.sender) && !isAmong(current.guards, msg.sender)) {
            if (r.firstAt == 0) revert NobodyNamed();
            approved = _recoverySetVotes(recoveryRotationVotes, id, 0);
        } else {
            _requireGuard();
            if (rotationFrom(hash) == 0) revert NobodyNamed();
            // A guard's approval is for one submission, so stopping the rotation withdraws it.
            approved = _guardsVote(guardRotationVotes, id, (uint256(r.heldAt) << 32) | freezeRound);
        }
        emit RotationApproval(hash, msg.sender);
        if (approved) _rotate(members);
    }

    // ---- Recovery

    /// @notice The short form of `recoverWith`, which keeps the network and the guards.
    function recover(bytes calldata members, uint64 nextEpoch) external {
        Succession memory unchanged;
        _voteForRecovery(members, nextEpoch, unchanged);
    }

    /// @notice Vote as a member of the recovery set for a takeover, after the silence period or
    /// during a freeze. The notice period starts once `recoveryNeeded` members have voted for the
    /// same takeover. Without a freeze, the takeover cannot name guards, and activity of the
    /// current signers (see `_hear`) cancels it and its votes.
    function recoverWith(Takeover calldata t) external {
        Succession memory plan;
        if (t.network != 0) (plan.network, plan.nonce) = (t.network, t.nonce);
        if (t.guards.length != 0) (plan.guards, plan.guardsNeeded) = (t.guards, t.guardsNeeded);
        _voteForRecovery(t.members, t.epoch, plan);
    }

    /// @notice What the pending recovery changes apart from the signers; zeros and an empty list
    /// for what it keeps, or if no recovery is pending.
    function pendingTakeover() external view returns (Succession memory plan) {
        if (recoveryFrom != 0) plan = recoveryPlan;
    }

    /// @notice Carry out the recovery set's takeover after the notice period, and lift a freeze.
    function completeRecovery(bytes calldata members) external notRunning {
        _requireDue(recoveryFrom);
        if (keccak256(members) != recoveryMembers) revert MembersUnknown();
        Succession memory plan = recoveryPlan;
        // During a freeze, a rotation can advance the epoch without ending the recovery.
        if (plan.network != 0) _requireNoReplay(plan.network, recoveryEpoch);
        recoveryFrom = 0;
        _liftFreeze();
        if (plan.guards.length != 0) _setGuards(plan.guards, plan.guardsNeeded);
        _takeOver(members, recoveryEpoch, plan.network, plan.nonce);
    }

    /// @notice Vote as a guard to cancel the pending recovery and the pending handover.
    function stopRecovery() external notRunning {
        _requireGuard();
        if (recoveryFrom == 0 && handover.from == 0) revert NobodyNamed();
        emit RecoveryOpposed(msg.sender);
        if (!_guardsVote(oppositionVotes, 0, oppositionRound)) return;
        ++recoveryRound;
        _endRecovery();
        _endHandOver();
    }

    // ---- Handover

    /// @notice Start the notice period of a handover to another network. It replaces a pending
    /// handover; a `network_` of zero only calls that off. Callable only by an action of a batch.
    function handOver(bytes32 network_, bytes calldata members, uint64 epoch_, uint64 nonce)
        external
        onlySelf
    {
        _endHandOver();
        if (network_ == 0) return;
        _requireMembers(members);
        _requireStart(epoch_, nonce);
        _requireNoReplay(network_, epoch_);
        uint256 notice = current.notice > NOTICE_MIN ? current.notice : NOTICE_MIN;
        handover =
            HandOver(network_, keccak256(members), epoch_, nonce, uint64(block.timestamp + notice));
        ++oppositionRound;
        emit HandingOver(network_, handover.members, handover.from);
    }

    /// @notice Hand the gateway over after the notice period.
    function completeHandOver(bytes calldata members) external notRunning {
        _requireNotFrozen();
        HandOver memory h = handover;
        _requireDue(h.from);
        if (keccak256(members) != h.members) revert MembersUnknown();
        // A rotation may have advanced the epoch during the notice period.
        _requireNoReplay(h.network, h.epoch);
        handover.from = 0;
        _takeOver(members, h.epoch, h.network, h.nonce);
    }

    function _holdRotation(bytes32 members) private {
        Rotation storage r = rotations[_rotationId(members)];
        if (r.firstAt == 0) r.firstAt = uint64(block.timestamp);
        r.heldAt = uint64(block.timestamp);
        r.until = uint64(block.timestamp) + current.delay;
        r.freezeRound = freezeRound;
        ++rotationsHeld;
        emit RotationHeld(epoch + 1, members, r.until);
    }

    function _rotate(bytes calldata members) private {
        _hear();
        ++signersRound;
        _setMembers(members, epoch + 1);
    }

    function _voteForRecovery(bytes calldata members, uint64 nextEpoch, Succession memory plan)
        private
        notRunning
    {
        _requireRecoveryMember();
        _requireRecoverable(nextEpoch, plan);
        _requireMembers(members);
        bytes32 hash = keccak256(members);
        emit RecoveryWanted(nextEpoch, hash, msg.sender);
        bytes32 subject = _takeoverId(hash, nextEpoch, plan);
        // Without a freeze, a vote is valid for one period of silence.
        uint256 round = frozenSince == 0 ? heard : 0;
        round = (round << 64) | (uint256(freezeRound) << 32) | recoveryRound;
        if (!_recoverySetVotes(wanted, subject, round)) return;
        if (
            recoveryFrom != 0
                && subject == _takeoverId(recoveryMembers, recoveryEpoch, recoveryPlan)
        ) return;
        recoveryMembers = hash;
        recoveryEpoch = nextEpoch;
        recoveryPlan = plan;
        recoveryFrom = uint64(block.timestamp) + current.notice;
        ++oppositionRound;
        emit Recovering(nextEpoch, hash, recoveryFrom);
        if (plan.network != 0 || plan.guards.length != 0) {
            emit TakeoverNamed(plan.network, plan.nonce, plan.guards, plan.guardsNeeded);
        }
    }

    /// @dev During a freeze, a takeover that keeps the network may lower the epoch, because a thief
    /// may have advanced the gateway's epoch beyond that of the network. It cannot return to an
    /// epoch from before the last handover, because the nonces of that time may be open again.
    function _requireRecoverable(uint64 nextEpoch, Succession memory plan) private view {
        if (frozenSince != 0) {
            // Otherwise the same people could be two of the three parties.
            if (overlap(current.guards, current.recovery)) revert GroupsOverlap();
            _requireGuardsSound(plan.guards, plan.guardsNeeded);
        } else {
            _requireDue(heard + current.silence);
            if (plan.guards.length != 0) revert NotFrozen();
            if (plan.network == 0 && (nextEpoch <= epoch || nextEpoch - epoch > type(uint16).max)) {
                revert EpochNotAhead(epoch);
            }
        }
        _requireStart(nextEpoch, plan.nonce);
        if (plan.network != 0) _requireNoReplay(plan.network, nextEpoch);
        else if (nextEpoch <= epochBeforeHandover) revert WouldReplay(epochBeforeHandover);
    }

    /// @dev Installs signers without a rotation, and voids all votes and requests.
    /// @param network_ zero keeps the network
    function _takeOver(bytes calldata members, uint64 nextEpoch, bytes32 network_, uint64 nonce)
        private
    {
        if (salted) reached[network] = _reached(network);
        _endHandOver();
        _hear();
        ++signersRound;
        ++groupsRound;
        _setMembersAtAnyEpoch(members, nextEpoch);
        if (network_ == 0) return;
        ++handovers;
        epochBeforeHandover = reached[network_];
        nextNonce = firstNonce = nonce;
        nextSince = uint64(block.timestamp);
        (lastAnchor, heldCount, aheadCount, lastLinked) = (0, 0, 0, 0);
        (rotationsHeld, guardsRequests, lastTurn, lastCall, lastImmediateCall) = (0, 0, 0, 0, 0);
        firstSequence = StakeVault(vault).nextSequence();
        firstTotal = StakeVault(vault).total();
        emit IERC5267.EIP712DomainChanged();
        _bind(network_, true);
    }

    function _bind(bytes32 network_, bool salted_) private {
        if (network_ == 0) revert BindingRefused();
        (network, salted) = (network_, salted_);
        emit Bound(network_, salted_);
    }

    /// @dev A network that returns to the gateway must start with a new epoch, because its earlier
    /// certificates would otherwise be valid again. An unused nonce would not be enough, because
    /// rotations and anchors have no nonce.
    function _requireNoReplay(bytes32 network_, uint64 epoch_) private view {
        uint64 highest = _reached(network_);
        if (epoch_ <= highest) revert WouldReplay(highest);
    }

    /// @dev The highest epoch in the domain salted with `network_`; 0 if that domain is unused.
    function _reached(bytes32 network_) private view returns (uint64 highest) {
        highest = reached[network_];
        if (salted && network_ == network && epoch > highest) highest = epoch;
    }

    function _requireStart(uint64 epoch_, uint64 nonce) private pure {
        if (epoch_ == 0 || epoch_ > START_MAX || nonce > START_MAX) revert BindingRefused();
    }

    /// @dev The proof may have been signed for a gateway with or without a salt.
    function _digestOf(KeyProof calldata proof) private view returns (bytes32 digest) {
        digest = _digestFor(proof.structHash, proof.chain, proof.gateway, true);
        if (network == 0 || !_startsWithSignatureOf(digest, proof.c)) {
            digest = _digestFor(proof.structHash, proof.chain, proof.gateway, false);
        }
    }

    function _rotationId(bytes32 members) private view returns (bytes32) {
        return keccak256(abi.encode(signersRound, members));
    }

    function _takeoverId(bytes32 members, uint64 epoch_, Succession memory plan)
        private
        pure
        returns (bytes32)
    {
        return keccak256(abi.encode(members, epoch_, plan));
    }

    function _owned(address owned) private view returns (address) {
        if (IGoverned(owned).gateway() != address(this)) revert NotBoundToGateway(owned);
        return owned;
    }
}
