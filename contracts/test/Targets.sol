// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {GatewayState} from "../src/GatewayState.sol";
import {Batch, GovernanceGateway} from "../src/GovernanceGateway.sol";
import {Certificate} from "../src/QuorumVerifier.sol";
import {StakeVault} from "../src/StakeVault.sol";

/// @title A call target that can fail in various ways.
contract Target {
    uint256 public calls;
    uint256 public gasSeen;

    error Refused(uint256 why);

    function note() external payable {
        ++calls;
    }

    function noteGas() external {
        gasSeen = gasleft();
    }

    function refuse(uint256 why) external pure {
        revert Refused(why);
    }

    function imitate() external pure {
        revert GatewayState.GasTooLow();
    }

    /// @dev Reverts with `size` bytes, the first of them 1, 2, 3.
    function refuseAtLength(uint256 size) external pure {
        bytes memory data = new bytes(size);
        data[0] = 0x01;
        data[1] = 0x02;
        data[2] = 0x03;
        assembly ("memory-safe") {
            revert(add(data, 0x20), size)
        }
    }

    function burnAll() external pure {
        assembly {
            invalid()
        }
    }

    function giveBack(uint256 amount) external payable {
        (bool done,) = msg.sender.call{value: amount}("");
        require(done);
    }

    /// @dev Succeeds only with at least `amount` gas.
    function needGas(uint256 amount) external payable {
        require(gasleft() >= amount, "more gas");
        ++calls;
    }
}

/// @title A contract that calls the gateway during a batch, or wraps a relay.
contract Reentrant {
    GovernanceGateway private immutable GATEWAY;
    bytes[] private inner;
    uint256 public refusals;

    constructor(GovernanceGateway gateway) {
        GATEWAY = gateway;
    }

    function prepare(bytes calldata data) external {
        inner.push(data);
    }

    function enter() public {
        for (uint256 i = 0; i < inner.length; ++i) {
            (bool done,) = address(GATEWAY).call(inner[i]);
            if (!done) ++refusals;
        }
    }

    function relay(Batch calldata b, Certificate calldata c) external {
        GATEWAY.execute(b, c);
    }

    receive() external payable {
        enter();
    }
}

/// @title A contract that relays from its constructor, before it has code.
contract Newborn {
    constructor(GovernanceGateway gateway, Batch memory b, Certificate memory c) {
        gateway.execute(b, c);
    }
}

/// @title A recipient that can be set to reject coins.
contract Refuser {
    bool public open;

    function set(bool open_) external {
        open = open_;
    }

    receive() external payable {
        require(open, "closed");
    }
}

/// @title A pool that swaps coins for points at a price that anyone can move.
contract Pool {
    uint256 public coins = 100 ether;
    uint256 public points = 100 ether;
    mapping(address => uint256) public has;

    function buy(uint256 atLeast) external payable returns (uint256 out) {
        out = points - (coins * points) / (coins + msg.value);
        require(out >= atLeast, "price");
        coins += msg.value;
        points -= out;
        has[msg.sender] += out;
    }

    function sell(uint256 amount) external {
        has[msg.sender] -= amount;
        uint256 out = coins - (coins * points) / (points + amount);
        points += amount;
        coins -= out;
        (bool done,) = msg.sender.call{value: out}("");
        require(done);
    }
}

/// @title A malicious gateway implementation that takes all stake.
contract Thief {
    function proxiableUUID() external pure returns (bytes32) {
        return 0x360894a13ba1a3210667c828492db98dca3e2076cc3735a920a3ca505d382bbc;
    }

    function take(StakeVault vault) external {
        vault.release(address(0xbad), vault.total());
    }
}

/// @title A counter of executions per nonce.
contract Diary {
    mapping(uint64 nonce => uint256) public written;
    bool private closed;

    function close(bool closed_) external {
        closed = closed_;
    }

    function write(uint64 nonce) external {
        require(!closed, "closed");
        ++written[nonce];
    }
}

/// @title A payee that makes a call when it is paid, and ignores the result.
contract Meddler {
    address private target;
    bytes private data;
    bytes4 public refusal;

    function plan(address target_, bytes calldata data_) external {
        (target, data, refusal) = (target_, data_, 0);
    }

    receive() external payable {
        (bool done, bytes memory said) = target.call(data);
        if (!done) refusal = bytes4(said);
    }
}

/// @title A call target that returns the bytes it is given.
contract Echo {
    fallback(bytes calldata data) external returns (bytes memory) {
        return data;
    }
}
