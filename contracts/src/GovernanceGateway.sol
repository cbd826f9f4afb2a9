// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {IERC5267} from "@openzeppelin/contracts/interfaces/IERC5267.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {UUPSUpgradeable} from "@openzeppelin/contracts/proxy/utils/UUPSUpgradeable.sol";
import {MerkleProof} from "@openzeppelin/contracts/utils/cryptography/MerkleProof.sol";
import {LowLevelCall} from "@openzeppelin/contracts/utils/LowLevelCall.sol";
import {movesAssets} from "./AssetCalls.sol";
import {GatewayOrder} from "./GatewayOrder.sol";
import {GatewayPolicy} from "./GatewayPolicy.sol";
import {Certificate} from "./QuorumVerifier.sol";
import {StakeVault} from "./StakeVault.sol";
import {spend} from "./Terms.sol";
import {Treasury} from "./Treasury.sol";

/// @notice One call of a chain batch.
/// @param value native coins sent with the call, taken from the treasury
/// @param gas the exact gas limit of the call. Bit 63 is not part of the limit: it requires
/// that the call returns true.
/// @param codeHash the required code hash of the target; zero accepts any code
struct Action {
    address target;
    uint256 value;
    bytes data;
    uint64 gas;
    bytes32 codeHash;
}

/// @notice A chain batch: calls that are executed atomically.
/// @param epoch the epoch of the signer set that signed the batch
/// @param deadline the last block timestamp at which the gateway accepts the batch
/// @param emergency requires more than 4/5 of the weight, and may call only functions that were
/// allowed with `allowEmergency`
struct Batch {
    uint64 epoch;
    uint64 nonce;
    uint64 deadline;
    bool emergency;
    Action[] actions;
}

