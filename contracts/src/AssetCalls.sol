// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

/// @dev Whether a selector belongs to a widely used function that moves the caller's tokens or
/// lets somebody else move them. ERC-20's `transfer` is not listed, because the gateway can
/// count its amount against a limit.
function movesAssets(bytes4 s) pure returns (bool) {
    // forgefmt: disable-start
    return
        // ERC-20 and its common extensions
        s == bytes4(keccak256("transferFrom(address,address,uint256)"))
        || s == bytes4(keccak256("approve(address,uint256)"))
        || s == bytes4(keccak256("increaseAllowance(address,uint256)"))
        || s == bytes4(keccak256("increaseApproval(address,uint256)"))
        || s == bytes4(keccak256("burn(uint256)"))
        // ERC-721 and ERC-1155
        || s == bytes4(keccak256("safeTransferFrom(address,address,uint256)"))
        || s == bytes4(keccak256("safeTransferFrom(address,address,uint256,bytes)"))
        || s == bytes4(keccak256("safeTransferFrom(address,address,uint256,uint256,bytes)"))
        || s == bytes4(keccak256("safeBatchTransferFrom(address,address,uint256[],uint256[],bytes)"))
        || s == bytes4(keccak256("setApprovalForAll(address,bool)"))
        // ERC-777
        || s == bytes4(keccak256("send(address,uint256,bytes)"))
        || s == bytes4(keccak256("authorizeOperator(address)"))
        // ERC-677 and ERC-1363
        || s == bytes4(keccak256("transferAndCall(address,uint256)"))
        || s == bytes4(keccak256("transferAndCall(address,uint256,bytes)"))
        || s == bytes4(keccak256("approveAndCall(address,uint256)"))
        || s == bytes4(keccak256("approveAndCall(address,uint256,bytes)"))
        // ERC-4626
        || s == bytes4(keccak256("withdraw(uint256,address,address)"))
        || s == bytes4(keccak256("redeem(uint256,address,address)"))
        // Permit2
        || s == bytes4(keccak256("approve(address,address,uint160,uint48)"));
    // forgefmt: disable-end
}
