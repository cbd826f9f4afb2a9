"""The modules of src/web/protocol in a browser, without the app around them."""

import contextlib
import pathlib

from lib.browser import Browser

# A script that makes the modules' exports and a few shared helpers global.
LOAD = """
for (const name of ["actions", "bytes", "certificates", "client", "errors",
        "evm", "hash", "keyfile", "keys", "network", "proposal", "proven",
        "receipt", "records", "tx", "../offline/save"])
    Object.assign(window, await import(`/protocol/${name}.js`));
window.client = await connect();

// "ok", or the name of the refusal. Any other exception fails the test.
window.outcome = async (work) => {
    try {
        await work();
        return "ok";
    } catch (error) {
        if (!(error instanceof Refusal))
            throw error;
        return [error.name, error.step ?? error.field].join(" ").trim();
    }
};

// One copy of the data per byte, with one bit of that byte flipped.
window.altered = (hex) => Array.from(fromHex(hex), (byte, i) =>
    toHex(fromHex(hex).with(i, byte ^ 1 << i % 8)));

// The outcome of `work` while `meddle(ask)` supplies the responses to one method.
window.meddling = async (method, meddle, work) => {
    const real = window.fetch;
    window.fetch = async (url, options) => {
        if (url !== `/api/${method}`)
            return real(url, options);
        const answer = await meddle(async () =>
            (await real(url, options)).json());
        return Response.json(answer, { status: answer.error ? 409 : 200 });
    };
    return outcome(work).finally(() => { window.fetch = real; });
};
"""
WITHOUT_ED25519 = """for (const name of ["generateKey", "importKey"])
    SubtleCrypto.prototype[name] = () =>
        Promise.reject(new DOMException("", "NotSupportedError"));"""
WITHOUT_WEBCRYPTO = "delete Crypto.prototype.subtle;"


def load(browser, net, **keys):
    """Load the modules. `keys` maps a global variable to the name of the test
    network's key that it receives."""
    browser.open(net.up["nodes"][0]["http"] + "/icon.svg")
    browser.start_coverage()
    browser.run(LOAD)
    for variable, name in keys.items():
        browser.run("""window[args[0]] = await keyFromSeed(
            await readKeyFile(fromHex(args[1]), ""))""", variable,
            pathlib.Path(net.keys, f"{name}.key").read_bytes().hex())


@contextlib.contextmanager
def modules(context, net, **keys):
    with Browser(context) as browser:
        browser.allow("/favicon.ico")
        load(browser, net, **keys)
        yield browser
