// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {PowerScreen} from "../src/PowerScreen.sol";
import {assertTrue} from "./Vm.sol";

/// @dev The votes of an address are its number times 100. It reverts for address 13.
contract CountingToken {
    function getPastVotes(address holder, uint256 timepoint) external pure returns (uint256) {
        require(timepoint == 7 && holder != address(13));
        return uint256(uint160(holder)) * 100;
    }
}

/// @dev The signature's length selects the behaviour: accept, refuse, revert, or use all gas.
contract MoodyWallet {
    function isValidSignature(bytes32, bytes calldata signature) external pure returns (bytes4) {
        require(signature.length != 2);
        while (signature.length == 3) {}
        return signature.length == 0 ? bytes4(0x1626ba7e) : bytes4(0xffffffff);
    }
}

/// @title Tests of the screening of requests for voting power.
contract PowerScreenTest {
    uint64 private constant HAS_POWER = 1 << 56;
    uint64 private constant REFUSES = 2 << 56;
    uint256 private constant GAS = 16_000_000;

    address private token = address(new CountingToken());
    address private wallet = address(new MoodyWallet());

    function run(address target, bytes memory items) external returns (bytes memory) {
        return address(new PowerScreen(target, CountingToken.getPastVotes.selector, 1, items)).code;
    }

    function test_screenNeverReadsAFailureAsZero() public {
        bytes memory items = bytes.concat(_plain(0), _plain(13), _plain(500), _plain(1 << 56));
        _expect(token, items, abi.encodePacked(HAS_POWER, uint64(0), HAS_POWER + 5000, uint64(0)));
        _expect(address(0xdead), _plain(500), abi.encodePacked(uint64(0)));
    }

    /// @dev Address 4 is the identity precompile, which returns the selector first.
    function test_screenChecksWallets() public {
        bytes memory items = bytes.concat(
            _signed(wallet, 1), _signed(wallet, 2), _signed(wallet, 3), _signed(wallet, 0)
        );
        _expect(token, items, abi.encodePacked(REFUSES, REFUSES, REFUSES, uint64(0)));
        _expect(
            token,
            bytes.concat(_signed(address(4), 0), _signed(address(500), 0)),
            abi.encodePacked(REFUSES + HAS_POWER + 40, REFUSES + HAS_POWER + 5000)
        );
    }

    function test_screenStopsBeforeTheGasRunsOut() public {
        bytes memory items;
        for (uint256 i = 0; i < 40; ++i) {
            items = bytes.concat(items, _signed(wallet, 3));
        }
        uint256 count = this.run{gas: GAS}(token, items).length / 8;
        assertTrue(count >= 28 && count < 32, "results");
    }

    function _expect(address target, bytes memory items, bytes memory results) private {
        assertTrue(keccak256(this.run{gas: GAS}(target, items)) == keccak256(results), "results");
    }

    function _plain(uint160 holder) private pure returns (bytes memory) {
        return abi.encodePacked(holder, uint64(7), uint16(0));
    }

    function _signed(address holder, uint256 length) private pure returns (bytes memory) {
        bytes memory data =
            abi.encodeCall(MoodyWallet.isValidSignature, (keccak256("grant"), new bytes(length)));
        return abi.encodePacked(holder, uint64(7), uint16(data.length), data);
    }
}
