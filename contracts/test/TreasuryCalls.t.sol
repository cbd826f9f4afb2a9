// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {Deployment} from "../src/Deployment.sol";
import {GatewayState} from "../src/GatewayState.sol";
import {Action, Batch} from "../src/GovernanceGateway.sol";
import {Terms} from "../src/Terms.sol";
import {Treasury} from "../src/Treasury.sol";
import {Echo, Pool, Target} from "./Targets.sol";
import {FalseToken, SilentToken} from "./Tokens.sol";
import {assertEq, assertTrue, vm} from "./Vm.sol";
import {ISafe, WithSafe} from "./WithSafe.sol";

/// @title Tests of `perform` that apply to both kinds of treasury.
abstract contract TreasuryCallsTest is WithSafe {
    address internal holder;

    function _perform(address target, uint256 value, bytes memory data)
        internal
        view
        returns (Batch memory)
    {
        return _decision(
            address(treasury), abi.encodeCall(Treasury.perform, (target, value, data, 0))
        );
    }

    function _runsLater(Batch memory b) internal {
        _held(b);
        _skip(2 days);
        _settlesAs(b, 1);
    }

    function _isRefused(address target) internal {
        _failsForNow(_perform(target, 0, "call"), _error(Treasury.ReservedTarget.selector, target));
    }

    function _error(bytes4 selector, address subject) internal pure returns (bytes memory) {
        return abi.encodeWithSelector(selector, subject);
    }

    function _payAndBuy(Pool pool, uint256 least) private view returns (Batch memory b) {
        b = _payment(1 ether);
        Action[] memory list = new Action[](3);
        list[0] = b.actions[0];
        list[1] = _perform(address(token), 0, abi.encodeCall(token.approve, (PAYEE, 7))).actions[0];
        list[2] = _perform(address(pool), 25 ether, abi.encodeCall(Pool.buy, (least))).actions[0];
        b.actions = list;
    }

    function test_accountThatPaysOwnsTheResult() public {
        Pool pool = new Pool();
        _runsLater(_payAndBuy(pool, 20 ether));
        assertEq(pool.has(holder), 20 ether, "bought");
        assertEq(token.allowance(holder, PAYEE), 7, "approved");
        assertTrue(holder.balance == 74 ether && PAYEE.balance == 1 ether, "paid");
    }

    function test_failingTreasuryCallUndoesTheList() public {
        Pool pool = new Pool();
        Batch memory b = _held(_payAndBuy(pool, 20 ether));
        pool.buy{value: 1 ether}(0);
        _skip(9 days);
        _executeQueued(b);
        _skip(14 days);
        vm.expectEmit(address(gateway));
        emit GatewayState.Settled(b.nonce, 2, abi.encodeWithSignature("Error(string)", "price"));
        _executeQueued(b);
        assertTrue(holder.balance == 100 ether && token.allowance(holder, PAYEE) == 0, "undone");
    }

    function test_smallestTreasuryCallWaitsForTheGuards() public {
        Batch memory coin = _held(_perform(PAYEE, 1, ""));
        Batch memory approval =
            _held(_perform(address(token), 0, abi.encodeCall(token.approve, (PAYEE, 1))));
        _guards(abi.encodeCall(gateway.stop, (coin.nonce)));
        _stopAll();
        _skip(2 days);
        _refusesQueued(coin, abi.encodeWithSelector(GatewayState.NotQueued.selector, coin.nonce));
        _settlesAs(approval, 3);
        assertEq(PAYEE.balance + token.allowance(holder, PAYEE), 0, "stopped");
    }

    function test_ownContractsAreReservedEvenWithoutADelay() public {
        Terms memory none;
        _enact(abi.encodeCall(safeguards.amendTerms, (2, none)));
        _isRefused(holder);
        _isRefused(address(gateway));
        _isRefused(address(treasury));
        _isRefused(address(vault));
        _isRefused(address(parameters));
        _executes(_perform(PAYEE, 1, ""));
    }

    function test_outsiderMakesNoTreasuryCall() public {
        _expect(Treasury.OnlyGateway.selector);
        treasury.perform(PAYEE, 1, "", 0);
        _expect(Treasury.OnlyGateway.selector);
        treasury.performReserved(PAYEE, 1, "", 0);
    }

    function test_treasuryCallWithoutEffectFails() public {
        bytes memory pay = abi.encodeCall(token.transfer, (PAYEE, 0));
        address liar = address(new FalseToken());
        _failsForNow(
            _perform(liar, 0, pay),
            abi.encodeWithSignature("SafeERC20FailedOperation(address)", liar)
        );
        _failsForNow(_perform(PAYEE, 0, pay), _error(Treasury.CodeChanged.selector, PAYEE));
        Batch memory b = _perform(address(new Echo()), 0, abi.encode(0));
        b.actions[0].gas |= 1 << 63;
        _failsForNow(b, _error(GatewayState.NotTrue.selector, address(treasury)));
        b.actions[0].data = abi.encodeCall(Treasury.performReserved, (address(0), 1, "", 0));
        _failsForNow(b, _error(Treasury.RecipientRefused.selector, address(0)));
        b.actions[0].data = abi.encodeCall(Treasury.perform, (address(token), 0, pay, "other"));
        _failsForNow(b, _error(Treasury.CodeChanged.selector, address(token)));
        b.actions[0].data =
            abi.encodeCall(Treasury.perform, (address(token), 0, pay, address(token).codehash));
        _runsLater(b);
        _runsLater(_perform(address(new SilentToken()), 0, pay));
    }

    /// @dev With the least gas that the ledger gives a payment.
    function test_longPaymentListCountsAgainstTheLimit() public {
        Batch memory b = _payment(0);
        b.actions = new Action[](64);
        for (uint160 i = 0; i < 64; ++i) {
            bytes memory pay = abi.encodeCall(
                Treasury.sendToken, (address(token), address(0x1000 + i), 0.1 ether)
            );
            b.actions[i] = Action(address(treasury), 0, pay, 150_000, 0);
        }
        _executes(b);
        ++b.nonce;
        _held(b);
        assertEq(token.balanceOf(holder), 93.6 ether, "only the first list is paid");
    }
}

