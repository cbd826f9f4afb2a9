// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {Initializable} from "@openzeppelin/contracts/proxy/utils/Initializable.sol";
import {Deployment} from "../src/Deployment.sol";
import {Binding, Setup} from "../src/GatewaySafeguards.sol";
import {GatewayState} from "../src/GatewayState.sol";
import {Batch} from "../src/GovernanceGateway.sol";
import {StakeVault} from "../src/StakeVault.sol";
import {SystemParameters} from "../src/SystemParameters.sol";
import {Terms} from "../src/Terms.sol";
import {Protected} from "./Protected.sol";
import {assertEq, assertTrue, vm} from "./Vm.sol";

/// @title Tests of upgrading the contracts of an earlier release, with their state and funds.
abstract contract ReleasedTest is Protected {
    /// @dev Afterwards the next nonce is 1.
    function _startReleased(string memory file, bytes memory arguments) internal {
        bytes memory code = vm.parseJsonBytes(vm.readFile(file), ".Deployment.creation");
        _attach(Deployment(_create(code, arguments)).gateway());
        vm.deal(address(treasury), 100 ether);
        _fund();
        _executes(_batch(address(parameters), abi.encodeCall(SystemParameters.set, ("fee", 5))));
        _as(ANYBODY, _anchorCall(7));
    }

    function setUp() public virtual override {
        _setMembers(_equal(4, 1));
        _createToken();
    }

    function _upgradeCall(bytes memory then) internal returns (bytes memory) {
        return abi.encodeCall(gateway.upgradeToAndCall, (_newImplementation(), then));
    }

    /// @dev Afterwards the gateway has the policy of `_strictTerms`, and no limits.
    function _upgrade() internal virtual;

    function _paysLater(Batch memory b) internal {
        _held(b);
        _skip(2 days);
        _settlesAs(b, 1);
    }

    function test_releasedGatewayKeepsStateOnUpgrade() public {
        _upgrade();
        assertEq(gateway.version(), 4, "version");
        assertEq(gateway.standing()[3], 2, "settled");
        _signAs(1);
        assertEq(gateway.epoch(), 1, "epoch");
        assertEq(gateway.nextNonce(), 2, "nonce");
        assertEq(gateway.lastAnchor(), 7, "anchor");
        assertTrue(gateway.vault() == address(vault), "vault");
        assertTrue(gateway.treasury() == address(treasury), "treasury");
        (bytes32 checkpoint,, bytes32 outcomes) = gateway.anchored(7);
        assertTrue(checkpoint == "c" && outcomes == "o", "what was anchored");
        assertEq(parameters.get("fee"), 5, "parameter");
        bytes32 terms = keccak256(abi.encode(safeguards.terms()));
        assertTrue(terms == keccak256(abi.encode(_strictTerms())), "terms");
        uint256[4] memory safety = gateway.safety();
        assertEq(safety[0] + safety[1] + safety[2] + safety[3], 0, "new state starts at zero");
        _paysLater(_payment(1 ether));
        _paysLater(_decision(address(vault), abi.encodeCall(StakeVault.release, (PAYEE, 5e6))));
        assertEq(token.balanceOf(PAYEE), 5 ether, "released");
        _rotate(_equal(4, HONEST), 2);
        _paysLater(_payment(1 ether));
        assertEq(PAYEE.balance, 2 ether, "paid");
    }

    /// @dev A batch that was queued before the upgrade can be executed after it.
    function test_releasedGatewayKeepsQueuedBatches() public {
        Batch memory b = _decision(address(parameters), abi.encodeCall(parameters.set, ("fee", 6)));
        b.nonce = 2;
        gateway.queue(b, _certified(b));
        _upgrade();
        _settlesAs(b, 1);
    }

    function test_upgradedGatewayCannotBeInitialized() public {
        _upgrade();
        Setup memory setup;
        _expect(Initializable.InvalidInitialization.selector);
        safeguards.initialize(setup);
    }

    function test_upgradedGatewayIsBoundOnceWithoutASalt() public {
        _upgrade();
        bytes memory bind = abi.encodeCall(safeguards.bind, (HOME));
        _refusedAs(ANYBODY, bind, GatewayState.OnlyGateway.selector);
        _actionFails(abi.encodeCall(safeguards.bind, (0)), GatewayState.BindingRefused.selector);
        _enact(bind);
        (bytes32 network, bool salted,,,) = gateway.binding();
        assertTrue(network == HOME && !salted, "binding");
        // This certificate names no network, so any network with these keys can make it.
        assertTrue(salt == 0, "signed without a salt");
        _paysLater(_payment(1 ether));
        _failsForNow(
            _decision(address(gateway), abi.encodeCall(safeguards.bind, (SUCCESSOR))),
            abi.encodeWithSelector(GatewayState.AlreadyBound.selector, HOME)
        );
    }

    function test_upgradedGatewayCanBeFrozenAndHandedOver() public {
        _upgrade();
        _handToSuccessor();
        (,,, uint64 sequence, uint64 total) = gateway.binding();
        assertTrue(sequence == 1 && total == 100e6, "the counters of the old vault");
        _paysLater(_payment(100 ether));
    }
}

