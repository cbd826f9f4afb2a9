// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {Initializable} from "@openzeppelin/contracts/proxy/utils/Initializable.sol";
import {UUPSUpgradeable} from "@openzeppelin/contracts/proxy/utils/UUPSUpgradeable.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {MessageHashUtils} from "@openzeppelin/contracts/utils/cryptography/MessageHashUtils.sol";
import {MerkleProof} from "@openzeppelin/contracts/utils/cryptography/MerkleProof.sol";
import {LowLevelCall} from "@openzeppelin/contracts/utils/LowLevelCall.sol";
import {Certificate, QuorumVerifier} from "./QuorumVerifier.sol";
import {StakeVault} from "./StakeVault.sol";
import {Limit, Terms, areSound, isAmong, spend} from "./Terms.sol";
import {IGoverned, Treasury} from "./Treasury.sol";

/// @notice One call of a chain batch.
/// @param value native coins sent with the call, taken from the treasury
/// @param gas the exact gas limit of the call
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
/// @param deadline the last block timestamp at which the batch can be executed
/// @param emergency requires more than 4/5 of the weight, and may call only functions that were
/// allowed with `allowEmergency`
struct Batch {
    uint64 epoch;
    uint64 nonce;
    uint64 deadline;
    bool emergency;
    Action[] actions;
}

/// @notice Proof that a signer set has its keys: any message that signers with more than two
/// thirds of the weight have signed for a gateway, on any chain.
/// @param structHash the EIP-712 struct hash of that message
struct KeyProof {
    uint256 chain;
    address gateway;
    bytes32 structHash;
    Certificate c;
}

