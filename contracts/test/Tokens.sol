// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {ERC20} from "@openzeppelin/contracts/token/ERC20/ERC20.sol";
import {ERC721} from "@openzeppelin/contracts/token/ERC721/ERC721.sol";

contract PlainToken is ERC20("Plain", "PLN") {
    constructor() {
        _mint(msg.sender, 1e40);
    }
}

/// @title A token whose transfers return no value, like some widely used tokens.
contract SilentToken {
    uint8 public constant decimals = 18;
    mapping(address => uint256) public balanceOf;

    constructor() {
        balanceOf[msg.sender] = 1e40;
    }

    function transfer(address to, uint256 amount) external {
        _move(msg.sender, to, amount);
    }

    function transferFrom(address from, address to, uint256 amount) external {
        _move(from, to, amount);
    }

    function _move(address from, address to, uint256 amount) private {
        balanceOf[from] -= amount;
        balanceOf[to] += amount;
    }
}

/// @title A token whose transfers fail by returning false instead of reverting.
contract FalseToken {
    uint8 public constant decimals = 18;

    function balanceOf(address) external pure returns (uint256) {
        return 1e40;
    }

    function transfer(address, uint256) external pure returns (bool) {
        return false;
    }

    function transferFrom(address, address, uint256) external pure returns (bool) {
        return false;
    }
}

/// @title A token that charges a fee of one percent on each transfer.
contract FeeToken is PlainToken {
    function _update(address from, address to, uint256 amount) internal override {
        if (from == address(0)) return super._update(from, to, amount);
        super._update(from, to, amount - amount / 100);
        super._update(from, address(this), amount / 100);
    }
}

interface IHook {
    function onTransfer(address from, address to) external;
}

/// @title A token that calls a listener before each transfer.
contract HookToken is PlainToken {
    IHook public listener;

    function listen(IHook listener_) external {
        listener = listener_;
    }

    function _update(address from, address to, uint256 amount) internal override {
        if (address(listener) != address(0)) listener.onTransfer(from, to);
        super._update(from, to, amount);
    }
}

contract CoarseToken is PlainToken {
    function decimals() public pure override returns (uint8) {
        return 6;
    }
}

/// @title A token whose balances can fall without a transfer, as after a negative rebase.
contract SeizableToken is PlainToken {
    function seize(address holder, uint256 amount) external {
        _burn(holder, amount);
    }
}

/// @title A token that loses one base unit of each transfer, as share-based tokens can.
contract RoundingToken is PlainToken {
    function _update(address from, address to, uint256 amount) internal override {
        super._update(from, to, from == address(0) ? amount : amount - 1);
    }
}

/// @title A token whose issuer can stop all transfers.
contract PausableToken is PlainToken {
    bool private paused;

    function pause(bool paused_) external {
        paused = paused_;
    }

    function _update(address from, address to, uint256 amount) internal override {
        require(!paused, "paused");
        super._update(from, to, amount);
    }
}

/// @title A token whose `transfer` succeeds but returns false.
contract MisreportingToken is PlainToken {
    function transfer(address to, uint256 amount) public override returns (bool) {
        return !super.transfer(to, amount);
    }
}

contract Deed is ERC721("Deed", "DEED") {
    function give(address to, uint256 id) external {
        _safeMint(to, id);
    }
}