contract PlainTreasuryCallsTest is TreasuryCallsTest {
    function setUp() public override {
        super.setUp();
        holder = address(treasury);
    }
}

contract SafeTreasuryCallsTest is TreasuryCallsTest {
    function setUp() public override {
        _startWithSafe();
        holder = safe;
    }

    function _setAsSafe(string memory setter, address value) private {
        vm.prank(safe);
        (bool done,) = safe.call(abi.encodeWithSignature(setter, value));
        assertTrue(done, setter);
    }

    function test_safesExtensionsAreReservedAtExecution() public {
        string[3] memory setters =
            ["enableModule(address)", "setGuard(address)", "setFallbackHandler(address)"];
        for (uint160 i = 0; i < setters.length; ++i) {
            address extension = address(0xe100 + i);
            vm.etch(extension, hex"60015f5260205ff3"); // returns true
            Batch memory b = _held(_perform(extension, 0, "call"));
            _setAsSafe(setters[i], extension);
            _skip(9 days);
            _executeQueued(b);
            _skip(14 days);
            vm.expectEmit(address(gateway));
            emit GatewayState.Settled(
                b.nonce, 2, _error(Treasury.ReservedTarget.selector, extension)
            );
            _executeQueued(b);
        }
    }

    function test_reservedCallIsDelayed() public {
        bytes memory add = abi.encodeCall(ISafe.addOwnerWithThreshold, (PAYEE, 1));
        _runsLater(
            _decision(
                address(treasury), abi.encodeCall(Treasury.performReserved, (safe, 0, add, 0))
            )
        );
        assertTrue(ISafe(safe).isOwner(PAYEE), "owner");
    }

    function test_safeMakesNoDelegatecall() public {
        Target target = new Target();
        _runsLater(_perform(address(target), 0, abi.encodeCall(Target.note, ())));
        assertEq(target.calls(), 1, "the target's own storage has changed");
    }

    function test_releasedTreasuryPaysButMakesNoCall() public {
        bytes memory code =
            vm.parseJsonBytes(vm.readFile("released/f7d55c8.json"), ".Deployment.creation");
        bytes memory arguments = abi.encode(
            _newImplementation(), _packed(), 1, token, _terms(), true, _binding(), _limits(), safe
        );
        _attach(Deployment(_create(code, arguments)).gateway());
        _setAsSafe("enableModule(address)", address(treasury));
        _failsForNow(_perform(PAYEE, 1, ""), "");
        _executes(_payment(1));
    }
}