/// @title The gateway, which executes certified chain batches and stores anchors.
/// @notice Anyone may relay a batch, because only its certificate authorises it. Batches are
/// accepted in nonce order, except for emergency batches, and each nonce is settled once. The
/// gateway owns the treasury, the parameters, the vault and itself. In identifiers, "members"
/// are the gateway signers, "held" means delayed, and "terms" are the gateway policy.
/// @dev Upgrades must append state variables and never reorder them.
contract GovernanceGateway is QuorumVerifier, Initializable, UUPSUpgradeable {
    struct AnchorRecord {
        bytes32 checkpoint;
        bytes32 stateRoot;
        bytes32 outcomeRoot;
    }

    /// @param queuedAt the time at which the batch was queued or delayed; otherwise 0
    /// @param heldUntil the time from which a delayed batch can be executed; otherwise 0
    /// @param ahead true if the batch was accepted out of order and `nextNonce` has not yet
    /// reached it
    struct Wait {
        uint64 queuedAt;
        uint64 heldUntil;
        bool ahead;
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
    bytes32 private constant ROTATE_TYPE =
        keccak256("Rotate(uint64 epoch,bytes32 members,uint64 nextEpoch)");
    bytes32 private constant DOMAIN_TYPE = keccak256(
        "EIP712Domain(string name,string version,uint256 chainId,address verifyingContract)"
    );

    uint8 private constant EXECUTED = 1;
    uint8 private constant FAILED = 2;
    uint8 private constant CANCELLED = 3;

    /// @notice The contract version. Gateways of the first release lack this function.
    uint64 public constant version = 2;

    /// @dev The maximum distance of an emergency batch's nonce above `nextNonce`.
    uint64 private constant AHEAD_MAX = 1024;

    uint256 private constant REASON_MAX = 256;
    /// @dev The gas cost of `Treasury.provide`, with a margin.
    uint256 private constant PROVIDE_GAS = 50_000;
    /// @dev The overhead of a call: the value transfer, a new account, and the code after it.
    uint256 private constant CALL_GAS = 45_000;

    /// @notice The nonce of the next batch to be settled.
    uint64 public nextNonce;

    /// @notice The height of the latest anchor.
    uint64 public lastAnchor;

    /// @notice The time of the signers' last activity. The silence period starts here.
    uint64 public heard;

    address payable public treasury;
    address public vault;
    address public parameters;

    /// @notice The anchor at each height; zeros if there is no anchor.
    mapping(uint64 height => AnchorRecord) public anchored;

    /// @notice The digest of the queued or delayed batch with each nonce.
    mapping(uint64 nonce => bytes32) public queued;

    /// @notice Whether emergency batches may call a function of a target.
    mapping(address target => mapping(bytes4 selector => bool)) public emergencyAllowed;

    /// @notice The queue and delay state of each nonce.
    mapping(uint64 nonce => Wait) public waits;

    /// @notice Spending limits in base units. The key is zero for the native coin, the token's
    /// address for a token, and the vault's address for stake. Every payment of an asset
    /// without a limit is delayed.
    mapping(address asset => Limit) public limits;

    /// @notice The guards that have voted to cancel a delayed batch.
    mapping(uint64 nonce => mapping(address guard => bool)) public stopping;

    /// @notice The time of each guard's last `stopAll`, which counts as a vote to cancel every
    /// batch delayed up to that time.
    mapping(address guard => uint256) public stoppingAll;

    /// @dev Each recovery address's vote: a hash of the proposed signers, their epoch and
    /// `heard`. Including `heard` limits the vote to one period of silence.
    mapping(address member => bytes32) private wanted;

    Terms private current;

    /// @notice The time at which `nextNonce` last changed.
    uint64 public nextSince;

    /// @dev The numbers of delayed batches, and of batches accepted out of order.
    uint32 private heldCount;
    uint32 private aheadCount;

    /// @notice The time from which the pending recovery can be completed; 0 if none is pending.
    uint64 public recoveryFrom;
    uint64 public recoveryEpoch;
    bytes32 public recoveryMembers;

    /// @notice Batches delayed up to this time are cancelled, even if the guards change later.
    uint256 public stoppedUpTo;

    /// @dev True while a batch is executing.
    bool private transient running;

    /// @dev True while a batch whose delay has passed is executing.
    bool private transient released;

    /// @param digest zero if the nonce was cancelled before the gateway received its batch
    event Settled(uint64 indexed nonce, bytes32 indexed digest, uint8 outcome, bytes reason);

    /// @notice Emitted after the event above, for clients written for the first release.
    event Settled(uint64 indexed nonce, uint8 outcome, bytes reason);
    event Held(uint64 indexed nonce, bytes32 indexed digest, uint64 until);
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
    error NotAGuard();
    error TooEarly(uint64 from);
    error NobodyNamed();
    error TermsRefused();

    /// @param until the time from which a failure is final; 0 if the batch must be queued first
    error StillTried(uint64 until, bytes reason);

    /// @dev Raised by `run` if the batch would succeed but must be delayed.
    error BeyondLimit();

    /// @dev The next two errors appear as the reason of a failed batch.
    error CodeChanged(address target);
    error EmergencyNotAllowed(address target, bytes4 selector);

    /// @dev The reason that validators report if a different batch was settled with the nonce.
    error NonceTaken(bytes32 digest);

    /// @dev Raised by `run` if an action fails, to distinguish that from running out of gas.
    error ActionFailed(bytes reason);

    modifier onlySelf() {
        if (msg.sender != address(this)) revert OnlyGateway();
        _;
    }

    constructor() {
        _disableInitializers();
    }

    /// @notice Called by the proxy's constructor. The treasury, vault and parameters must
    /// already be bound to this gateway.
    function initialize(
        bytes calldata members,
        uint64 firstEpoch,
        address payable treasury_,
        address vault_,
        address parameters_,
        Terms calldata terms_
    ) external initializer {
        _setMembers(members, firstEpoch);
        _requireBound(treasury_);
        _requireBound(vault_);
        _requireBound(parameters_);
        treasury = treasury_;
        vault = vault_;
        parameters = parameters_;
        _setTerms(terms_);
    }

    /// @dev Accepts coins that an action sends back. `run` forwards them to the treasury.
    receive() external payable {}

    /// @notice Settle the next batch.
    function execute(Batch calldata batch, Certificate calldata c) external {
        bytes32 digest = batchDigest(batch);
        _requireCertified(batch, digest, c);
        uint64 until = waits[batch.nonce].heldUntil;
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
        Wait storage w = waits[batch.nonce];
        if (w.ahead) revert NonceNotNext(nextNonce);
        if (w.queuedAt == 0 || queued[batch.nonce] != digest) {
            queued[batch.nonce] = digest;
            w.queuedAt = uint64(block.timestamp);
        }
        emit Queued(batch.nonce, digest);
    }

    /// @notice Settle a queued batch that is next in order, or a delayed batch. A delayed batch
    /// remains valid after a rotation, because it has already been accepted.
    function executeQueued(Batch calldata batch) external {
        uint64 until = waits[batch.nonce].heldUntil;
        if (until > block.timestamp) revert HeldUntil(until);
        if (until == 0 && batch.epoch != epoch) revert EpochNotCurrent(epoch);
        bytes32 digest = batchDigest(batch);
        if (queued[batch.nonce] != digest) revert NotQueued(batch.nonce);
        if (until != 0 && _isStopped(batch.nonce)) _end(batch.nonce, digest, CANCELLED, "");
        else _settle(batch, digest);
    }

    /// @notice Cancel the next batch, or a delayed batch, with a certificate.
    function cancel(uint64 nonce, Certificate calldata c) external {
        _requireTwoThirds(keccak256(abi.encode(CANCEL_TYPE, epoch, nonce)), c);
        if (waits[nonce].heldUntil == 0) {
            if (nonce != nextNonce) revert NonceNotNext(nextNonce);
            _advance();
        }
        _end(nonce, queued[nonce], CANCELLED, "");
    }

    /// @notice Vote as a guard to cancel a delayed batch. The batch is cancelled once
    /// `guardsNeeded` guards have voted.
    function stop(uint64 nonce) external {
        if (waits[nonce].heldUntil == 0) revert NotHeld(nonce);
        if (!isAmong(current.guards, msg.sender)) revert NotAGuard();
        stopping[nonce][msg.sender] = true;
        emit Stopping(nonce, msg.sender);
        if (_isStopped(nonce)) _end(nonce, queued[nonce], CANCELLED, "");
    }

    /// @notice Vote as a guard to cancel all currently delayed batches, however many an
    /// attacker has submitted. Each batch is cancelled when someone tries to execute it.
    function stopAll() external {
        if (!isAmong(current.guards, msg.sender)) revert NotAGuard();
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

    /// @notice Vote as a member of the recovery set for new signers, after the silence period
    /// has passed. The notice period starts once `recoveryNeeded` members have voted for the
    /// same signers. Activity of the current signers (see `_hear`) cancels the recovery and its
    /// votes.
    function recover(bytes calldata members, uint64 nextEpoch) external {
        if (!isAmong(current.recovery, msg.sender)) revert NotOfRecoverySet();
        uint64 from = heard + current.silence;
        if (block.timestamp < from) revert TooEarly(from);
        // Limit the jump, because no rotation could follow the maximum epoch.
        if (nextEpoch <= epoch || nextEpoch - epoch > type(uint16).max) {
            revert EpochNotAhead(epoch);
        }
        _requireMembers(members);
        bytes32 hash = keccak256(members);
        bytes32 wish = keccak256(abi.encode(hash, nextEpoch, heard));
        wanted[msg.sender] = wish;
        emit RecoveryWanted(nextEpoch, hash, msg.sender);
        uint256 agreed = 0;
        for (uint256 i = 0; i < current.recovery.length; ++i) {
            if (wanted[current.recovery[i]] == wish) ++agreed;
        }
        if (agreed < current.recoveryNeeded) return;
        if (recoveryFrom != 0 && recoveryMembers == hash && recoveryEpoch == nextEpoch) return;
        recoveryMembers = hash;
        recoveryEpoch = nextEpoch;
        recoveryFrom = uint64(block.timestamp) + current.notice;
        emit Recovering(nextEpoch, hash, recoveryFrom);
    }

    /// @notice Install the signers that the recovery set chose, after the notice period.
    function completeRecovery(bytes calldata members) external {
        if (recoveryFrom == 0) revert NobodyNamed();
        if (block.timestamp < recoveryFrom) revert TooEarly(recoveryFrom);
        if (keccak256(members) != recoveryMembers) revert MembersUnknown();
        recoveryFrom = 0;
        _hear();
        _setMembers(members, recoveryEpoch);
    }

    /// @notice The state that a relayer polls, in one call: `nextNonce`, `lastAnchor`, `epoch`,
    /// the numbers of settled and of delayed batches, `recoveryFrom`, and the block timestamp.
    function standing() external view returns (uint256[7] memory) {
        uint256 settled = uint256(nextNonce) + aheadCount - heldCount;
        return [nextNonce, lastAnchor, epoch, settled, heldCount, recoveryFrom, block.timestamp];
    }

    function terms() external view returns (Terms memory) {
        return current;
    }

    /// @notice Replace the gateway policy. Callable only by an action of a batch.
    function setTerms(Terms calldata terms_) external onlySelf {
        _setTerms(terms_);
    }

    /// @notice Set the spending limit of an asset. Callable only by an action of a batch.
    function setLimit(address asset, uint112 most) external onlySelf {
        limits[asset] = Limit(most, 0, uint32(block.timestamp));
        emit LimitSet(asset, most);
    }

    /// @notice Store a checkpoint of the governance network.
    function anchor(
        uint64 height,
        bytes32 checkpoint,
        bytes32 stateRoot,
        bytes32 outcomeRoot,
        Certificate calldata c
    ) external {
        if (height <= lastAnchor) revert HeightNotAhead(lastAnchor);
        _requireTwoThirds(
            keccak256(abi.encode(ANCHOR_TYPE, epoch, height, checkpoint, stateRoot, outcomeRoot)), c
        );
        lastAnchor = height;
        anchored[height] = AnchorRecord(checkpoint, stateRoot, outcomeRoot);
        emit Anchored(height, checkpoint, stateRoot, outcomeRoot);
    }

    /// @notice Delete an anchor that was signed with stolen keys, and reset `lastAnchor` to
    /// `last`. Callable only by an action of a batch.
    function dropAnchor(uint64 height, uint64 last) external onlySelf {
        delete anchored[height];
        lastAnchor = last;
        emit AnchorDropped(height);
    }

    /// @notice Replace the signers or their weights. The new signers must prove that they have
    /// their keys.
    function rotate(
        bytes calldata members,
        uint64 nextEpoch,
        Certificate calldata c,
        KeyProof calldata proof
    ) external {
        if (nextEpoch != epoch + 1) revert EpochNotNext(epoch);
        bytes32 hash = keccak256(members);
        _requireTwoThirds(keccak256(abi.encode(ROTATE_TYPE, epoch, hash, nextEpoch)), c);
        _setMembers(members, nextEpoch);
        _requireQuorum(hash, _digestOf(proof), proof.c, 2, 3);
    }

    /// @notice The signature of the first release. Reverts with an error that names the missing
    /// argument.
    function rotate(bytes calldata, uint64, Certificate calldata) external pure {
        revert RotationNeedsKeyProof();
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
        bytes32 root = anchored[height].outcomeRoot;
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
        return _hashTypedDataV4(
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
        if (running) revert AlreadyRunning();
        running = true;
        bool limited = !released && current.delay != 0;
        bool beyond = false;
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
            if (limited && !beyond) beyond = _isBeyond(a);
            if (a.value != 0) {
                _call(treasury, 0, PROVIDE_GAS, abi.encodeCall(Treasury.provide, (a.value)));
            }
            _call(a.target, a.value, a.gas, a.data);
        }
        if (beyond) revert BeyondLimit();
        if (address(this).balance != 0) Address.sendValue(treasury, address(this).balance);
        running = false;
    }

    /// @dev The caller must be an account without code. A contract could relay while a target
    /// is locked or its balances are manipulated, and so make an approved action fail.
    function _settle(Batch calldata batch, bytes32 digest) private {
        // solhint-disable-next-line avoid-tx-origin
        if (msg.sender != tx.origin || msg.sender.code.length != 0) revert RelayerHasCode();
        if (block.timestamp > batch.deadline) revert DeadlinePassed(batch.deadline);
        Wait storage w = waits[batch.nonce];
        uint64 failsFrom = _failsFrom(batch, digest, w);
        released = w.heldUntil != 0;
        if (!released) {
            _hear();
            _take(batch, w);
        }
        try this.run(batch) {
            _end(batch.nonce, digest, EXECUTED, "");
        } catch (bytes memory failure) {
            if (bytes4(failure) == BeyondLimit.selector) {
                ++heldCount;
                w.queuedAt = uint64(block.timestamp);
                w.heldUntil = uint64(block.timestamp) + current.delay;
                queued[batch.nonce] = digest;
                emit Held(batch.nonce, digest, w.heldUntil);
                return;
            }
            if (bytes4(failure) != ActionFailed.selector) revert GasTooLow();
            bytes memory reason;
            // The argument follows the length, the selector and the offset.
            assembly ("memory-safe") {
                reason := add(failure, 0x44)
            }
            if (failsFrom == 0 || block.timestamp < failsFrom) {
                revert StillTried(failsFrom, reason);
            }
            _end(batch.nonce, digest, FAILED, reason);
        }
        released = false;
    }

    /// @dev Returns the time from which a failure is final, or 0 if the batch must be queued
    /// first. The batch must have been executable for `retry` seconds, because otherwise anyone
    /// who can make it fail briefly could end it. A batch of stake releases fails immediately:
    /// the stake returns to its account, and anyone could otherwise block the queue by
    /// requesting a release that the token rejects.
    function _failsFrom(Batch calldata batch, bytes32 digest, Wait storage w)
        private
        view
        returns (uint64)
    {
        uint32 retry = current.retry;
        if (retry == 0 || _onlyReleases(batch)) return uint64(block.timestamp);
        if (w.heldUntil != 0) return w.heldUntil + retry;
        uint64 since = w.queuedAt;
        if (since == 0 || queued[batch.nonce] != digest) return 0;
        if (!batch.emergency && since < nextSince) since = nextSince;
        return since + retry;
    }

    function _onlyReleases(Batch calldata batch) private view returns (bool) {
        for (uint256 i = 0; i < batch.actions.length; ++i) {
            Action calldata a = batch.actions[i];
            if (a.target != vault || bytes4(a.data) != StakeVault.release.selector) return false;
        }
        return true;
    }

    function _isStopped(uint64 nonce) private view returns (bool) {
        if (waits[nonce].queuedAt <= stoppedUpTo) return true;
        uint256 agreed = 0;
        for (uint256 i = 0; i < current.guards.length; ++i) {
            address guard = current.guards[i];
            if (stopping[nonce][guard] || stoppingAll[guard] >= waits[nonce].queuedAt) ++agreed;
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
        for (; waits[next].ahead; ++next) {
            waits[next].ahead = false;
            --aheadCount;
        }
        nextNonce = next;
        nextSince = uint64(block.timestamp);
    }

    function _end(uint64 nonce, bytes32 digest, uint8 outcome, bytes memory reason) private {
        // Otherwise a payee could cancel the delayed batch while receiving its payment.
        if (running) revert AlreadyRunning();
        delete queued[nonce];
        Wait storage w = waits[nonce];
        if (w.heldUntil != 0) --heldCount;
        (w.queuedAt, w.heldUntil) = (0, 0);
        emit Settled(nonce, digest, outcome, reason);
        emit Settled(nonce, outcome, reason);
    }

    /// @dev Whether the action must be delayed: it exceeds a spending limit, or it could change
    /// permissions. A payment within its limit is counted against the limit.
    function _isBeyond(Action calldata a) private returns (bool) {
        bytes4 what = bytes4(a.data);
        if (a.target == address(this)) return true;
        if (a.target == parameters && what == this.upgradeToAndCall.selector) return true;
        if (a.value != 0 && _spend(address(0), a.value)) return true;
        if (a.target == vault) {
            if (what != StakeVault.release.selector || a.data.length < 68) return true;
            // Truncation is safe, because the vault rejects amounts that exceed uint64.
            return _spend(vault, uint256(uint64(uint256(bytes32(a.data[36:68])))) * 1e12);
        }
        if (a.target != treasury) return false;
        if (what == Treasury.sendNative.selector && a.data.length >= 68) {
            return _spend(address(0), uint256(bytes32(a.data[36:68])));
        }
        if (what == Treasury.sendToken.selector && a.data.length >= 100) {
            return _spend(
                address(uint160(uint256(bytes32(a.data[4:36])))), uint256(bytes32(a.data[68:100]))
            );
        }
        return true;
    }

    function _spend(address asset, uint256 amount) private returns (bool beyond) {
        return spend(limits[asset], amount);
    }

    /// @dev Records activity of the signers and cancels a pending recovery. Each certificate
    /// counts only once, so replaying it cannot postpone a recovery.
    function _hear() private {
        heard = uint64(block.timestamp);
        if (recoveryFrom != 0) {
            recoveryFrom = 0;
            emit Recovering(epoch, membersHash, 0);
        }
    }

    function _setTerms(Terms calldata t) private {
        if (!areSound(t)) revert TermsRefused();
        _hear();
        current = t;
        emit TermsSet(t);
    }

    /// @dev The call gets exactly `limit` gas (SPEC main-chain 3). If it got all remaining gas,
    /// gas estimation would return an amount at which the action fails but the transaction
    /// succeeds.
    function _call(address target, uint256 value, uint256 limit, bytes memory data) private {
        // A call forwards at most 63/64 of the remaining gas.
        if (gasleft() < CALL_GAS + (limit * 64) / 63) revert GasTooLow();
        bool done;
        assembly ("memory-safe") {
            done := call(limit, target, value, add(data, 0x20), mload(data), 0, 0)
        }
        if (done) return;
        uint256 size = LowLevelCall.returnDataSize();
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
        _requireQuorum(membersHash, _hashTypedDataV4(structHash), c, 2, 3);
        _hear();
    }

    function _digestOf(KeyProof calldata proof) private pure returns (bytes32) {
        bytes32 domain = keccak256(
            abi.encode(
                DOMAIN_TYPE,
                keccak256("BCAI Governance"),
                keccak256("1"),
                proof.chain,
                proof.gateway
            )
        );
        return MessageHashUtils.toTypedDataHash(domain, proof.structHash);
    }

    function _requireBound(address owned) private view {
        if (IGoverned(owned).gateway() != address(this)) revert NotBoundToGateway(owned);
    }

    function _authorizeUpgrade(address) internal view override onlySelf {}
}
