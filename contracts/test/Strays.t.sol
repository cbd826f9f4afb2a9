// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {IERC20Metadata} from "@openzeppelin/contracts/token/ERC20/extensions/IERC20Metadata.sol";
import {StakeVault} from "../src/StakeVault.sol";
import {Treasury} from "../src/Treasury.sol";
import {Network} from "./Network.sol";
import {Deed, PlainToken} from "./Tokens.sol";
import {assertEq, assertTrue, vm} from "./Vm.sol";

/// @title Tests that assets sent to the contracts unexpectedly can be recovered.
contract StraysTest is Network {
    address private constant TO = address(0xbeef);
    bytes private uncovered = abi.encodeWithSelector(StakeVault.StakeNotCovered.selector);

    function setUp() public {
        _start(4);
        token.approve(address(vault), type(uint256).max);
        vault.deposit("alice", 5 ether);
    }

    function _sweep(IERC20Metadata asset, uint256 amount) private pure returns (bytes memory) {
        return abi.encodeCall(StakeVault.sweep, (asset, TO, amount));
    }

    function test_vaultOfASecondChainIsClosed() public {
        vm.chainId(10);
        _start(4);
        token.approve(address(vault), type(uint256).max);
        vm.expectRevert(StakeVault.NoStakeOnThisChain.selector);
        vault.deposit("alice", 1 ether);
        vm.expectRevert(StakeVault.NoStakeOnThisChain.selector);
        vault.fund(1 ether);
    }

    function test_strayTokensLeaveTheVaultAndStakeStays() public {
        PlainToken other = new PlainToken();
        other.transfer(address(vault), 7);
        token.transfer(address(vault), 100 ether);
        _fails(_batch(address(vault), _sweep(token, 100 ether + 1)), uncovered);
        _executes(_batch(address(vault), _sweep(token, 100 ether)));
        _executes(_batch(address(vault), _sweep(other, 7)));
        assertEq(token.balanceOf(TO), 100 ether, "the network's token");
        assertEq(other.balanceOf(TO), 7, "another");
        assertEq(vault.total(), 5e6, "stake");
    }

    function test_releaseToTheVaultIsRefused() public {
        _fails(
            _batch(address(vault), abi.encodeCall(StakeVault.release, (address(vault), 5e6))),
            abi.encodeWithSelector(StakeVault.ReleaseToVault.selector)
        );
    }

    function test_incomingCoinsEmitAnEvent() public {
        vm.expectEmit(address(treasury));
        emit Treasury.Received(address(this), 3);
        // With only the gas stipend of a value transfer.
        (bool taken,) = address(treasury).call{value: 3, gas: 0}("");
        assertTrue(taken, "taken");
    }

    function test_treasuryTakesAndSendsAnERC721() public {
        Deed deed = new Deed();
        deed.give(address(treasury), 9);
        _executes(
            _batch(address(treasury), abi.encodeCall(Treasury.sendERC721, (address(deed), TO, 9)))
        );
        assertTrue(deed.ownerOf(9) == TO, "owner");
    }

    function test_treasuryDelegatesItsVotes() public {
        token.transfer(address(treasury), 40 ether);
        _executes(
            _batch(address(treasury), abi.encodeCall(Treasury.delegateVotes, (address(token), TO)))
        );
        assertEq(token.getVotes(TO), 40 ether, "votes");
    }

    function test_outsiderMovesNoStrays() public {
        vm.expectRevert(StakeVault.OnlyGateway.selector);
        vault.sweep(token, TO, 0);
        vm.expectRevert(Treasury.OnlyGateway.selector);
        treasury.sendERC721(address(token), TO, 1);
        vm.expectRevert(Treasury.OnlyGateway.selector);
        treasury.delegateVotes(address(token), TO);
    }
}
