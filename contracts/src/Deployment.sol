// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {ERC1967Proxy} from "@openzeppelin/contracts/proxy/ERC1967/ERC1967Proxy.sol";
import {IERC20Metadata} from "@openzeppelin/contracts/token/ERC20/extensions/IERC20Metadata.sol";
import {GovernanceGateway, Terms} from "./GovernanceGateway.sol";
import {ClosedVault, StakeVault} from "./StakeVault.sol";
import {SystemParameters} from "./SystemParameters.sol";
import {Treasury} from "./Treasury.sol";

/// @title A factory that creates all contracts of a chain in one transaction.
/// @notice The gateway and the other contracts need each other's addresses. One constructor
/// creates and links them all, so nobody, including the deployer, can interfere or retain any
/// privilege.
contract Deployment {
    address public immutable gateway;

    /// @param isMain whether this is the main chain, where stake is deposited
    constructor(
        bytes memory members,
        uint64 epoch,
        IERC20Metadata token,
        Terms memory terms,
        bool isMain
    ) {
        // The gateway is the sixth contract created here, so its address is keccak256 of the
        // RLP of (this, 6). It rejects contracts that are bound to another address.
        gateway = address(
            uint160(uint256(keccak256(abi.encodePacked(hex"d694", address(this), hex"06"))))
        );

        address gatewayCode = address(new GovernanceGateway());
        address parametersCode = address(new SystemParameters());
        address treasury = address(new Treasury(gateway));
        address vault = isMain
            ? address(new StakeVault(gateway, token))
            : address(new ClosedVault(gateway, token));
        address parameters = address(
            new ERC1967Proxy(parametersCode, abi.encodeCall(SystemParameters.initialize, (gateway)))
        );
        new ERC1967Proxy(
            gatewayCode,
            abi.encodeCall(
                GovernanceGateway.initialize,
                (members, epoch, payable(treasury), vault, parameters, terms)
            )
        );
    }
}
