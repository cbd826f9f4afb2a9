// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {Initializable} from "@openzeppelin/contracts/proxy/utils/Initializable.sol";
import {MessageHashUtils} from "@openzeppelin/contracts/utils/cryptography/MessageHashUtils.sol";
import {QuorumVerifier} from "./QuorumVerifier.sol";
import {Limit, Terms, isAmong} from "./Terms.sol";

/// @title The storage, events and errors of the gateway.
/// @notice `GovernanceGateway` and `GatewaySafeguards` both run on the proxy's storage, so both
/// inherit it from here. In identifiers, "members" are the gateway signers, "held" means
/// delayed, and "terms" are the gateway policy.
/// @dev Upgrades must append state variables and never reorder them.
abstract contract GatewayState is QuorumVerifier, Initializable {
    struct AnchorRecord {
        bytes32 checkpoint;
        bytes32 stateRoot;
        bytes32 outcomeRoot;
    }

    /// @param queuedAt the time at which the batch was queued or delayed; otherwise 0
    /// @param heldUntil the time from which a delayed batch can be executed; otherwise 0
    /// @param ahead true if the batch was accepted out of order and `nextNonce` has not yet
    /// reached it
    /// @param signersRound the value of `signersRound` when the batch was queued
    /// @param freezesLifted the number of freezes that had ended when the batch was delayed
    /// @param outlivesDeadline false for a batch that version 2 delayed. Such a batch keeps its
    /// deadline, so that an upgrade does not revive a batch that has expired.
    /// @param urgent true for a delayed emergency batch, release of stake or request for guards
    /// @param retriedUntil for a delayed batch that is set aside, the time from which a failure
    /// is final; otherwise 0
    struct Wait {
        uint64 queuedAt;
        uint64 heldUntil;
        bool ahead;
        uint32 signersRound;
        uint32 freezesLifted;
        bool outlivesDeadline;
        bool urgent;
        uint40 retriedUntil;
    }

    /// @dev The neighbours in a list of batches: a nonce plus 1, or 0 at an end of the list.
    /// `previousSettledAt` is the last time at which a predecessor left the list; otherwise 0.
    struct Link {
        uint64 previous;
        uint64 next;
        uint64 previousSettledAt;
    }

    /// @param onArrival true if the batch used up a retry period before its delay
    /// @param lastImmediateCall the value of that variable when the batch was first set aside
    struct Failure {
        bool onArrival;
        uint64 lastImmediateCall;
    }

    /// @param firstAt the time of the first submission
    /// @param heldAt the time of the latest submission
    /// @param until the end of the delay
    /// @param freezeRound the value of `freezeRound` at the latest submission
    struct Rotation {
        uint64 firstAt;
        uint64 heldAt;
        uint64 until;
        uint32 freezeRound;
    }

    /// @param number the value of `guardsRequests` that identifies this request in votes
    /// @param from the time from which it can be completed; 0 until the recovery set approves
    struct GuardsRequest {
        uint64 number;
        uint64 from;
        uint32 signersRound;
        uint32 groupsRound;
    }

    struct TimedVote {
        uint64 lapsesAt;
        uint64 round;
    }

    /// @param network zero if the network does not change
    /// @param guards empty if the guards do not change
    struct Succession {
        bytes32 network;
        uint64 nonce;
        uint8 guardsNeeded;
        address[] guards;
    }

    /// @param from the end of the notice period; 0 if no handover is pending
    struct HandOver {
        bytes32 network;
        bytes32 members;
        uint64 epoch;
        uint64 nonce;
        uint64 from;
    }

    string internal constant DOMAIN_NAME = "BCAI Governance";
    string internal constant DOMAIN_VERSION = "1";
    bytes32 private constant DOMAIN_TYPE = keccak256(
        "EIP712Domain(string name,string version,uint256 chainId,address verifyingContract)"
    );
    bytes32 private constant SALTED_DOMAIN_TYPE = keccak256(
        "EIP712Domain(string name,string version,uint256 chainId,address verifyingContract,"
        "bytes32 salt)"
    );

    /// @notice The nonce of the next batch to be settled.
    uint64 public nextNonce;

    /// @notice The height of the latest anchor.
    uint64 public lastAnchor;

    /// @notice The time of the signers' last activity. The silence period starts here.
    uint64 public heard;

    address payable public treasury;
    address public vault;
    address public parameters;

    /// @dev The anchor at each height (see `_key`); zeros if there is no anchor.
    mapping(uint256 key => AnchorRecord) internal anchors;

    /// @dev The digest of the queued or delayed batch with each nonce (see `_key`).
    mapping(uint256 key => bytes32) internal digests;

    /// @notice Whether emergency batches may call a function of a target.
    mapping(address target => mapping(bytes4 selector => bool)) public emergencyAllowed;

    /// @dev The queue and delay state of each nonce (see `_key`).
    mapping(uint256 key => Wait) internal waiting;

    /// @notice Spending limits in base units. The key is zero for the native coin, the token's
    /// address for a token, and the vault's address for stake. Every payment of an asset
    /// without a limit is delayed.
    mapping(address asset => Limit) public limits;

    /// @dev The guards that have voted to cancel the delayed batch with each nonce (see `_key`).
    mapping(uint256 key => mapping(address guard => bool)) internal stopVotes;

    /// @notice The time of each guard's last `stopAll`, which counts as a vote to cancel every
    /// batch delayed up to that time.
    mapping(address guard => uint256) public stoppingAll;

    /// @dev Each recovery address's vote for a takeover (see `_vote`).
    mapping(address member => bytes32) internal wanted;

    Terms internal current;

    /// @notice The time at which `nextNonce` last changed.
    uint64 public nextSince;

    /// @dev The numbers of delayed batches, and of batches accepted out of order.
    uint32 internal heldCount;
    uint32 internal aheadCount;

    /// @notice The time from which the pending recovery can be completed; 0 if none is pending.
    uint64 public recoveryFrom;
    uint64 public recoveryEpoch;
    bytes32 public recoveryMembers;

    /// @notice Batches delayed up to this time are cancelled, even if the guards change later.
    uint256 public stoppedUpTo;

    // ---- Appended in version 3. Zero is the correct value of each variable after an upgrade.

    /// @dev The genesis hash of the network; zero if the gateway is not bound.
    bytes32 internal network;

    /// @dev Whether `network` is the salt of the EIP-712 domain.
    bool internal salted;

    /// @notice The time at which the guards froze the gateway; 0 if it is not frozen.
    uint64 public frozenSince;

    /// @dev The number of handovers so far.
    uint32 internal handovers;

    /// @dev Counters that invalidate votes and records: the number of changes of the signers,
    /// the number of changes of the guards or the recovery set, and the number of times that a
    /// freeze has begun or ended.
    uint32 internal signersRound;
    uint32 internal groupsRound;
    uint32 internal freezeRound;

    /// @dev The first nonce of the current network, and the vault's counters at its handover.
    uint64 internal firstNonce;
    uint64 internal firstSequence;
    uint64 internal firstTotal;

    /// @dev The end of the list in `links`: a nonce plus 1, or 0 if the list is empty.
    uint64 internal lastLinked;

    /// @dev The numbers of `RotationHeld` and `GuardsRequested` events since the last handover.
    uint64 internal rotationsHeld;
    uint64 internal guardsRequests;

    /// @dev Counters that invalidate the votes for a recovery, and the guards' votes against it.
    uint32 internal recoveryRound;
    uint32 internal oppositionRound;

    /// @dev The delayed batches that call the gateway, in order of arrival (see `_key`).
    mapping(uint256 key => Link) internal links;

    /// @dev Certified rotations, by the hash of `signersRound` and the new signers.
    mapping(bytes32 id => Rotation) internal rotations;

    /// @dev Requests to replace the guards, by the hash of the new guards and their threshold.
    mapping(bytes32 id => GuardsRequest) internal requests;

    /// @dev The request that the delayed batch with each nonce has made (see `_key`).
    mapping(uint256 key => bytes32 id) internal requestOf;

    mapping(address guard => TimedVote) internal freezeVotes;

    /// @dev Each address's latest vote of each kind (see `_vote`).
    mapping(address guard => bytes32) internal guardRotationVotes;
    mapping(address member => bytes32) internal recoveryRotationVotes;
    mapping(address guard => bytes32) internal oppositionVotes;
    mapping(address member => bytes32) internal requestVotes;

    /// @dev What the pending recovery changes apart from the signers.
    Succession internal recoveryPlan;

    HandOver internal handover;

    /// @dev The highest epoch that each network has had while salted, as of the last recovery or
    /// handover.
    mapping(bytes32 network => uint64) internal reached;

    /// @dev The highest epoch that the current network had before the last handover; 0 if that
    /// handover was its first.
    uint64 internal epochBeforeHandover;

    // ---- Appended in version 4. Zero is the correct value of each variable after an upgrade.

    /// @dev The end of the list in `turns`: a nonce plus 1, or 0 if the list is empty.
    uint64 internal lastTurn;

    /// @dev The highest nonce of an executed batch with calls, plus 1; otherwise 0. The first
    /// counts emergency batches and those that ran in their turn, and the second all others.
    uint64 internal lastCall;
    uint64 internal lastImmediateCall;

    /// @dev The delayed batches for which later batches wait, in order of arrival (see `_key`).
    mapping(uint256 key => Link) internal turns;

    /// @dev The failures of the delayed batch with each nonce (see `_key`).
    mapping(uint256 key => Failure) internal failures;

    /// @dev True while a batch is executing.
    bool internal transient running;

    /// @dev True while a delayed batch is executing in its turn, and so without limits.
    bool internal transient released;

    /// @param digest zero if the nonce was cancelled before the gateway received its batch
    event Settled(uint64 indexed nonce, bytes32 indexed digest, uint8 outcome, bytes reason);

    /// @notice Emitted after the event above, for clients written for the first release.
    event Settled(uint64 indexed nonce, uint8 outcome, bytes reason);
    event Held(uint64 indexed nonce, bytes32 indexed digest, uint64 until);

    /// @notice A failing batch lets later batches pass, and can be retried under its nonce.
    /// @param until the time from which a failure is final
    event SetAside(uint64 indexed nonce, uint64 until, bytes reason);

    /// @notice Precedes `Settled` if the signers, and not the guards, cancelled the batch.
    event CancelledByCertificate(uint64 indexed nonce);
    event Stopping(uint64 indexed nonce, address indexed guard);
    event StoppingAll(address indexed guard);
    event RecoveryWanted(uint64 indexed epoch, bytes32 members, address indexed by);

    /// @param from the time from which the new signers can take over; 0 if activity of the
    /// current signers has cancelled the recovery
    event Recovering(uint64 indexed epoch, bytes32 members, uint64 from);
    event TermsSet(Terms terms);
    event LimitSet(address indexed asset, uint256 most);
    event Anchored(
        uint64 indexed height, bytes32 checkpoint, bytes32 stateRoot, bytes32 outcomeRoot
    );
    event AnchorDropped(uint64 indexed height);
    event Queued(uint64 indexed nonce, bytes32 digest);
    event EmergencyAllowed(address indexed target, bytes4 selector, bool allowed);
    event RotationHeld(uint64 indexed epoch, bytes32 members, uint64 until);

    /// @param guard a guard or a member of the recovery set
    event RotationApproval(bytes32 members, address indexed guard);
    event FreezeVote(address indexed guard, bool freeze);
    event Frozen(bool frozen);
    event RecoveryOpposed(address indexed guard);

    /// @notice Follows `Recovering` if the recovery also changes the network or the guards.
    event TakeoverNamed(
        bytes32 indexed network, uint64 nonce, address[] guards, uint8 guardsNeeded
    );

    /// @param from the end of the notice period; 0 if the handover has been called off
    event HandingOver(bytes32 indexed network, bytes32 members, uint64 from);
    event Bound(bytes32 indexed network, bool salted);
    event GuardsRequested(address[] guards, uint8 needed);

    /// @param nonce the nonce of the batch that made the request
    event GuardsRequestWithdrawn(uint64 indexed nonce);

    /// @param request keccak256 of the ABI encoding of the guards and their threshold
    event GuardsApproval(bytes32 request, address indexed by);

    error NotBoundToGateway(address owned);
    error OnlyGateway();
    error RelayerHasCode();
    error NonceNotNext(uint64 next);
    error EpochNotCurrent(uint64 epoch);
    error DeadlinePassed(uint64 deadline);
    error NotQueued(uint64 nonce);
    error HeightNotAhead(uint64 last);
    error GasTooLow();
    error AlreadyRunning();
    error EpochNotNext(uint64 epoch);
    error RotationNeedsKeyProof();
    error NotOfRecoverySet();
    error HeldUntil(uint64 until);
    error NotHeld(uint64 nonce);
    error BlocksNothing(uint64 nonce);
    error NotAGuard();
    error TooEarly(uint64 from);
    error NobodyNamed();
    error TermsRefused();
    error IsFrozen();
    error NotFrozen();
    error GroupsOverlap();
    error AlreadyBound(bytes32 network);
    error BindingRefused();

    /// @notice The network has already reached this epoch at this gateway, and must start above it.
    error WouldReplay(uint64 epoch);

    /// @notice An earlier delayed batch must be settled or set aside first.
    error WaitsFor(uint64 nonce);

    /// @param until the time from which a failure counts; 0 if the batch must be queued first
    error StillTried(uint64 until, bytes reason);

    /// @dev Raised by `run` if the batch would succeed but must be delayed.
    error BeyondLimit();

    /// @dev The next four errors appear as the reason of a failed batch.
    error CodeChanged(address target);
    error Overtaken(uint64 by);
    error NotTrue(address target);
    error EmergencyNotAllowed(address target, bytes4 selector);

    /// @dev The reason that validators report if a different batch was settled with the nonce.
    error NonceTaken(bytes32 digest);

    /// @dev Raised by `run` if an action fails, to distinguish that from running out of gas.
    error ActionFailed(bytes reason);

    modifier onlySelf() {
        _requireSelf();
        _;
    }

    /// @dev Keeps the target of an action from changing the gateway in the middle of a batch.
    modifier notRunning() {
        _requireNotRunning();
        _;
    }

    constructor() {
        _disableInitializers();
    }

    /// @dev The storage key of a nonce or an anchor height. A handover starts with unused keys,
    /// because the next network may use the same numbers. Before the first handover, the key is
    /// the number itself, as in earlier versions.
    function _key(uint64 number) internal view returns (uint256) {
        return (uint256(handovers) << 64) | number;
    }

    /// @dev The EIP-712 digest of a message for this gateway.
    function _digest(bytes32 structHash) internal view returns (bytes32) {
        return _digestFor(structHash, block.chainid, address(this), salted);
    }

    function _digestFor(bytes32 structHash, uint256 chain, address gateway, bool withSalt)
        internal
        view
        returns (bytes32)
    {
        bytes memory domain = abi.encode(
            withSalt ? SALTED_DOMAIN_TYPE : DOMAIN_TYPE,
            keccak256(bytes(DOMAIN_NAME)),
            keccak256(bytes(DOMAIN_VERSION)),
            chain,
            gateway
        );
        if (withSalt) domain = abi.encodePacked(domain, network);
        return MessageHashUtils.toTypedDataHash(keccak256(domain), structHash);
    }

    /// @dev Records activity of the signers, which cancels a pending recovery unless the gateway
    /// is frozen. Each certificate counts only once, so replaying it cannot postpone a recovery.
    function _hear() internal {
        heard = uint64(block.timestamp);
        if (frozenSince == 0) _endRecovery();
    }

    function _endRecovery() internal {
        if (recoveryFrom == 0) return;
        recoveryFrom = 0;
        emit Recovering(epoch, membersHash, 0);
    }

    function _requireSelf() internal view {
        if (msg.sender != address(this)) revert OnlyGateway();
    }

    function _requireNotRunning() internal view {
        if (running) revert AlreadyRunning();
    }

    function _requireNotFrozen() internal view {
        if (frozenSince != 0) revert IsFrozen();
    }

    function _requireGuard() internal view {
        if (!isAmong(current.guards, msg.sender)) revert NotAGuard();
    }
}
