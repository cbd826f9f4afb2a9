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

/// @param value coins for the call, taken from the treasury
/// @param gas what the call gets, neither less nor more
/// @param codeHash the target's code hash; zero for any
struct Action {
    address target;
    uint256 value;
    bytes data;
    uint64 gas;
    bytes32 codeHash;
}

/// @param epoch the members who signed
/// @param deadline in seconds of the chain's clock
/// @param emergency needs more than 4/5, and calls only what was allowed before
struct Batch {
    uint64 epoch;
    uint64 nonce;
    uint64 deadline;
    bool emergency;
    Action[] actions;
}

/// @notice Shows that members have their keys: something that more than two
/// thirds of their weight have signed for a gateway of theirs.
/// @param structHash of EIP-712
struct KeyProof {
    uint256 chain;
    address gateway;
    bytes32 structHash;
    Certificate c;
}

/// @title Carries out what validators have certified, and keeps their anchors.
/// @notice Anybody may relay; a certificate is all that counts. Batches are
/// settled in the order of their nonces, each once. Owns the treasury, the
/// parameters, the vault and itself.
/// @dev New versions append state and never reorder it.
contract GovernanceGateway is QuorumVerifier, Initializable, UUPSUpgradeable {
    struct AnchorRecord {
        bytes32 checkpoint;
        bytes32 stateRoot;
        bytes32 outcomeRoot;
    }

    /// @param queuedAt when it was queued or held, if it was
    /// @param heldUntil when it may be carried out, if it is held
    /// @param ahead whether it was taken before its turn, which has not come yet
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

    /// @notice Gateways of the first release have none.
    uint64 public constant version = 2;

    /// @dev So far emergency batches may overtake others.
    uint64 private constant AHEAD_MAX = 1024;

    uint256 private constant REASON_MAX = 256;
    /// @dev What `Treasury.provide` takes, with room.
    uint256 private constant PROVIDE_GAS = 50_000;
    /// @dev A call's own price: value, a new account, and what follows it.
    uint256 private constant CALL_GAS = 45_000;

    /// @notice The nonce of the next batch to be settled.
    uint64 public nextNonce;

    /// @notice The height of the latest anchor.
    uint64 public lastAnchor;

    /// @notice When a certificate of the members held last.
    uint64 public heard;

    address payable public treasury;
    address public vault;
    address public parameters;

    /// @notice What an anchor of that height says; zeros when there is none.
    mapping(uint64 height => AnchorRecord) public anchored;

    /// @notice The digest of the batch that waits under a nonce.
    mapping(uint64 nonce => bytes32) public queued;

    /// @notice Whether emergency batches may call that.
    mapping(address target => mapping(bytes4 selector => bool)) public emergencyAllowed;

    /// @notice What keeps a batch waiting.
    mapping(uint64 nonce => Wait) public waits;

    /// @notice For coins (zero), tokens, and stake (the vault), in least units.
    /// Of an asset without one every payment is held.
    mapping(address asset => Limit) public limits;

    /// @notice Who wants a held batch not to happen.
    mapping(uint64 nonce => mapping(address guard => bool)) public stopping;

    /// @notice Who wants nothing to happen that was held up to that time.
    mapping(address guard => uint256) public stoppingAll;

    /// @dev What each of the recovery set wants, and in which silence.
    mapping(address member => bytes32) private wanted;

    Terms private current;

    /// @notice When the next nonce became the next.
    uint64 public nextSince;

    /// @dev Batches that are held, and that were taken before their turn.
    uint32 private heldCount;
    uint32 private aheadCount;

    /// @notice When those may sign whom the recovery set has named; 0: nobody.
    uint64 public recoveryFrom;
    uint64 public recoveryEpoch;
    bytes32 public recoveryMembers;

    /// @notice What was held up to then is stopped, whoever the guards are later.
    uint256 public stoppedUpTo;

    /// @dev Only while a batch is carried out.
    bool private transient running;

    /// @dev Only while one is that was held.
    bool private transient released;

    /// @param digest zero for one that was cancelled and never came here
    event Settled(uint64 indexed nonce, bytes32 indexed digest, uint8 outcome, bytes reason);

    /// @notice Follows the other, for readers made for the first release.
    event Settled(uint64 indexed nonce, uint8 outcome, bytes reason);
    event Held(uint64 indexed nonce, bytes32 indexed digest, uint64 until);
    event Stopping(uint64 indexed nonce, address indexed guard);
    event StoppingAll(address indexed guard);
    event RecoveryWanted(uint64 indexed epoch, bytes32 members, address indexed by);

    /// @param from when they may sign; 0: the validators of now have been heard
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

    /// @param until when its failure counts; 0: it has to be queued first
    error StillTried(uint64 until, bytes reason);

    /// @dev How `run` says that the batch would work, and is to be held.
    error BeyondLimit();

    /// @dev These two are reasons of a batch that failed.
    error CodeChanged(address target);
    error EmergencyNotAllowed(address target, bytes4 selector);

    /// @dev The reason that validators report when another batch had its nonce.
    error NonceTaken(bytes32 digest);

    /// @dev How `run` tells a failed action from its own lack of gas.
    error ActionFailed(bytes reason);

    modifier onlySelf() {
        if (msg.sender != address(this)) revert OnlyGateway();
        _;
    }

    constructor() {
        _disableInitializers();
    }

    /// @notice Called by the proxy's constructor. The three contracts must
    /// have been made for this gateway.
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

    /// @dev What an action sends back; it goes on to the treasury.
    receive() external payable {}

    /// @notice Settle the next batch.
    function execute(Batch calldata batch, Certificate calldata c) external {
        bytes32 digest = batchDigest(batch);
        _requireCertified(batch, digest, c);
        uint64 until = waits[batch.nonce].heldUntil;
        if (until != 0) revert HeldUntil(until);
        _settle(batch, digest);
    }

    /// @notice Check a batch's certificate now and settle it later, for less.
    /// A rotation voids what waits: its new members have to say it again. Who
    /// wants it on record that a batch fails has to queue it (`Terms.retry`).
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

    /// @notice Settle the next batch, which was queued, or one that was held.
    /// That outlives a rotation, for it was accepted before.
    function executeQueued(Batch calldata batch) external {
        uint64 until = waits[batch.nonce].heldUntil;
        if (until > block.timestamp) revert HeldUntil(until);
        if (until == 0 && batch.epoch != epoch) revert EpochNotCurrent(epoch);
        bytes32 digest = batchDigest(batch);
        if (queued[batch.nonce] != digest) revert NotQueued(batch.nonce);
        if (until != 0 && _isStopped(batch.nonce)) _end(batch.nonce, digest, CANCELLED, "");
        else _settle(batch, digest);
    }

    /// @notice Settle the next batch, or one that is held, without doing it.
    function cancel(uint64 nonce, Certificate calldata c) external {
        _requireTwoThirds(keccak256(abi.encode(CANCEL_TYPE, epoch, nonce)), c);
        if (waits[nonce].heldUntil == 0) {
            if (nonce != nextNonce) revert NonceNotNext(nextNonce);
            _advance();
        }
        _end(nonce, queued[nonce], CANCELLED, "");
    }

    /// @notice A guard wants a held batch not to happen. When enough do, it
    /// is cancelled.
    function stop(uint64 nonce) external {
        if (waits[nonce].heldUntil == 0) revert NotHeld(nonce);
        if (!isAmong(current.guards, msg.sender)) revert NotAGuard();
        stopping[nonce][msg.sender] = true;
        emit Stopping(nonce, msg.sender);
        if (_isStopped(nonce)) _end(nonce, queued[nonce], CANCELLED, "");
    }

    /// @notice The same of all that is held now, however much a thief has
    /// brought. Each is cancelled when somebody tries to carry it out.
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

    /// @notice After a long silence of the validators one of the recovery set
    /// names others. When enough have named the same, the notice begins. Any
    /// certificate that comes before its end voids all of it.
    function recover(bytes calldata members, uint64 nextEpoch) external {
        if (!isAmong(current.recovery, msg.sender)) revert NotOfRecoverySet();
        uint64 from = heard + current.silence;
        if (block.timestamp < from) revert TooEarly(from);
        // The greatest epoch would be the last.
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

    /// @notice Let those sign whom the recovery set has named.
    function completeRecovery(bytes calldata members) external {
        if (recoveryFrom == 0) revert NobodyNamed();
        if (block.timestamp < recoveryFrom) revert TooEarly(recoveryFrom);
        if (keccak256(members) != recoveryMembers) revert MembersUnknown();
        recoveryFrom = 0;
        _hear();
        _setMembers(members, recoveryEpoch);
    }

    /// @notice What a relayer looks at, in one call: `nextNonce`, `lastAnchor`,
    /// `epoch`, how many batches are settled, how many are held, `recoveryFrom`,
    /// and the chain's time.
    function standing() external view returns (uint256[7] memory) {
        uint256 settled = uint256(nextNonce) + aheadCount - heldCount;
        return [nextNonce, lastAnchor, epoch, settled, heldCount, recoveryFrom, block.timestamp];
    }

    function terms() external view returns (Terms memory) {
        return current;
    }

    /// @notice Only as an action of a batch.
    function setTerms(Terms calldata terms_) external onlySelf {
        _setTerms(terms_);
    }

    /// @notice Only as an action of a batch.
    function setLimit(address asset, uint112 most) external onlySelf {
        limits[asset] = Limit(most, 0, uint32(block.timestamp));
        emit LimitSet(asset, most);
    }

    /// @notice Keep a checkpoint of the validators' own chain.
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

    /// @notice Forget an anchor that a thief has signed, and go on from `last`.
    /// Only as an action of a batch.
    function dropAnchor(uint64 height, uint64 last) external onlySelf {
        delete anchored[height];
        lastAnchor = last;
        emit AnchorDropped(height);
    }

    /// @notice Let other members, or other weights, sign from now on. They have
    /// to show that they can.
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

    /// @notice Tells a caller made for the first release what is missing.
    function rotate(bytes calldata, uint64, Certificate calldata) external pure {
        revert RotationNeedsKeyProof();
    }

    /// @notice Allow or forbid emergency batches to call a function. Only as
    /// an action of a batch.
    function allowEmergency(address target, bytes4 selector, bool allowed) external onlySelf {
        emergencyAllowed[target][selector] = allowed;
        emit EmergencyAllowed(target, selector, allowed);
    }

    /// @notice Whether the outcome tree anchored at `height` has this leaf.
    /// @dev Nothing hashes to the zero of an empty tree or a missing anchor.
    function verifyOutcome(uint64 height, bytes calldata payload, bytes32[] calldata proof)
        external
        view
        returns (bool)
    {
        bytes32 root = anchored[height].outcomeRoot;
        bytes32 leaf = keccak256(abi.encode(keccak256(payload)));
        return MerkleProof.verifyCalldata(proof, root, leaf);
    }

    /// @notice What members sign for a batch.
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

    /// @dev All actions or none: what this reverts is undone as a whole. An
    /// action has the gateway as its caller, too, and may not carry out another
    /// batch: nobody looked at what is in that. What is to be held is tried
    /// all the same, and undone: so a simulation tells whether it would work.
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
            // To call an account without code succeeds and does nothing.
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

    /// @dev Only straight from an account without code: a contract in between
    /// could call from within a target that is locked or out of balance, and
    /// so make an action fail that the members have decided.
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
            // Behind length, selector and offset stands the argument.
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

    /// @dev A failure counts when the batch could have been carried out for a
    /// while: else anybody who makes it fail for a moment would end it.
    /// Stake that is not released goes back to its account, and anybody can
    /// ask for a release that a token refuses: these hold up nobody.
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

    /// @dev In the order of nonces, but an emergency waits for nobody.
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
        // Else a payee could have cancelled the held batch that is paying him.
        if (running) revert AlreadyRunning();
        delete queued[nonce];
        Wait storage w = waits[nonce];
        if (w.heldUntil != 0) --heldCount;
        (w.queuedAt, w.heldUntil) = (0, 0);
        emit Settled(nonce, digest, outcome, reason);
        emit Settled(nonce, outcome, reason);
    }

    /// @dev Payments beyond a limit, and whatever changes who may do what.
    function _isBeyond(Action calldata a) private returns (bool) {
        bytes4 what = bytes4(a.data);
        if (a.target == address(this)) return true;
        if (a.target == parameters && what == this.upgradeToAndCall.selector) return true;
        if (a.value != 0 && _spend(address(0), a.value)) return true;
        if (a.target == vault) {
            if (what != StakeVault.release.selector || a.data.length < 68) return true;
            // The vault refuses what is no uint64.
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

    /// @dev Each certificate counts once as a sign of life.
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

    /// @dev The call gets exactly `limit` (SPEC main-chain 3). Were it all
    /// that is left, an estimate of gas would find the least with which the
    /// action fails and the batch is settled all the same.
    function _call(address target, uint256 value, uint256 limit, bytes memory data) private {
        // A call passes on 63/64 of what is left at most.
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
