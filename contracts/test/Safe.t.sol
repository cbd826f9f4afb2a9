// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {GatewayState} from "../src/GatewayState.sol";
import {Batch} from "../src/GovernanceGateway.sol";
import {Certificate} from "../src/QuorumVerifier.sol";
import {SafeTreasury} from "../src/SafeTreasury.sol";
import {Treasury} from "../src/Treasury.sol";
import {Refuser, Target} from "./Targets.sol";
import {Deed, FalseToken} from "./Tokens.sol";
import {assertEq, assertTrue, vm} from "./Vm.sol";
import {ISafe, WithSafe} from "./WithSafe.sol";

/// @title Tests of the treasury as a module of Safe 1.4.1, with the bytecode that Safe publishes.
contract SafeTest is WithSafe {
    function setUp() public override {
        _startWithSafe();
    }

    function _send(address asset, uint256 amount) private view returns (Batch memory) {
        bytes memory call = abi.encodeCall(Treasury.sendToken, (asset, PAYEE, amount));
        return _decision(address(treasury), call);
    }

    function _later(bytes memory call) private {
        Batch memory b = _held(_decision(address(treasury), call));
        _skip(2 days);
        _settlesAs(b, 1);
    }

    /// @dev External, so that a test can expect it to revert.
    function deploy(address safe_) external returns (address) {
        safe = safe_;
        return _deploy(_packed(), 1, _terms(), _binding());
    }

    function test_moduleNeedsASafeWithCode() public {
        assertTrue(treasury.safe() == safe, "the Safe");
        vm.expectRevert(abi.encodeWithSignature("AddressEmptyCode(address)", PAYEE));
        this.deploy(PAYEE);
        _attach(this.deploy(address(0)));
        assertTrue(treasury.safe() == address(0), "an ordinary treasury");
    }

    function test_safePaysWithinTheLimits() public {
        Batch memory b = _payment(4 ether);
        Certificate memory c = _certified(b);
        vm.expectEmit(address(treasury));
        emit Treasury.Sent(address(0), PAYEE, 4 ether);
        _as(ANYBODY, abi.encodeCall(gateway.execute, (b, c)));
        _executes(_send(address(token), 3 ether));
        _held(_payment(90 ether));
        _held(_send(address(token), 90 ether));
        assertTrue(safe.balance == 96 ether && PAYEE.balance == 4 ether, "coins");
        assertEq(token.balanceOf(safe), 97 ether, "tokens");
    }

    function test_paymentThatTheSafeDoesNotMakeFails() public {
        _failsForNow(
            _payment(101 ether),
            abi.encodeWithSignature("InsufficientBalance(uint256,uint256)", 100 ether, 101 ether)
        );
        _failsForNow(
            _send(address(token), 101 ether),
            abi.encodeWithSignature(
                "ERC20InsufficientBalance(address,uint256,uint256)", safe, 100 ether, 101 ether
            )
        );
        bytes memory refused = abi.encodeCall(Treasury.sendNative, (address(new Refuser()), 1));
        _failsForNow(
            _decision(address(treasury), refused),
            abi.encodeWithSignature("Error(string)", "closed")
        );
        address[3] memory assets = [address(new FalseToken()), address(0xbb), safe];
        for (uint256 i = 0; i < assets.length; ++i) {
            _failsForNow(
                _send(assets[i], 1),
                abi.encodeWithSignature("SafeERC20FailedOperation(address)", assets[i])
            );
        }
    }

    function test_onlyTheEnabledModuleReachesTheSafe() public {
        bytes memory notAModule = abi.encodeWithSignature("Error(string)", "GS104");
        bytes memory direct = abi.encodeCall(ISafe.execTransactionFromModule, (PAYEE, 1, "", 0));
        _failsForNow(_decision(safe, direct), notAModule);
        _expect(Treasury.OnlyGateway.selector);
        treasury.sendNative(PAYEE, 1);
        _expect(Treasury.OnlyGateway.selector);
        treasury.callAsset(safe, "");
        vm.prank(safe);
        ISafe(safe).disableModule(address(1), address(treasury));
        _failsForNow(_payment(1), notAModule);
    }

    function test_safeProvidesValueAndGetsTheChange() public {
        Target target = new Target();
        Batch memory b = _decision(address(target), abi.encodeCall(Target.giveBack, (1 ether)));
        b.actions[0].value = 3 ether;
        _executes(b);
        assertEq(safe.balance, 98 ether, "the Safe");
        assertEq(address(treasury).balance + address(gateway).balance, 0, "nothing stays behind");
    }

    /// @dev Code that reverts with this error.
    function _rejecting(bytes4 refusal) private pure returns (bytes memory) {
        return abi.encodePacked(hex"63", refusal, hex"60e01b5f5260045ffd");
    }

    /// @dev The owners can replace the Safe's code, and anybody can send coins to the gateway.
    function test_safeThatRejectsCoinsBlocksNoOtherBatch() public {
        token.approve(address(vault), 10 ether);
        vault.deposit("alice", 10 ether);
        bytes memory release = abi.encodeCall(vault.release, (PAYEE, 1e6));
        bytes memory original = safe.code;
        bytes[4] memory codes = [
            _rejecting(0),
            _rejecting(GatewayState.ActionFailed.selector),
            _rejecting(GatewayState.BeyondLimit.selector),
            bytes(hex"fe") // consumes all gas
        ];
        vm.deal(address(gateway), 1);
        for (uint256 i = 0; i < codes.length; ++i) {
            vm.etch(safe, codes[i]);
            uint256 gas = gasleft();
            _executes(_decision(address(vault), release));
            assertTrue(gas - gasleft() < 1_000_000, "the Safe's gas is limited");
            _enact(abi.encodeCall(safeguards.setLimit, (address(0), 1)));
        }
        assertEq(gateway.standing()[4], 0, "no batch is still delayed");
        vm.etch(safe, original);
        _executes(_decision(address(vault), release));
        assertEq(safe.balance, 100 ether + 1, "the coin has followed");
    }

    /// @dev Known risks: the gateway does not restrain those who control the Safe.
    function test_safesOwnersAndModulesAreTrustedWithItsFunds() public {
        vm.prank(safe);
        ISafe(safe).enableModule(address(this));
        _freeze();
        ISafe(safe).execTransactionFromModule(address(0xbad), 50 ether, "", 0);
        assertEq(safe.balance, 50 ether, "spent during a freeze");
        _unfreeze();
        // Code that returns (true, "") and does nothing.
        vm.etch(safe, hex"60015f52604060205260605ff3");
        _executes(_payment(1 ether));
        assertEq(PAYEE.balance, 0, "executed, but not paid");
    }

    function test_callsAsTheSafeAreDelayed() public {
        bytes memory add = abi.encodeCall(ISafe.addOwnerWithThreshold, (PAYEE, 1));
        _later(abi.encodeCall(Treasury.callAsset, (safe, add)));
        assertTrue(ISafe(safe).isOwner(PAYEE), "owner");
        _later(abi.encodeCall(Treasury.delegateVotes, (address(token), PAYEE)));
        assertEq(token.getVotes(PAYEE), 100 ether, "votes");
    }

    function test_assetsSentToTheModuleReachTheSafe() public {
        SafeTreasury module = SafeTreasury(payable(treasury));
        (bool taken,) = address(module).call{value: 1 ether}("");
        assertTrue(taken && safe.balance == 101 ether, "coins");
        vm.deal(address(module), 1 ether);
        module.forward(address(0));
        assertEq(safe.balance, 102 ether, "coins that arrived without a call");
        token.transfer(address(module), 5 ether);
        module.forward(address(token));
        assertEq(token.balanceOf(safe), 105 ether, "tokens");
        Deed deed = new Deed();
        deed.give(address(module), 9);
        assertTrue(deed.ownerOf(9) == safe, "ERC-721");
        _later(abi.encodeCall(Treasury.sendERC721, (address(deed), PAYEE, 9)));
        assertTrue(deed.ownerOf(9) == PAYEE, "paid from the Safe");
    }
}