contract Version1Test is ReleasedTest {
    function setUp() public override {
        super.setUp();
        _startReleased("released/f22af8d.json", abi.encode(_packed(), 1, token));
    }

    function _upgrade() internal override {
        vm.expectRevert();
        gateway.version();
        bytes memory then = abi.encodeCall(safeguards.setTerms, (_strictTerms()));
        _executes(_decision(address(gateway), _upgradeCall(then)));
    }

    function test_upgradeWithoutAPolicyDelaysNothing() public {
        _executes(_decision(address(gateway), _upgradeCall("")));
        _refusedAs(ANYBODY, abi.encodeWithSignature("freeze()"), GatewayState.NotAGuard.selector);
        _executes(_payment(100 ether));
    }
}

contract Version2Test is ReleasedTest {
    function setUp() public override {
        super.setUp();
        _startReleased("released/80ceb8d.json", abi.encode(_packed(), 1, token, _terms(), true));
    }

    function _upgrade() internal override {
        assertEq(gateway.version(), 2, "version");
        _enact(_upgradeCall(""));
    }

    function test_upgradeKeepsDelayedBatchesVotesAndLimits() public {
        _enact(abi.encodeCall(safeguards.setLimit, (address(0), LIMIT)));
        Batch memory stopped = _held(_payment(11 ether));
        _stopAll();
        _skip(1);
        Batch memory due = _held(_payment(12 ether));
        Batch memory opposed = _held(_payment(13 ether));
        _as(0xa1, abi.encodeCall(gateway.stop, (opposed.nonce)));
        Batch memory frozen = _held(_payment(14 ether));
        _upgrade();
        assertEq(gateway.standing()[4], 4, "delayed");
        _settlesAs(stopped, 3);
        _settlesAs(due, 1);
        _as(0xa2, abi.encodeCall(gateway.stop, (opposed.nonce)));
        _freeze();
        _unfreeze();
        _settlesAs(frozen, 3);
        _executes(_payment(LIMIT));
        assertEq(gateway.standing()[4], 0, "all are settled");
        assertEq(PAYEE.balance, 22 ether, "paid");
    }

    function test_upgradeDoesNotReviveAnExpiredBatch() public {
        Batch memory b = _held(_payment(50 ether));
        _skip(15 days);
        _upgrade();
        _refusesQueued(b, abi.encodeWithSelector(GatewayState.DeadlinePassed.selector, b.deadline));
        _cancel(b.nonce);
    }

    function test_upgradeKeepsAPendingRecovery() public {
        Batch memory b = _decision(address(gateway), _upgradeCall(""));
        b.deadline = type(uint64).max;
        _held(b);
        _skip(180 days);
        _recoverySet(abi.encodeCall(safeguards.recover, (_signers(HONEST), 9)));
        _settlesAs(b, 1);
        assertEq(gateway.version(), 4, "version");
        _skip(30 days);
        safeguards.completeRecovery(_signers(HONEST));
        _signAs(HONEST);
        assertEq(gateway.epoch(), 9, "epoch");
        _paysLater(_payment(1 ether));
    }

    function test_overlappingGroupsCannotRecoverDuringAFreeze() public {
        Terms memory t = _strictTerms();
        t.guards[2] = address(0xb1);
        _enact(abi.encodeCall(safeguards.setTerms, (t)));
        _upgrade();
        _freeze();
        _refusedAs(0xb1, _voteFor(_takeover(HONEST, 2)), GatewayState.GroupsOverlap.selector);
        _unfreeze();
        _enact(abi.encodeCall(safeguards.amendTerms, (1, t)));
        _enact(abi.encodeCall(safeguards.amendTerms, (16, _strictTerms())));
        _freeze();
        _recover(_takeover(HONEST, 2));
        _signAs(HONEST);
    }
}

contract Version3Test is ReleasedTest {
    string private constant FILE = "released/3c6a407.json";

    function setUp() public override {
        super.setUp();
        bytes memory code = vm.parseJsonBytes(vm.readFile(FILE), ".GovernanceGateway.creation");
        _startReleased(FILE, _arguments(_create(code, "")));
    }

    function _arguments(address code) private view returns (bytes memory) {
        Binding memory unbound;
        return abi.encode(code, _packed(), 1, token, _terms(), true, unbound, new uint256[](0), 0);
    }

    function _upgrade() internal override {
        assertEq(gateway.version(), 3, "version");
        _enact(_upgradeCall(""));
    }

    function _change() private returns (Batch memory) {
        return _held(_decision(address(gateway), abi.encodeCall(safeguards.setLimit, (PAYEE, 1))));
    }

    function test_upgradeKeepsBatchesInFlight() public {
        Batch memory stopped = _held(_payment(1 ether));
        _stopAll();
        _skip(1);
        Batch memory upgrade = _held(_decision(address(gateway), _upgradeCall("")));
        Batch memory delayed = _held(_payment(2 ether));
        Batch memory change = _change();
        Batch memory queued = _payment(4 ether);
        gateway.queue(queued, _certified(queued));
        vm.deal(address(treasury), 0);
        _skip(3 days);
        _settlesAs(upgrade, 1);
        _settlesAs(stopped, 3);
        _executeQueued(delayed);
        _executeQueued(queued);
        Batch memory later = _change();
        vm.deal(address(treasury), 100 ether);
        _skip(13 days);
        _settlesAs(delayed, 1);
        _settlesAs(queued, 1);
        _refusesQueued(later, abi.encodeWithSelector(GatewayState.WaitsFor.selector, change.nonce));
        _settlesAs(change, 1);
        _settlesAs(later, 1);
        assertEq(PAYEE.balance, 6 ether, "paid");
        assertEq(gateway.standing()[4], 0, "all are settled");
    }
}
