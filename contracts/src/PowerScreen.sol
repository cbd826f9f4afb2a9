// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

/// @title Many requests for voting power, screened in one eth_call.
/// @notice It is never deployed. A validator calls the creation code without a recipient, and the
/// constructor returns the results in place of runtime code. See doc/spec/wire.md 5.10.
contract PowerScreen {
    uint256 private constant CALL_GAS = 500_000;
    /// Covers the 64th that a call withholds, and the loop itself.
    uint256 private constant SPARE_GAS = 50_000;
    /// The EVM charges for the result as for code.
    uint256 private constant GAS_PER_BYTE = 200;
    uint256 private constant RESULT_BYTES = 8;
    uint256 private constant POWER_BITS = 56;
    uint256 private constant HAS_POWER = 1 << 56;
    uint256 private constant WALLET_REFUSES = 2 << 56;
    bytes32 private constant VALID_SIGNATURE = bytes4(0x1626ba7e);

    /// @param selector getPastVotes or getPriorVotes.
    /// @param exponent Power is the votes divided by 10 to this power.
    /// @param items Each is an address, a 64-bit timepoint, a 16-bit size, and that much call data
    /// for the address.
    /// @dev Returns 8 bytes for each item: the flags, and then the power. The last items have no
    /// result if the gas does not suffice, so a lack of gas never looks like a refusal.
    constructor(address token, bytes4 selector, uint256 exponent, bytes memory items) {
        bytes memory query = abi.encodeWithSelector(selector, address(0), uint256(0));
        bytes memory results = new bytes(items.length + 32);
        uint256 unit = 10 ** exponent;
        uint256 size;
        for (uint256 offset; offset < items.length; size += RESULT_BYTES) {
            if (gasleft() < 2 * CALL_GAS + SPARE_GAS + size * GAS_PER_BYTE) break;
            uint256 result;
            (result, offset) = _screen(token, query, unit, items, offset);
            assembly {
                mstore(add(add(results, 32), size), shl(192, result))
            }
        }
        assembly {
            return(add(results, 32), size)
        }
    }

    function _screen(
        address token,
        bytes memory query,
        uint256 unit,
        bytes memory items,
        uint256 offset
    ) private view returns (uint256 result, uint256 next) {
        address holder;
        uint256 data;
        uint256 size;
        assembly {
            data := add(add(items, 32), offset)
            holder := shr(96, mload(data))
            size := shr(240, mload(add(data, 28)))
            mstore(add(query, 36), holder)
            mstore(add(query, 68), shr(192, mload(add(data, 20))))
            next := add(add(offset, 30), size)
        }
        if (size > 0) {
            (bool responded, uint256 verdict) = _call(holder, data + 30, size);
            if (!responded || bytes32(verdict) != VALID_SIGNATURE) result = WALLET_REFUSES;
        }
        assembly {
            data := add(query, 32)
        }
        (bool ok, uint256 votes) = _call(token, data, query.length);
        votes /= unit;
        if (ok && votes >> POWER_BITS == 0) result |= HAS_POWER | votes;
    }

    /// Copies only one word, because a stranger's wallet could return megabytes.
    function _call(address target, uint256 data, uint256 size)
        private
        view
        returns (bool ok, uint256 word)
    {
        assembly {
            ok := staticcall(CALL_GAS, target, data, size, 0, 32)
            ok := and(ok, gt(returndatasize(), 31))
            word := mload(0)
        }
    }
}
