// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {Binding, GatewaySafeguards, Takeover} from "../src/GatewaySafeguards.sol";
import {GatewayState} from "../src/GatewayState.sol";
import {Batch} from "../src/GovernanceGateway.sol";
import {QuorumVerifier} from "../src/QuorumVerifier.sol";
import {StakeVault} from "../src/StakeVault.sol";
import {Terms} from "../src/Terms.sol";
import {Protected} from "./Protected.sol";
import {assertEq, assertTrue, vm} from "./Vm.sol";

/// @title Tests of the binding between a gateway and its network.
contract HandoverTest is Protected {
    function _handOver(bytes32 network, uint64 epoch, uint64 nonce)
        private
        pure
        returns (bytes memory)
    {
        return abi.encodeCall(GatewaySafeguards.handOver, (network, _signers(1), epoch, nonce));
    }

    function _completion() private pure returns (bytes memory) {
        return abi.encodeCall(GatewaySafeguards.completeHandOver, (_signers(1)));
    }

    /// @dev The next network has the same keys, which is the worst case for replays.
    function _moveTo(bytes32 network, uint64 epoch, uint64 nonce) private {
        _enact(_handOver(network, epoch, nonce));
        _skip(30 days);
        _as(ANYBODY, _completion());
        salt = network;
    }

    function _relayCall(Batch memory b) private view returns (bytes memory) {
        return abi.encodeCall(gateway.execute, (b, _certified(b)));
    }

    /// @dev External, so that a test can expect it to revert.
    function deploy(Binding memory binding) external returns (address) {
        return _deploy(_packed(), 7, _terms(), binding);
    }

    function test_deploymentSetsBindingAndLimits() public {
        _attach(this.deploy(Binding(HOME, true, 40)));
        (bytes32 network, bool salted, uint64 nonce, uint64 sequence, uint64 total) =
            gateway.binding();
        assertTrue(network == HOME && salted && nonce == 40, "binding");
        assertEq(sequence + total, 0, "a new vault");
        assertEq(gateway.nextNonce(), 40, "nonce");
        address[3] memory assets = [address(0), address(vault), address(token)];
        for (uint256 i = 0; i < assets.length; ++i) {
            (uint112 most,,) = gateway.limits(assets[i]);
            assertEq(most, LIMIT, "limit");
        }
        _expect(GatewayState.BindingRefused.selector);
        this.deploy(Binding(0, true, 0));
    }

    function test_networkWithCopiedKeysCannotSpend() public {
        bytes32[2] memory salts = [SUCCESSOR, bytes32(0)];
        for (uint256 i = 0; i < salts.length; ++i) {
            salt = salts[i];
            _refusedAs(ANYBODY, _relayCall(_payment(1)), QuorumVerifier.SignatureWrong.selector);
            _refusedAs(ANYBODY, _anchorCall(1), QuorumVerifier.SignatureWrong.selector);
            _refusedAs(ANYBODY, _rotation(THIEVES), QuorumVerifier.SignatureWrong.selector);
        }
    }

    /// @dev Compares with forge's implementation of EIP-712.
    function test_saltedDomainIsThatOfEip712() public {
        salt = bytes32(uint256(5));
        _attach(this.deploy(Binding(salt, true, 0)));
        string memory json = string.concat(
            '{"types":{"EIP712Domain":[{"name":"name","type":"string"},',
            '{"name":"version","type":"string"},{"name":"chainId","type":"uint256"},',
            '{"name":"verifyingContract","type":"address"},{"name":"salt","type":"bytes32"}],',
            '"Cancel":[{"name":"epoch","type":"uint64"},{"name":"nonce","type":"uint64"}]},',
            '"primaryType":"Cancel","message":{"epoch":7,"nonce":0},"domain":{"salt":',
            '"0x0000000000000000000000000000000000000000000000000000000000000005",',
            '"name":"BCAI Governance","version":"1","chainId":31337,"verifyingContract":"',
            vm.toString(address(gateway)),
            '"}}'
        );
        gateway.cancel(0, _certify(vm.eip712HashTypedData(json), ALL));
        (bytes1 fields,,,,, bytes32 reported,) = gateway.eip712Domain();
        assertTrue(fields == 0x1f && reported == salt, "ERC-5267");
    }

    function test_handoverWaitsForItsNotice() public {
        _refusedAs(ANYBODY, _handOver(SUCCESSOR, 1, 0), GatewayState.OnlyGateway.selector);
        _refusedAs(ANYBODY, _completion(), GatewayState.NobodyNamed.selector);
        _enact(_handOver(SUCCESSOR, 1, 0));
        assertEq(gateway.safety()[1], block.timestamp + 30 days, "end of the notice period");
        _skip(30 days - 1);
        _refusedAs(ANYBODY, _completion(), GatewayState.TooEarly.selector);
        _skip(1);
        _expect(QuorumVerifier.MembersUnknown.selector);
        safeguards.completeHandOver(_signers(THIEVES));
        vm.expectEmit(address(gateway));
        emit GatewayState.Bound(SUCCESSOR, true);
        _as(ANYBODY, _completion());
        _refusedAs(ANYBODY, _completion(), GatewayState.NobodyNamed.selector);
    }

    function test_handoverWithoutAPolicyWaitsAWeek() public {
        Terms memory none;
        _enact(abi.encodeCall(safeguards.setTerms, (none)));
        _executes(_decision(address(gateway), _handOver(SUCCESSOR, 1, 0)));
        assertEq(gateway.safety()[1], block.timestamp + 7 days, "end of the notice period");
    }

    function test_successorInheritsFundsAndNothingElse() public {
        _as(ANYBODY, _anchorCall(9));
        _enact(_handOver(SUCCESSOR, 1, 0));
        Batch memory delayed = _held(_payment(50 ether));
        _as(0xa1, abi.encodeCall(gateway.stop, (1)));
        _held(_decision(address(gateway), abi.encodeCall(safeguards.setLimit, (address(0), 0))));
        Batch memory queued = _payment(1);
        gateway.queue(queued, _certified(queued));
        _as(ANYBODY, _rotation(THIEVES));
        _skip(30 days);
        _as(ANYBODY, _completion());
        salt = SUCCESSOR;

        (bytes32 network, bool salted, uint64 nonce, uint64 sequence, uint64 total) =
            gateway.binding();
        assertTrue(network == SUCCESSOR && salted && nonce == 0, "binding");
        assertTrue(sequence == 1 && total == 100e6, "the vault's counters");
        uint256[7] memory s = gateway.standing();
        assertEq(s[0] + s[1] + s[3] + s[4], 0, "no nonces, anchors or delayed batches");
        (bytes32 checkpoint,,) = gateway.anchored(9);
        assertTrue(checkpoint == 0 && gateway.queued(queued.nonce) == 0, "no records");
        assertEq(safeguards.rotationFrom(keccak256(_signers(THIEVES))), 0, "no rotation");
        _refusesQueued(delayed, abi.encodeWithSelector(GatewayState.NotQueued.selector, 1));

        // The successor uses the same nonces, without the guard's vote or the order of calls.
        _enact(abi.encodeCall(safeguards.setLimit, (address(0), 1)));
        Batch memory own = _held(_payment(20 ether));
        _as(0xa2, abi.encodeCall(gateway.stop, (1)));
        _skip(2 days);
        _settlesAs(own, 1);
        assertEq(PAYEE.balance, 20 ether, "paid");
        _as(ANYBODY, _anchorCall(1));
    }

    function test_certificatesDoNotSurviveAHandover() public {
        Batch memory b = _payment(1 ether);
        b.deadline = type(uint64).max;
        bytes memory relay = _relayCall(b);
        _as(ANYBODY, relay);
        _moveTo(SUCCESSOR, 1, 0);
        _refusedAs(ANYBODY, relay, QuorumVerifier.SignatureWrong.selector);
    }

    /// @dev An unused nonce is not enough, because a rotation has no nonce.
    function test_returningNetworkNeedsANewEpoch() public {
        _rotate(_equal(4, HONEST), 2);
        _moveTo(SUCCESSOR, 1, 0);
        _signAs(1);
        bytes memory reason = abi.encodeWithSelector(GatewayState.WouldReplay.selector, 2);
        _failsForNow(_decision(address(gateway), _handOver(HOME, 1, 100)), reason);
        _failsForNow(_decision(address(gateway), _handOver(HOME, 2, 100)), reason);
        _skip(180 days);
        Takeover memory t = _takeover(1, 2);
        (t.network, t.nonce) = (HOME, 100);
        _refusedAs(0xb1, _voteFor(t), GatewayState.WouldReplay.selector);
        _moveTo(HOME, 3, 0);
    }

    function test_takeoverDuringAFreezeCannotRepeatAPayment() public {
        Batch memory b = _payment(1 ether);
        b.deadline = type(uint64).max;
        bytes memory relay = _relayCall(b);
        _as(ANYBODY, relay);
        _freeze();
        Takeover memory t = _takeover(1, 1);
        t.network = HOME;
        _refusedAs(0xb1, _voteFor(t), GatewayState.WouldReplay.selector);
        t.epoch = 2;
        _recover(t);
        _refusedAs(ANYBODY, relay, GatewayState.EpochNotCurrent.selector);
    }

    /// @dev The handover opens nonce 0 again, so its old epoch must stay closed.
    function test_takeoverCannotReturnToAnEpochBeforeAHandover() public {
        Batch memory b = _payment(1 ether);
        b.deadline = type(uint64).max;
        bytes memory relay = _relayCall(b);
        _as(ANYBODY, relay);
        _moveTo(HOME, 5, 0);
        _freeze();
        _refusedAs(0xb1, _voteFor(_takeover(1, 1)), GatewayState.WouldReplay.selector);
        _recover(_takeover(1, 2));
        _refusedAs(ANYBODY, relay, GatewayState.EpochNotCurrent.selector);
        _freeze();
        _refusedAs(0xb1, _voteFor(_takeover(1, 1)), GatewayState.WouldReplay.selector);

        // The epochs of one network do not restrict another network.
        _unfreeze();
        _skip(1);
        _moveTo(SUCCESSOR, 5, 0);
        _freeze();
        _recover(_takeover(HONEST, 1));
        _signAs(HONEST);
    }

    function test_epochReachedDuringTheNoticeIsNotReused() public {
        _enact(_handOver(HOME, 2, 0));
        _rotate(_equal(4, HONEST), 2);
        _skip(30 days);
        _refusedAs(ANYBODY, _completion(), GatewayState.WouldReplay.selector);

        _freeze();
        Takeover memory t = _takeover(1, 3);
        t.network = HOME;
        _recoverySet(_voteFor(t));
        _rotate(_equal(4, 1), 3);
        _skip(30 days);
        _expect(GatewayState.WouldReplay.selector);
        safeguards.completeRecovery(t.members);
    }

    function test_loweringTheEpochDoesNotForgetTheHighest() public {
        _rotate(_equal(4, THIEVES), 2);
        _freeze();
        _recover(_takeover(1, 1));
        _signAs(1);
        bytes memory reason = abi.encodeWithSelector(GatewayState.WouldReplay.selector, 2);
        _failsForNow(_decision(address(gateway), _handOver(HOME, 2, 0)), reason);
    }

    function _refusesDeposits() private {
        _expect(StakeVault.HandoverPending.selector);
        vault.deposit("bob", 1 ether);
    }

    /// @dev Releases continue, so the network itself must stop them.
    function test_vaultRefusesDepositsWhileAHandoverIsPending() public {
        _enact(_handOver(SUCCESSOR, 1, 0));
        _refusesDeposits();
        vault.fund(1 ether);
        _executes(_decision(address(vault), abi.encodeCall(vault.release, (PAYEE, 1e6))));
        _guards(abi.encodeCall(safeguards.stopRecovery, ()));
        vault.deposit("bob", 1 ether);
        _moveTo(SUCCESSOR, 1, 0);
        vault.deposit("bob", 1 ether);
    }

    function test_vaultRefusesDepositsWhileAnotherNetworkTakesOver() public {
        _skip(180 days);
        Takeover memory t = _takeover(HONEST, 2);
        _recoverySet(_voteFor(t));
        vault.deposit("bob", 1 ether);
        t.network = SUCCESSOR;
        _recoverySet(_voteFor(t));
        _refusesDeposits();
        _skip(30 days);
        safeguards.completeRecovery(t.members);
        vault.deposit("bob", 1 ether);
    }

    /// @dev Routine changes of the validator set must not end a genuine handover.
    function test_handoverSurvivesStopAllAndARotation() public {
        _enact(_handOver(SUCCESSOR, 1, 0));
        _stopAll();
        _skip(1);
        _rotate(_equal(4, HONEST), 2);
        _skip(30 days);
        _as(ANYBODY, _completion());
        _signAs(1);
    }

    function test_guardsOrSignersCallOffAHandover() public {
        _enact(_handOver(SUCCESSOR, 1, 0));
        _guards(abi.encodeCall(safeguards.stopRecovery, ()));
        assertEq(gateway.safety()[1], 0, "stopped by the guards");
        _enact(_handOver(SUCCESSOR, 1, 0));
        _enact(_handOver(0, 0, 0));
        assertEq(gateway.safety()[1], 0, "called off by the signers");
        _enact(_handOver(SUCCESSOR, 1, 0));
        _freeze();
        _skip(30 days);
        _refusedAs(ANYBODY, _completion(), GatewayState.IsFrozen.selector);
        _unfreeze();
        _refusedAs(ANYBODY, _completion(), GatewayState.NobodyNamed.selector);
    }

    function test_recoverySetHandsAnAbandonedGatewayOver() public {
        _enact(_handOver(keccak256("a third network"), 1, 0));
        _skip(180 days);
        Takeover memory t = _takeover(HONEST, 1);
        (t.network, t.nonce) = (SUCCESSOR, 5);
        _recover(t);
        _signAs(HONEST);
        salt = SUCCESSOR;
        assertEq(gateway.nextNonce(), 5, "nonce");
        assertEq(gateway.safety()[1], 0, "the former signers' handover has ended");
        _executes(_payment(1 ether));
    }

    function test_takeoverUndoesNoncesThatThievesUsed() public {
        _freeze();
        _held(_payment(1));
        _cancel(1);
        Takeover memory t = _takeover(HONEST, 2);
        t.network = HOME;
        _recover(t);
        _signAs(HONEST);
        assertEq(gateway.nextNonce(), 0, "nonce");
        _executes(_payment(1 ether));
    }
}