/// @title The gateway, which executes certified chain batches and stores anchors.
/// @notice Anyone may relay a batch, because only its certificate authorises it. Batches are
/// accepted in nonce order, except for emergency batches, and each nonce is settled once. The
/// gateway owns the treasury, the parameters, the vault and itself.
/// @dev The functions that decide who controls the gateway are in `GatewaySafeguards`, because
/// one contract would exceed the code size limit (EIP-170). Callers reach them at the gateway's
/// address, through `fallback`.
contract GovernanceGateway is GatewayOrder, UUPSUpgradeable, IERC5267 {
    /// @dev The actions of a batch: only releases of stake, only payments from the treasury, a
    /// single `replaceGuards`, or anything else. The last two kinds are "calls".
    enum Kind {
        Releases,
        Payments,
        GuardsRequest,
        Other
    }

    bytes32 private constant ACTION_TYPE =
        keccak256("Action(address target,uint256 value,bytes data,uint64 gas,bytes32 codeHash)");
    bytes32 private constant BATCH_TYPE = keccak256(
        "Batch(uint64 epoch,uint64 nonce,uint64 deadline,bool emergency,Action[] actions)"
        "Action(address target,uint256 value,bytes data,uint64 gas,bytes32 codeHash)"
    );
    bytes32 private constant CANCEL_TYPE = keccak256("Cancel(uint64 epoch,uint64 nonce)");
    bytes32 private constant ANCHOR_TYPE = keccak256(
        "Anchor(uint64 epoch,uint64 height,bytes32 checkpoint,bytes32 stateRoot,bytes32 outcomeRoot)"
    );

    uint8 private constant EXECUTED = 1;
    uint8 private constant FAILED = 2;
    uint8 private constant CANCELLED = 3;

    /// @notice The contract version. Gateways of the first release lack this function.
    uint64 public constant version = 4;

    /// @dev How long a batch that is set aside can be retried, after its delay.
    uint64 private constant SET_ASIDE_PERIOD = 14 days;

    /// @dev The time for a last attempt after that period.
    uint64 private constant LAST_ATTEMPT_PERIOD = 1 days;

    /// @dev How long a batch that nobody executes keeps its turn; at least `Terms.retry`.
    uint64 private constant TURN_MAX = 7 days;

    /// @dev With a shorter `Terms.retry`, as on a test network, nothing is set aside.
    uint32 private constant SET_ASIDE_RETRY_MIN = 1 minutes;

    /// @dev The maximum distance of an emergency batch's nonce above `nextNonce`.
    uint64 private constant AHEAD_MAX = 1024;

    /// @dev The bit of `Action.gas` that requires a return value of true.
    uint64 private constant REQUIRE_TRUE = 1 << 63;

    uint256 private constant REASON_MAX = 256;
    /// @dev The gas cost of moving coins from or to a Safe through the treasury, with a margin.
    uint64 private constant PROVIDE_GAS = 150_000;
    /// @dev The overhead of a call: the value transfer, a new account, and the code after it.
    uint256 private constant CALL_GAS = 45_000;

    /// @notice The second half of the gateway's code.
    address public immutable safeguards;

    /// @param safeguards_ a deployed `GatewaySafeguards`. It has its own transaction, because
    /// under EIP-8037 both halves together need more gas than endpoints allow.
    constructor(address safeguards_) {
        safeguards = safeguards_;
    }

    /// @dev Accepts coins that an action sends back. `run` forwards them to the treasury.
    receive() external payable {}

    fallback(bytes calldata data) external returns (bytes memory) {
        (bool done, bytes memory result) = safeguards.delegatecall(data);
        if (!done) LowLevelCall.bubbleRevert(result);
        return result;
    }

    /// @notice Settle the next batch.
    function execute(Batch calldata batch, Certificate calldata c) external {
        bytes32 digest = batchDigest(batch);
        _requireCertified(batch, digest, c);
        uint64 until = _wait(batch.nonce).heldUntil;
        if (until != 0) revert HeldUntil(until);
        _settle(batch, digest);
    }

    /// @notice Verify a batch's certificate now, so that settling it later costs less gas. A
    /// rotation invalidates queued batches, so the new signers must certify them again. A batch
    /// must be queued before its failure can be recorded (see `Terms.retry`).
    function queue(Batch calldata batch, Certificate calldata c) external {
        if (batch.nonce < nextNonce) revert NonceNotNext(nextNonce);
        bytes32 digest = batchDigest(batch);
        _requireCertified(batch, digest, c);
        Wait storage w = _wait(batch.nonce);
        if (w.ahead) revert NonceNotNext(nextNonce);
        if (w.queuedAt == 0 || queued(batch.nonce) != digest) {
            digests[_key(batch.nonce)] = digest;
            w.signersRound = signersRound;
            w.queuedAt = uint64(block.timestamp);
        }
        emit Queued(batch.nonce, digest);
    }

    /// @notice Settle a queued batch that is next in order, or a delayed batch. A delayed batch
    /// remains valid after a rotation, because it has already been accepted.
    /// A delayed batch that the guards have stopped is settled as cancelled. A batch that is set
    /// aside can run before the end of its delay and before its turn, but only within the limits.
    function executeQueued(Batch calldata batch) external {
        Wait storage w = _wait(batch.nonce);
        uint64 until = w.heldUntil;
        if (until == 0 && batch.epoch != epoch) revert EpochNotCurrent(epoch);
        bytes32 digest = batchDigest(batch);
        if (queued(batch.nonce) != digest) revert NotQueued(batch.nonce);
        if (until != 0) {
            if (_isStopped(batch.nonce)) return _end(batch.nonce, digest, CANCELLED, "");
            _requireNotFrozen();
            bytes memory reason = _whyNotRetried(batch);
            if (reason.length != 0) return _end(batch.nonce, digest, FAILED, reason);
            if (w.retriedUntil == 0) {
                if (until > block.timestamp) revert HeldUntil(until);
                _requireTurn(batch.nonce);
            }
        }
        _settle(batch, digest);
    }

    /// @notice Set a delayed batch aside that has blocked later batches for a week. Otherwise a
    /// batch that fits into no transaction would block them for ever, because it never fails.
    function setAside(uint64 nonce) external notRunning {
        if (!_hasSuccessor(nonce)) revert BlocksNothing(nonce);
        _requireNotFrozen();
        _requireTurn(nonce);
        uint64 from = _turnSince(nonce) + TURN_MAX;
        if (block.timestamp < from) revert TooEarly(from);
        _leaveOrder(nonce);
        _setAside(nonce, block.timestamp, "");
    }

    /// @notice Cancel the next batch, or a delayed batch, with a certificate. If the batch has
    /// requested other guards, this withdraws the request, even if the batch is already settled.
    function cancel(uint64 nonce, Certificate calldata c) external notRunning {
        _requireTwoThirds(keccak256(abi.encode(CANCEL_TYPE, epoch, nonce)), c);
        bool withdrawn = _withdrawRequest(nonce);
        if (_wait(nonce).heldUntil == 0) {
            if (withdrawn) return;
            if (nonce != nextNonce) revert NonceNotNext(nextNonce);
            _advance();
        }
        emit CancelledByCertificate(nonce);
        _end(nonce, queued(nonce), CANCELLED, "");
    }

    /// @notice Vote as a guard to cancel a delayed batch. The batch is cancelled once
    /// `guardsNeeded` guards have voted.
    function stop(uint64 nonce) external {
        if (_wait(nonce).heldUntil == 0) revert NotHeld(nonce);
        _requireGuard();
        stopVotes[_key(nonce)][msg.sender] = true;
        emit Stopping(nonce, msg.sender);
        if (_isStopped(nonce)) _end(nonce, queued(nonce), CANCELLED, "");
    }

    /// @notice Vote as a guard to cancel all currently delayed batches and rotations, however
    /// many an attacker has submitted. Each batch is cancelled when someone tries to execute it.
    function stopAll() external {
        _requireGuard();
        stoppingAll[msg.sender] = block.timestamp;
        emit StoppingAll(msg.sender);
        address[] memory guards = current.guards;
        for (uint256 i = 0; i < guards.length; ++i) {
            uint256 time = stoppingAll[guards[i]];
            uint256 agreed = 0;
            for (uint256 k = 0; time > stoppedUpTo && k < guards.length; ++k) {
                if (stoppingAll[guards[k]] >= time) ++agreed;
            }
            if (agreed >= current.guardsNeeded) stoppedUpTo = time;
        }
    }

    /// @notice The state that a relayer polls, in one call: `nextNonce`, `lastAnchor`, `epoch`,
    /// the numbers of settled and of delayed batches, `recoveryFrom`, and the block timestamp.
    function standing() external view returns (uint256[7] memory) {
        uint256 settled = uint256(nextNonce) + aheadCount - heldCount;
        return [nextNonce, lastAnchor, epoch, settled, heldCount, recoveryFrom, block.timestamp];
    }

    /// @notice The safeguards' state that a node polls, in one call: `frozenSince`, the end of
    /// the notice period of a handover or 0, and the numbers of `RotationHeld` and of
    /// `GuardsRequested` events since the last handover.
    function safety() external view returns (uint256[4] memory) {
        return [uint256(frozenSince), handover.from, rotationsHeld, guardsRequests];
    }

    /// @notice Whether a handover, or a recovery that names a network, is pending.
    function handoverPending() external view returns (bool) {
        return handover.from != 0 || (recoveryFrom != 0 && recoveryPlan.network != 0);
    }

    /// @notice The network that the gateway serves: its genesis hash, whether that hash salts
    /// the EIP-712 domain, its first nonce, and the vault's `nextSequence` and `total` at the
    /// time of the handover.
    function binding() external view returns (bytes32, bool, uint64, uint64, uint64) {
        return (network, salted, firstNonce, firstSequence, firstTotal);
    }

    /// @inheritdoc IERC5267
    function eip712Domain()
        external
        view
        returns (bytes1, string memory, string memory, uint256, address, bytes32, uint256[] memory)
    {
        return (
            salted ? bytes1(0x1f) : bytes1(0x0f),
            DOMAIN_NAME,
            DOMAIN_VERSION,
            block.chainid,
            address(this),
            salted ? network : bytes32(0),
            new uint256[](0)
        );
    }

    /// @notice The digest of the queued or delayed batch with this nonce; otherwise zero.
    /// @dev A change of signers invalidates queued batches. Comparing epochs would not be enough,
    /// because a recovery during a freeze can return to an earlier epoch.
    function queued(uint64 nonce) public view returns (bytes32) {
        Wait storage w = _wait(nonce);
        if (w.heldUntil == 0 && w.signersRound != signersRound) return 0;
        return digests[_key(nonce)];
    }

    /// @notice The queue and delay state of a nonce (see `Wait`).
    function waits(uint64 nonce)
        external
        view
        returns (uint64 queuedAt, uint64 heldUntil, bool ahead)
    {
        Wait storage w = _wait(nonce);
        return (queued(nonce) == 0 ? 0 : w.queuedAt, w.heldUntil, w.ahead);
    }

    /// @notice For a batch that is set aside, the time from which a failure is final; otherwise 0.
    function retriedUntil(uint64 nonce) external view returns (uint64) {
        return _wait(nonce).retriedUntil;
    }

    /// @notice Whether a guard has voted to cancel the delayed batch with this nonce.
    function stopping(uint64 nonce, address guard) public view returns (bool) {
        return stopVotes[_key(nonce)][guard];
    }

    /// @notice The current network's anchor at a height; zeros if there is no anchor.
    function anchored(uint64 height)
        external
        view
        returns (bytes32 checkpoint, bytes32 stateRoot, bytes32 outcomeRoot)
    {
        AnchorRecord storage a = anchors[_key(height)];
        return (a.checkpoint, a.stateRoot, a.outcomeRoot);
    }

    /// @notice Store a checkpoint of the governance network.
    function anchor(
        uint64 height,
        bytes32 checkpoint,
        bytes32 stateRoot,
        bytes32 outcomeRoot,
        Certificate calldata c
    ) external {
        _requireNotFrozen();
        if (height <= lastAnchor) revert HeightNotAhead(lastAnchor);
        _requireTwoThirds(
            keccak256(abi.encode(ANCHOR_TYPE, epoch, height, checkpoint, stateRoot, outcomeRoot)), c
        );
        lastAnchor = height;
        anchors[_key(height)] = AnchorRecord(checkpoint, stateRoot, outcomeRoot);
        emit Anchored(height, checkpoint, stateRoot, outcomeRoot);
    }

    /// @notice Delete an anchor that was signed with stolen keys, and reset `lastAnchor` to
    /// `last`. Callable only by an action of a batch.
    function dropAnchor(uint64 height, uint64 last) external onlySelf {
        delete anchors[_key(height)];
        lastAnchor = last;
        emit AnchorDropped(height);
    }

    /// @notice Set whether emergency batches may call a function. Callable only by an action of
    /// a batch.
    function allowEmergency(address target, bytes4 selector, bool allowed) external onlySelf {
        emergencyAllowed[target][selector] = allowed;
        emit EmergencyAllowed(target, selector, allowed);
    }

    /// @notice Whether the outcome tree anchored at `height` contains this payload.
    /// @dev The root of an empty tree or a missing anchor is zero, which no proof can produce.
    function verifyOutcome(uint64 height, bytes calldata payload, bytes32[] calldata proof)
        external
        view
        returns (bool)
    {
        bytes32 root = anchors[_key(height)].outcomeRoot;
        bytes32 leaf = keccak256(abi.encode(keccak256(payload)));
        return MerkleProof.verifyCalldata(proof, root, leaf);
    }

    /// @notice The EIP-712 digest that the signers sign for a batch.
    function batchDigest(Batch calldata batch) public view returns (bytes32) {
        bytes32[] memory hashes = new bytes32[](batch.actions.length);
        for (uint256 i = 0; i < hashes.length; ++i) {
            Action calldata a = batch.actions[i];
            hashes[i] = keccak256(
                abi.encode(ACTION_TYPE, a.target, a.value, keccak256(a.data), a.gas, a.codeHash)
            );
        }
        return _digest(
            keccak256(
                abi.encode(
                    BATCH_TYPE,
                    batch.epoch,
                    batch.nonce,
                    batch.deadline,
                    batch.emergency,
                    keccak256(abi.encodePacked(hashes))
                )
            )
        );
    }

    /// @dev Executes the actions atomically: a revert here undoes all of them. Actions are also
    /// called by the gateway, so `running` prevents an action from executing a nested batch
    /// that nobody has reviewed. A batch that must be delayed is executed and then reverted, so
    /// that a simulation shows whether it would succeed.
    function run(Batch calldata batch) external onlySelf {
        _requireNotRunning();
        running = true;
        bool limited = !released && current.delay != 0;
        bool beyond = frozenSince != 0;
        for (uint256 i = 0; i < batch.actions.length; ++i) {
            Action calldata a = batch.actions[i];
            if (batch.emergency && !_isEmergencyAllowed(a)) {
                _fail(
                    abi.encodeWithSelector(EmergencyNotAllowed.selector, a.target, bytes4(a.data))
                );
            }
            // A call to an account without code would succeed and do nothing.
            if (
                (a.codeHash != 0 && a.codeHash != a.target.codehash)
                    || (a.data.length != 0 && a.target.code.length == 0)
            ) _fail(abi.encodeWithSelector(CodeChanged.selector, a.target));
            if (limited && !beyond) beyond = _isBeyond(a, _spend);
            if (a.value != 0) {
                _call(treasury, 0, PROVIDE_GAS, abi.encodeCall(Treasury.provide, (a.value)));
            }
            _call(a.target, a.value, a.gas, a.data);
        }
        if (beyond) revert BeyondLimit();
        if (address(this).balance != 0) _returnCoins();
        running = false;
    }

    /// @dev Sends the gateway's coins to the treasury. If that fails, they wait for the next
    /// batch, because a Safe that rejects coins could otherwise block every batch.
    function _returnCoins() private {
        address to = treasury;
        assembly ("memory-safe") {
            pop(call(PROVIDE_GAS, to, selfbalance(), 0, 0, 0, 0))
        }
    }

    /// @dev The caller must be an account without code. A contract could relay while a target
    /// is locked or its balances are manipulated, and so make an approved action fail.
    function _settle(Batch calldata batch, bytes32 digest) private {
        // solhint-disable-next-line avoid-tx-origin
        if (msg.sender != tx.origin || msg.sender.code.length != 0) revert RelayerHasCode();
        Wait storage w = _wait(batch.nonce);
        if (block.timestamp > batch.deadline && !w.outlivesDeadline) {
            revert DeadlinePassed(batch.deadline);
        }
        Kind kind = _kind(batch);
        uint64 failsFrom;
        if (w.heldUntil == 0) {
            failsFrom = _failsFrom(batch, digest, kind);
            _hear();
            _take(batch, w);
        }
        bool isDue = w.heldUntil != 0 && w.heldUntil <= block.timestamp;
        released = isDue && _predecessor(batch.nonce) == 0;
        try this.run(batch) {
            if (_makesCalls(kind)) _noteCall(batch.nonce, batch.emergency);
            _end(batch.nonce, digest, EXECUTED, "");
        } catch (bytes memory failure) {
            if (isDue) _requireTurn(batch.nonce);
            if (bytes4(failure) == BeyondLimit.selector) return _hold(batch, digest, kind);
            if (bytes4(failure) != ActionFailed.selector) revert GasTooLow();
            bytes memory reason;
            // The argument follows the length, the selector and the offset.
            assembly ("memory-safe") {
                reason := add(failure, 0x44)
            }
            if (w.heldUntil != 0) failsFrom = _delayedFailsFrom(batch.nonce, kind);
            if (failsFrom == 0 || block.timestamp < failsFrom) {
                revert StillTried(failsFrom, reason);
            }
            _recordFailure(batch, digest, kind, reason);
        }
        released = false;
    }

    /// @dev Lets later batches pass a batch that has failed beyond its retry period.
    function _recordFailure(Batch calldata batch, bytes32 digest, Kind kind, bytes memory reason)
        private
    {
        Wait storage w = _wait(batch.nonce);
        uint256 until = w.retriedUntil;
        // A failed release returns the stake, and the delay of a request for guards would be
        // useless without the trial that records it.
        bool isFinal = until != 0
            ? block.timestamp >= until
            : kind == Kind.Releases || kind == Kind.GuardsRequest
                || current.retry < SET_ASIDE_RETRY_MIN;
        if (isFinal) return _end(batch.nonce, digest, FAILED, reason);
        if (w.heldUntil == 0) {
            // It gets a turn after the earlier delayed batches, which may remove its obstacle.
            _hold(batch, digest, kind);
            failures[_key(batch.nonce)].onArrival = true;
            // A batch that is always delayed could not have run yet, so later calls must not end
            // it. An emergency is the exception, because its correction would have to wait for it.
            if (batch.emergency || !_isAlwaysDelayed(batch)) {
                _setAside(batch.nonce, w.heldUntil, reason);
            }
        } else {
            _leaveOrder(batch.nonce);
            _setAside(batch.nonce, block.timestamp, reason);
        }
    }

    /// @param from the start of the period, which a second call does not extend
    function _setAside(uint64 nonce, uint256 from, bytes memory reason) private {
        Wait storage w = _wait(nonce);
        if (w.retriedUntil == 0) {
            w.retriedUntil = uint40(from + SET_ASIDE_PERIOD);
            failures[_key(nonce)].lastImmediateCall = lastImmediateCall;
        }
        emit SetAside(nonce, w.retriedUntil, reason);
    }

    /// @dev Starts the delay of a batch. A request for guards must have passed a trial.
    function _hold(Batch calldata batch, bytes32 digest, Kind kind) private {
        Wait storage w = _wait(batch.nonce);
        if (w.heldUntil != 0) revert HeldUntil(w.heldUntil);
        ++heldCount;
        w.queuedAt = uint64(block.timestamp);
        w.heldUntil = uint64(block.timestamp) + current.delay;
        w.freezesLifted = freezeRound / 2;
        w.outlivesDeadline = true;
        w.urgent = _isUrgent(batch, kind);
        digests[_key(batch.nonce)] = digest;
        emit Held(batch.nonce, digest, w.heldUntil);
        if (kind != Kind.Releases) _joinOrder(batch.nonce, _callsGateway(batch));
        if (kind == Kind.GuardsRequest) {
            bytes calldata arguments = batch.actions[0].data[4:];
            GatewayPolicy(address(this)).recordGuardsRequest(batch.nonce, arguments);
        }
    }

    /// @dev Returns whether the batch had requested other guards. Forgetting that makes a
    /// cancellation count only once, so it cannot withdraw a later request for the same guards.
    function _withdrawRequest(uint64 nonce) private returns (bool) {
        bytes32 request = requestOf[_key(nonce)];
        if (request == 0) return false;
        delete requests[request];
        delete requestOf[_key(nonce)];
        emit GuardsRequestWithdrawn(nonce);
        return true;
    }

    /// @dev Returns the time from which a failure counts, or 0 if the batch must be queued
    /// first. The batch must have been executable for `retry` seconds, because otherwise anyone
    /// who can make it fail briefly could end it. A batch of stake releases fails immediately:
    /// the stake returns to its account, and anyone could otherwise block the queue by
    /// requesting a release that the token rejects.
    function _failsFrom(Batch calldata batch, bytes32 digest, Kind kind)
        private
        view
        returns (uint64)
    {
        Wait storage w = _wait(batch.nonce);
        uint32 retry = current.retry;
        if (retry == 0 || kind == Kind.Releases) return uint64(block.timestamp);
        uint64 since = w.queuedAt;
        if (since == 0 || queued(batch.nonce) != digest) return 0;
        if (!batch.emergency && since < nextSince) since = nextSince;
        return since + retry;
    }

    /// @dev The same for a delayed batch. An urgent batch does not wait for a second retry period
    /// of its predecessor.
    function _delayedFailsFrom(uint64 nonce, Kind kind) private view returns (uint64) {
        Wait storage w = _wait(nonce);
        uint64 from = _turnSince(nonce) + current.retry;
        if (w.retriedUntil > from && (block.timestamp < w.heldUntil || !_hasSuccessor(nonce))) {
            return w.retriedUntil;
        }
        if (kind == Kind.Releases || (failures[_key(nonce)].onArrival && _leadsToUrgent(nonce))) {
            return w.heldUntil;
        }
        return from;
    }

    /// @dev The reason why a batch that is set aside must not run any more; otherwise empty. It
    /// could repeat a decision that the network has given up, or overwrite a later decision. A
    /// batch does not expire before its turn, which may be its first chance to exceed the limits.
    function _whyNotRetried(Batch calldata batch) private view returns (bytes memory) {
        uint64 until = _wait(batch.nonce).retriedUntil;
        if (until == 0) return "";
        uint64 by = _overtakenBy(batch.nonce);
        if (by != 0 && _makesCalls(_kind(batch))) {
            return abi.encodeWithSelector(Overtaken.selector, by);
        }
        if (_predecessor(batch.nonce) != 0) return "";
        uint64 turnEnd = _turnSince(batch.nonce) + current.retry;
        until = (turnEnd > until ? turnEnd : until) + LAST_ATTEMPT_PERIOD;
        if (block.timestamp <= until) return "";
        return abi.encodeWithSelector(DeadlinePassed.selector, until);
    }

    function _kind(Batch calldata batch) private view returns (Kind kind) {
        for (uint256 i = 0; i < batch.actions.length; ++i) {
            Kind next = _kindOfAction(batch.actions[i]);
            if (i != 0 && (next != kind || _makesCalls(next))) return Kind.Other;
            kind = next;
        }
    }

    function _kindOfAction(Action calldata a) private view returns (Kind) {
        bytes4 what = bytes4(a.data);
        if (what == StakeVault.release.selector && a.target == vault) return Kind.Releases;
        if (what == GatewayPolicy.replaceGuards.selector && a.target == address(this)) {
            return Kind.GuardsRequest;
        }
        bool pays = what == Treasury.sendNative.selector || what == Treasury.sendToken.selector;
        return pays && a.target == treasury ? Kind.Payments : Kind.Other;
    }

    function _makesCalls(Kind kind) private pure returns (bool) {
        return kind == Kind.GuardsRequest || kind == Kind.Other;
    }

    /// @dev An urgent batch waits only for calls of the gateway.
    function _isUrgent(Batch calldata batch, Kind kind) private pure returns (bool) {
        return batch.emergency || kind == Kind.Releases || kind == Kind.GuardsRequest;
    }

    function _callsGateway(Batch calldata batch) private view returns (bool) {
        for (uint256 i = 0; i < batch.actions.length; ++i) {
            if (batch.actions[i].target == address(this)) return true;
        }
        return false;
    }

    function _isStopped(uint64 nonce) private view returns (bool) {
        if (_isStoppedInBulk(nonce)) return true;
        uint256 agreed = 0;
        for (uint256 i = 0; i < current.guards.length; ++i) {
            address guard = current.guards[i];
            if (stopping(nonce, guard) || stoppingAll[guard] >= _wait(nonce).queuedAt) ++agreed;
        }
        return agreed != 0 && agreed >= current.guardsNeeded;
    }

    /// @dev Accepts batches in nonce order, except that an emergency batch may skip ahead.
    function _take(Batch calldata batch, Wait storage w) private {
        if (batch.nonce == nextNonce) {
            _advance();
            return;
        }
        if (
            !batch.emergency || batch.nonce < nextNonce || batch.nonce - nextNonce > AHEAD_MAX
                || w.ahead
        ) revert NonceNotNext(nextNonce);
        w.ahead = true;
        ++aheadCount;
    }

    function _advance() private {
        uint64 next = nextNonce + 1;
        for (; _wait(next).ahead; ++next) {
            _wait(next).ahead = false;
            --aheadCount;
        }
        nextNonce = next;
        nextSince = uint64(block.timestamp);
    }

    function _end(uint64 nonce, bytes32 digest, uint8 outcome, bytes memory reason) private {
        // Otherwise a payee could cancel the delayed batch while receiving its payment.
        _requireNotRunning();
        delete digests[_key(nonce)];
        Wait storage w = _wait(nonce);
        if (w.heldUntil != 0) {
            --heldCount;
            _leaveOrder(nonce);
        }
        waiting[_key(nonce)] = Wait(0, 0, w.ahead, 0, 0, false, false, 0);
        emit Settled(nonce, digest, outcome, reason);
        emit Settled(nonce, outcome, reason);
    }

    /// @dev Whether the action must be delayed: it exceeds a spending limit, or it could change
    /// permissions.
    /// @param exceeds `_spend`, which counts a payment against its limit, or `_ignoreLimit`
    function _isBeyond(Action calldata a, function(address, uint256) returns (bool) exceeds)
        private
        returns (bool)
    {
        bytes4 what = bytes4(a.data);
        if (a.target == address(this)) return true;
        if (a.target == parameters && what == this.upgradeToAndCall.selector) return true;
        if (a.value != 0 && exceeds(address(0), a.value)) return true;
        if (a.target == vault) {
            if (what != StakeVault.release.selector || a.data.length < 68) return true;
            // Truncation is safe, because the vault rejects amounts that exceed uint64.
            return exceeds(vault, uint256(uint64(uint256(bytes32(a.data[36:68])))) * 1e12);
        }
        if (a.target != treasury) {
            // The gateway itself can own assets, such as tokens that an action has bought.
            if (what != IERC20.transfer.selector) return movesAssets(what);
            return a.data.length < 68 || exceeds(a.target, uint256(bytes32(a.data[36:68])));
        }
        if (what == Treasury.sendNative.selector && a.data.length >= 68) {
            return exceeds(address(0), uint256(bytes32(a.data[36:68])));
        }
        if (what == Treasury.sendToken.selector && a.data.length >= 100) {
            return exceeds(
                address(uint160(uint256(bytes32(a.data[4:36])))), uint256(bytes32(a.data[68:100]))
            );
        }
        return true;
    }

    function _spend(address asset, uint256 amount) private returns (bool beyond) {
        return spend(limits[asset], amount);
    }

    function _ignoreLimit(address, uint256) private pure returns (bool beyond) {
        return false;
    }

    /// @dev Whether the policy delays the batch whatever its amounts are.
    function _isAlwaysDelayed(Batch calldata batch) private returns (bool) {
        for (uint256 i = 0; i < batch.actions.length; ++i) {
            if (_isBeyond(batch.actions[i], _ignoreLimit)) return current.delay != 0;
        }
        return false;
    }

    /// @dev The call gets exactly the signed gas (SPEC contracts 2). If it got all remaining gas,
    /// gas estimation would return an amount at which the action fails but the transaction
    /// succeeds.
    function _call(address target, uint256 value, uint64 signedGas, bytes memory data) private {
        uint256 limit = signedGas & ~REQUIRE_TRUE;
        // A call forwards at most 63/64 of the remaining gas.
        if (gasleft() < CALL_GAS + (limit * 64) / 63) revert GasTooLow();
        bool done;
        uint256 result;
        assembly ("memory-safe") {
            done := call(limit, target, value, add(data, 0x20), mload(data), 0, 0x20)
            result := mload(0)
        }
        uint256 size = LowLevelCall.returnDataSize();
        if (done) {
            if (signedGas & REQUIRE_TRUE == 0 || (size == 32 && result == 1)) return;
            _fail(abi.encodeWithSelector(NotTrue.selector, target));
        }
        if (size > REASON_MAX) size = REASON_MAX;
        bytes memory reason = new bytes(size);
        assembly ("memory-safe") {
            returndatacopy(add(reason, 0x20), 0, size)
        }
        _fail(reason);
    }

    function _fail(bytes memory reason) private pure {
        revert ActionFailed(reason);
    }

    function _isEmergencyAllowed(Action calldata a) private view returns (bool) {
        return a.data.length >= 4 && emergencyAllowed[a.target][bytes4(a.data)];
    }

    function _requireCertified(Batch calldata batch, bytes32 digest, Certificate calldata c)
        private
        view
    {
        if (batch.epoch != epoch) revert EpochNotCurrent(epoch);
        if (batch.emergency) _requireQuorum(membersHash, digest, c, 4, 5);
        else _requireQuorum(membersHash, digest, c, 2, 3);
    }

    function _requireTwoThirds(bytes32 structHash, Certificate calldata c) private {
        _requireQuorum(membersHash, _digest(structHash), c, 2, 3);
        _hear();
    }

    function _authorizeUpgrade(address) internal view override onlySelf {}
}
