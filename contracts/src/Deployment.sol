// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {ERC1967Proxy} from "@openzeppelin/contracts/proxy/ERC1967/ERC1967Proxy.sol";
import {IERC20Metadata} from "@openzeppelin/contracts/token/ERC20/extensions/IERC20Metadata.sol";
import {Binding, GatewaySafeguards, Setup} from "./GatewaySafeguards.sol";
import {SafeTreasury} from "./SafeTreasury.sol";
import {ClosedVault, StakeVault} from "./StakeVault.sol";
import {SystemParameters} from "./SystemParameters.sol";
import {InitialLimit, Terms} from "./Terms.sol";
import {Treasury} from "./Treasury.sol";

/// @title A factory that creates and links the contracts of a chain in one transaction.
/// @notice The gateway and the other contracts need each other's addresses. One constructor
/// creates and links them all, so nobody, including the deployer, can interfere or retain any
/// privilege.
contract Deployment {
    /// @dev Names for assets in `limits` whose addresses the deployer may not know yet.
    address private constant STAKE = address(1);
    address private constant STAKE_TOKEN = address(2);

    address public immutable gateway;

    /// @param implementation a deployed `GovernanceGateway`, which is too large to be created here
    /// @param isMain whether this is the main chain, where stake is deposited
    /// @param limits the asset is 0 for the native coin, 1 for stake, 2 for `token`, or the
    /// address of a token
    /// @param safe the Safe from which the treasury pays; zero for a treasury with its own funds
    constructor(
        address implementation,
        bytes memory members,
        uint64 epoch,
        IERC20Metadata token,
        Terms memory terms,
        bool isMain,
        Binding memory binding,
        InitialLimit[] memory limits,
        address safe
    ) {
        // The gateway is the fifth contract created here, so its address is keccak256 of the
        // RLP of (this, 5). It rejects contracts that are bound to another address.
        gateway = address(
            uint160(uint256(keccak256(abi.encodePacked(hex"d694", address(this), hex"05"))))
        );

        Setup memory s;
        s.members = members;
        s.epoch = epoch;
        s.terms = terms;
        s.binding = binding;
        s.limits = limits;
        s.treasury = _createTreasury(safe);
        s.vault = _createVault(token, isMain);
        s.parameters = _createProxy(
            address(new SystemParameters()), abi.encodeCall(SystemParameters.initialize, (gateway))
        );
        _resolveAssets(s, address(token));
        _createProxy(implementation, abi.encodeCall(GatewaySafeguards.initialize, (s)));
    }

    function _createTreasury(address safe) private returns (address payable) {
        if (safe == address(0)) return payable(new Treasury(gateway));
        return payable(new SafeTreasury(gateway, safe));
    }

    function _createVault(IERC20Metadata token, bool isMain) private returns (address) {
        if (isMain) return address(new StakeVault(gateway, token));
        return address(new ClosedVault(gateway, token));
    }

    function _createProxy(address implementation, bytes memory call) private returns (address) {
        return address(new ERC1967Proxy(implementation, call));
    }

    function _resolveAssets(Setup memory s, address token) private pure {
        for (uint256 i = 0; i < s.limits.length; ++i) {
            InitialLimit memory limit = s.limits[i];
            if (limit.asset == STAKE) limit.asset = s.vault;
            else if (limit.asset == STAKE_TOKEN) limit.asset = token;
        }
    }
}
