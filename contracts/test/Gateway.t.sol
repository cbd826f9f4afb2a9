// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {GatewayState} from "../src/GatewayState.sol";
import {Action, Batch, GovernanceGateway} from "../src/GovernanceGateway.sol";
import {Certificate, QuorumVerifier} from "../src/QuorumVerifier.sol";
import {Treasury} from "../src/Treasury.sol";
import {Network} from "./Network.sol";
import {Newborn, Reentrant, Target} from "./Targets.sol";
import {assertEq, assertTrue, vm} from "./Vm.sol";

contract GatewayTest is Network {
    Target private target;

    function setUp() public {
        _start(4);
        target = new Target();
    }

    function _note() private view returns (Batch memory) {
        return _batch(address(target), abi.encodeCall(Target.note, ()));
    }

    function _add(Batch memory b, address to, uint256 value, bytes memory data) private pure {
        Action[] memory actions = new Action[](b.actions.length + 1);
        for (uint256 i = 0; i < b.actions.length; ++i) {
            actions[i] = b.actions[i];
        }
        actions[b.actions.length] = Action(to, value, data, 100_000, 0);
        b.actions = actions;
    }

    // ---- order

    function test_batchesAreSettledInOrderAndOnce() public {
        Batch memory first = _note();
        Batch memory second = _note();
        second.nonce = 1;
        _refuses(second, abi.encodeWithSelector(GatewayState.NonceNotNext.selector, 0));
        _executes(first);
        _refuses(first, abi.encodeWithSelector(GatewayState.NonceNotNext.selector, 1));
        _executes(second);
        assertEq(target.calls(), 2, "calls");
        assertEq(gateway.nextNonce(), 2, "next nonce");
    }

    function test_expiredBatchIsNotSettled() public {
        Batch memory b = _note();
        vm.warp(DEADLINE + 1);
        _refuses(b, abi.encodeWithSelector(GatewayState.DeadlinePassed.selector, DEADLINE));
        vm.warp(DEADLINE);
        _executes(b);
    }

    function test_cancelSettlesOnlyTheNext() public {
        Certificate memory c = _certify(_digest(_hashCancel(1, 1)), ALL);
        vm.expectRevert(abi.encodeWithSelector(GatewayState.NonceNotNext.selector, 0));
        gateway.cancel(1, c);

        Batch memory b = _note();
        c = _certify(_digest(_hashCancel(1, 0)), ALL);
        vm.expectEmit(address(gateway));
        emit GatewayState.Settled(0, 3, "");
        gateway.cancel(0, c);
        _refuses(b, abi.encodeWithSelector(GatewayState.NonceNotNext.selector, 1));
        assertEq(target.calls(), 0, "calls");
    }

    function test_emptyBatchIsExecuted() public {
        Batch memory b = _note();
        b.actions = new Action[](0);
        _executes(b);
    }

    // ---- queue

    function test_queuedBatchNeedsNoSecondCertificate() public {
        Batch memory b = _note();
        Certificate memory c = _certified(b);
        vm.expectEmit(address(gateway));
        emit GatewayState.Queued(0, _digest(_hashBatch(b)));
        gateway.queue(b, c);

        Batch memory other = _batch(address(target), abi.encodeCall(Target.noteGas, ()));
        vm.prank(RELAYER, RELAYER);
        vm.expectRevert(abi.encodeWithSelector(GatewayState.NotQueued.selector, 0));
        gateway.executeQueued(other);

        vm.prank(RELAYER, RELAYER);
        gateway.executeQueued(b);
        assertEq(target.calls(), 1, "calls");
        vm.prank(RELAYER, RELAYER);
        vm.expectRevert(abi.encodeWithSelector(GatewayState.NotQueued.selector, 0));
        gateway.executeQueued(b);
        vm.expectRevert(abi.encodeWithSelector(GatewayState.NonceNotNext.selector, 1));
        gateway.queue(b, c);
    }

    function test_queueNeedsACertificate() public {
        Batch memory b = _note();
        Certificate memory c = _certify(_digest(_hashBatch(b)), 3);
        vm.expectRevert(abi.encodeWithSelector(QuorumVerifier.QuorumMissed.selector, 200, 400));
        gateway.queue(b, c);
    }

    function test_rotationInvalidatesQueuedBatches() public {
        Batch memory b = _note();
        gateway.queue(b, _certified(b));
        _rotate(_equal(4, 50), 2);
        vm.prank(RELAYER, RELAYER);
        vm.expectRevert(abi.encodeWithSelector(GatewayState.EpochNotCurrent.selector, 2));
        gateway.executeQueued(b);
        // The new signers certify the batch again.
        b.epoch = 2;
        gateway.queue(b, _certified(b));
        vm.prank(RELAYER, RELAYER);
        gateway.executeQueued(b);
        assertEq(target.calls(), 1, "calls");
    }

    function test_cancelledBatchIsNotQueuedAnyMore() public {
        Batch memory b = _note();
        gateway.queue(b, _certified(b));
        gateway.cancel(0, _certify(_digest(_hashCancel(1, 0)), ALL));
        vm.prank(RELAYER, RELAYER);
        vm.expectRevert(abi.encodeWithSelector(GatewayState.NotQueued.selector, 0));
        gateway.executeQueued(b);
    }

    // ---- all or none

    function test_oneFailureUndoesAll() public {
        Batch memory b = _note();
        _add(b, address(treasury), 0, abi.encodeCall(Treasury.sendNative, (address(0xaa), 1 ether)));
        _add(b, address(target), 0, abi.encodeCall(Target.refuse, (7)));
        _fails(b, abi.encodeWithSelector(Target.Refused.selector, 7));
        assertEq(target.calls(), 0, "calls");
        assertEq(address(0xaa).balance, 0, "paid");
        assertEq(gateway.nextNonce(), 1, "next nonce");
    }

    function testFuzz_reasonIsCutAt256(uint256 size) public {
        size = 3 + size % 1000;
        bytes memory reason = new bytes(size > 256 ? 256 : size);
        (reason[0], reason[1], reason[2]) = (bytes1(0x01), bytes1(0x02), bytes1(0x03));
        _fails(_batch(address(target), abi.encodeCall(Target.refuseAtLength, (size))), reason);
    }

    /// @dev A target can revert with the gateway's own errors.
    function test_targetCannotForgeALackOfGas() public {
        _fails(
            _batch(address(target), abi.encodeCall(Target.imitate, ())),
            abi.encodeWithSelector(GatewayState.GasTooLow.selector)
        );
    }

    function test_callToAccountWithoutCodeFails() public {
        _fails(
            _batch(address(0xdead), hex"12345678"),
            abi.encodeWithSelector(GatewayState.CodeChanged.selector, address(0xdead))
        );
    }

    function test_codeThatChangedFails() public {
        Batch memory b = _note();
        b.actions[0].codeHash = address(target).codehash;
        _executes(b);
        b.nonce = 1;
        vm.etch(address(target), address(gateway).code);
        _fails(b, abi.encodeWithSelector(GatewayState.CodeChanged.selector, address(target)));
    }

    // ---- values

    function test_valueComesFromTheTreasury() public {
        Batch memory b = _note();
        b.actions[0].value = 3 ether;
        _add(b, address(0xaa), 1 ether, "");
        _executes(b);
        assertEq(address(target).balance, 3 ether, "target");
        assertEq(address(0xaa).balance, 1 ether, "account without code");
        assertEq(address(treasury).balance, 96 ether, "treasury");
    }

    function test_returnedValueGoesToTheTreasury() public {
        Batch memory b = _batch(address(target), abi.encodeCall(Target.giveBack, (1 ether)));
        b.actions[0].value = 3 ether;
        _executes(b);
        assertEq(address(treasury).balance, 98 ether, "treasury");
        assertEq(address(gateway).balance, 0, "gateway");
    }

    function test_valueBeyondTheTreasuryFails() public {
        Batch memory b = _note();
        b.actions[0].value = 101 ether;
        _fails(
            b, abi.encodeWithSignature("InsufficientBalance(uint256,uint256)", 100 ether, 101 ether)
        );
        assertEq(address(treasury).balance, 100 ether, "treasury");
    }

    // ---- gas

    /// @dev With any amount of gas from the relayer, the batch is either executed or has no
    /// effect. An action never fails if its signed gas limit is sufficient.
    function testFuzz_underGassedRelayChangesNothing(uint256 gas) public {
        Batch memory b = _note();
        _add(b, address(target), 0, abi.encodeCall(Target.needGas, (99_000)));
        Certificate memory c = _certified(b);
        gas = 30_000 + gas % 300_000;
        vm.prank(RELAYER, RELAYER);
        (bool settled,) = address(gateway).call{gas: gas}(abi.encodeCall(gateway.execute, (b, c)));
        assertEq(target.calls(), settled ? 2 : 0, "all or nothing");
        assertEq(gateway.nextNonce(), settled ? 1 : 0, "next nonce");
        assertTrue(settled || gas < 300_000, "enough is enough");
    }

    /// @dev The same property for an action that sends value to a new account.
    function testFuzz_underGassedValueChangesNothing(uint256 gas) public {
        Batch memory b = _batch(address(0xaa), "");
        b.actions[0].value = 1 ether;
        b.actions[0].gas = 1;
        Certificate memory c = _certified(b);
        gas = 30_000 + gas % 350_000;
        vm.prank(RELAYER, RELAYER);
        (bool settled,) = address(gateway).call{gas: gas}(abi.encodeCall(gateway.execute, (b, c)));
        assertEq(address(0xaa).balance, settled ? 1 ether : 0, "all or nothing");
        assertEq(gateway.nextNonce(), settled ? 1 : 0, "next nonce");
        assertTrue(settled || gas < 350_000, "enough is enough");
    }

    /// @dev Relays with the least gas that does not revert, as an honest relayer does. The
    /// action fails with less than `needed` gas.
    function _executesWithTheLeastGas(uint64 limit, uint256 needed, uint256 value) private {
        Batch memory b = _batch(address(target), abi.encodeCall(Target.needGas, (needed)));
        b.actions[0].gas = limit;
        b.actions[0].value = value;
        bytes memory call = abi.encodeCall(gateway.execute, (b, _certified(b)));
        (uint256 low, uint256 high) = (0, 2 * uint256(limit) + 1_000_000);
        while (high - low > 1) {
            uint256 middle = (low + high) / 2;
            uint256 state = vm.snapshotState();
            vm.prank(RELAYER, RELAYER);
            (bool settled,) = address(gateway).call{gas: middle}(call);
            vm.revertToState(state);
            if (settled) high = middle;
            else low = middle;
        }
        vm.expectEmit(address(gateway));
        emit GatewayState.Settled(b.nonce, 1, "");
        vm.prank(RELAYER, RELAYER);
        (bool done,) = address(gateway).call{gas: high}(call);
        assertTrue(done, "settled");
    }

    function test_estimateOfGasIsEnough() public {
        _executesWithTheLeastGas(100_000, 99_500, 0);
        _executesWithTheLeastGas(100_000, 99_500, 1 ether);
        // At this size, the 1/64 that a call retains exceeds the gateway's margin.
        _executesWithTheLeastGas(12_000_000, 11_999_500, 0);
    }

    function test_tooLittleGasIsReported() public {
        Batch memory b = _note();
        Certificate memory c = _certified(b);
        vm.prank(RELAYER, RELAYER);
        vm.expectRevert(GatewayState.GasTooLow.selector);
        gateway.execute{gas: 150_000}(b, c);
    }

    function testFuzz_actionGetsItsGasWhateverIsSent(uint256 gas) public {
        Batch memory b = _batch(address(target), abi.encodeCall(Target.noteGas, ()));
        _executes(b);
        uint256 seen = target.gasSeen();
        assertTrue(seen > 99_000 && seen < 100_000, "the signed gas");
        b.nonce = 1;
        Certificate memory c = _certified(b);
        vm.prank(RELAYER, RELAYER);
        gateway.execute{gas: 400_000 + gas % 10_000_000}(b, c);
        assertEq(target.gasSeen(), seen, "the same");
    }

    function test_targetThatBurnsAllIsAffordable() public {
        Batch memory b = _batch(address(target), abi.encodeCall(Target.burnAll, ()));
        Certificate memory c = _certified(b);
        vm.expectEmit(address(gateway));
        emit GatewayState.Settled(0, 2, "");
        vm.prank(RELAYER, RELAYER);
        gateway.execute{gas: 300_000}(b, c);
    }

    // ---- reentrancy

    /// @dev The recipient of a payment tries to relay the next batch, and the current batch
    /// again. Both have valid certificates.
    function test_receiverCannotRelayWithinABatch() public {
        Reentrant receiver = new Reentrant(gateway);
        Batch memory b = _batch(
            address(treasury), abi.encodeCall(Treasury.sendNative, (address(receiver), 1 ether))
        );
        b.actions[0].gas = 2_000_000;
        Batch memory next = _note();
        next.nonce = 1;
        gateway.queue(next, _certified(next));
        receiver.prepare(abi.encodeCall(gateway.execute, (b, _certified(b))));
        receiver.prepare(abi.encodeCall(gateway.execute, (next, _certified(next))));
        receiver.prepare(abi.encodeCall(gateway.executeQueued, (next)));
        _executes(b);
        assertEq(receiver.refusals(), 3, "refusals");
        assertEq(address(receiver).balance, 1 ether, "paid once");
        assertEq(gateway.nextNonce(), 1, "next nonce");
        assertEq(target.calls(), 0, "calls");
    }

    function test_contractCannotWrapARelay() public {
        Reentrant wrapper = new Reentrant(gateway);
        Batch memory b = _note();
        Certificate memory c = _certified(b);
        vm.prank(RELAYER, RELAYER);
        vm.expectRevert(GatewayState.RelayerHasCode.selector);
        wrapper.relay(b, c);
        vm.prank(RELAYER, RELAYER);
        vm.expectRevert(GatewayState.RelayerHasCode.selector);
        new Newborn(gateway, b, c);
        // An account that delegates to code (EIP-7702) also counts as a contract.
        vm.etch(RELAYER, abi.encodePacked(hex"ef0100", address(wrapper)));
        vm.prank(RELAYER, RELAYER);
        vm.expectRevert(GatewayState.RelayerHasCode.selector);
        gateway.execute(b, c);
    }

    // ---- emergencies

    function _emergency(uint256 signers) private returns (Batch memory b, Certificate memory c) {
        _rotate(_equal(5, 1), 2);
        b = _note();
        b.emergency = true;
        c = _certify(_digest(_hashBatch(b)), signers);
    }

    function test_emergencyNeedsMoreThanFourFifths() public {
        (Batch memory b, Certificate memory c) = _emergency(15);
        vm.prank(RELAYER, RELAYER);
        vm.expectRevert(abi.encodeWithSelector(QuorumVerifier.QuorumMissed.selector, 400, 500));
        gateway.execute(b, c);
        vm.expectRevert(abi.encodeWithSelector(QuorumVerifier.QuorumMissed.selector, 400, 500));
        gateway.queue(b, c);
        // The same signers are sufficient for an ordinary batch.
        b.emergency = false;
        c = _certify(_digest(_hashBatch(b)), 15);
        vm.prank(RELAYER, RELAYER);
        gateway.execute(b, c);
        assertEq(target.calls(), 1, "calls");
    }

    function test_emergencyCallsOnlyWhatWasAllowed() public {
        bytes4 selector = Target.note.selector;
        bytes memory refusal = abi.encodeWithSelector(
            GatewayState.EmergencyNotAllowed.selector, address(target), selector
        );
        Batch memory b = _note();
        b.emergency = true;
        _fails(b, refusal);
        _executes(
            _batch(
                address(gateway),
                abi.encodeCall(gateway.allowEmergency, (address(target), selector, true))
            )
        );
        b.nonce = 2;
        _executes(b);

        Batch memory other = _batch(address(target), abi.encodeCall(Target.noteGas, ()));
        other.emergency = true;
        _fails(
            other,
            abi.encodeWithSelector(
                GatewayState.EmergencyNotAllowed.selector, address(target), Target.noteGas.selector
            )
        );
        _executes(
            _batch(
                address(gateway),
                abi.encodeCall(gateway.allowEmergency, (address(target), selector, false))
            )
        );
        b.nonce = 5;
        _fails(b, refusal);
        assertEq(target.calls(), 1, "calls");
    }

    /// @dev A plain transfer has no calldata, and must not match the selector 0.
    function test_emergencyPaysNobody() public {
        _executes(
            _batch(
                address(gateway), abi.encodeCall(gateway.allowEmergency, (address(0xaa), 0, true))
            )
        );
        Batch memory b = _batch(address(0xaa), "");
        b.actions[0].value = 1 ether;
        b.emergency = true;
        _fails(
            b,
            abi.encodeWithSelector(
                GatewayState.EmergencyNotAllowed.selector, address(0xaa), bytes4(0)
            )
        );
    }

    function test_outsiderAllowsAndRunsNothing() public {
        vm.expectRevert(GatewayState.OnlyGateway.selector);
        gateway.allowEmergency(address(target), Target.note.selector, true);
        Batch memory b = _note();
        vm.expectRevert(GatewayState.OnlyGateway.selector);
        gateway.run(b);
    }

    /// @dev An action's caller is the gateway, so it passes the access check of `run`.
    function test_nestedBatchIsRefused() public {
        Batch memory inner = _note();
        bytes memory call = abi.encodeCall(GovernanceGateway.run, (inner));
        bytes memory refusal = abi.encodeWithSelector(GatewayState.AlreadyRunning.selector);
        Batch memory b = _batch(address(gateway), call);
        b.actions[0].gas = 1_000_000;
        _fails(b, refusal);
        bytes memory around =
            abi.encodeWithSignature("upgradeToAndCall(address,bytes)", _newImplementation(), call);
        b = _batch(address(gateway), around);
        b.actions[0].gas = 1_000_000;
        _fails(b, refusal);
        assertEq(target.calls(), 0, "calls");
        _executes(_note());
        _executes(_note());
    }
}
