"""The manifests of contrib/kubernetes, and the guide's procedures for them."""

import shutil

import pytest

from lib.containers import Machine, documented
from lib.kubelet import Cluster, load_manifests


def test_manifests_agree_with_each_other():
    """The selectors, ports and groups match, and the pod meets the restricted profile"""
    manifests = load_manifests()
    stateful_set = manifests["StatefulSet", "bcai-govd"]["spec"]
    labels, pod = stateful_set["template"]["metadata"]["labels"], stateful_set["template"]["spec"]
    budget = manifests["PodDisruptionBudget", "bcai-govd"]["spec"]
    assert stateful_set["selector"] == budget["selector"] == {"matchLabels": labels}
    assert budget["maxUnavailable"] == (stateful_set["replicas"] - 1) // 3
    assert stateful_set["updateStrategy"] == {"type": "OnDelete"}
    ports = {port["name"]: port["containerPort"] for port in pod["containers"][0]["ports"]}
    for name in ("bcai-govd", "bcai-govd-http"):
        service = manifests["Service", name]["spec"]
        assert service["selector"] == labels
        assert all(ports[port["targetPort"]] == port["port"] for port in service["ports"])
    security = pod["securityContext"]
    assert security["runAsNonRoot"] and security["seccompProfile"] == {"type": "RuntimeDefault"}
    for container in pod["initContainers"] + pod["containers"]:
        assert container["securityContext"] == {
            "allowPrivilegeEscalation": False, "readOnlyRootFilesystem": True,
            "capabilities": {"drop": ["ALL"]}}
        assert {"name": "BCAI_GOV_SECRET_GROUP", "value": str(security["fsGroup"])} in \
            container["env"]


def found_network(cluster):
    entries = "".join(
        cluster.wait_until(f"{name} has an entry", lambda name=name: cluster.pods[name].setup.run(
            documented("cat /data/entry"))) for name in cluster.names)
    genesis = cluster.pods["bcai-govd-0"].setup.run(
        "mkdir operator; cd operator; cat >entries; bcai-gov --keys . key new anna >&2; "
        "printf 'name,stake,reputation\\nanna,100000,50\\n' >members.csv; "
        "export BCAI_GOV_KEYS=.; " +
        documented("bcai-gov genesis make entries --accounts members.csv --file genesis.json") +
        " >&2; cat genesis.json", stdin=entries)
    cluster.update({documented("bcai-govd-genesis"): {"genesis.json": genesis.encode(),
                                                      "entries": entries.encode()}})
    cluster.wait_until_ready()


def submit(cluster, title):
    cluster.pods["bcai-govd-0"].node.run(
        f"bcai-gov --keys operator proposal submit --as anna --title {title}")


def wait_for_setup(cluster, name, message):
    cluster.wait_until(f"{name} logs: {message}",
                       lambda: message in cluster.pods[name].setup.log())


@pytest.mark.slow
def test_stateful_set_founds_halts_and_recovers(context):
    """The pods found a network. While it is halted they are live but not ready, and
    replaced pods still find their peers. A validator whose volume is lost returns."""
    with Machine(context) as machine:
        cluster = Cluster(machine, {"bcai-govd": {"passphrase": b"correct horse\n"}})
        found_network(cluster)
        first = cluster.pods["bcai-govd-0"]
        submit(cluster, "Before")
        assert first.passes("startupProbe")
        assert first.http_status("http", "/", "bcai-govd-http:8080") == 200
        assert first.http_status("metrics", "/metrics") == 200
        assert "is encrypted" in first.node.run("bcai-gov doctor || true")
        can_stop = documented("bcai-gov validator can-stop --wait --timeout 600")
        first.node.run(can_stop)
        key = cluster.pods["bcai-govd-2"].node.run(documented("cat /data/node/keys/node.key"))

        cluster.update({documented("bcai-govd-maintenance"): {"bcai-govd-3": b""}})
        cluster.delete("bcai-govd-3")
        wait_for_setup(cluster, "bcai-govd-3", "is in maintenance")
        cluster.pods["bcai-govd-3"].setup.run(documented("bcai-gov db check"))
        cluster.delete("bcai-govd-2")
        shutil.rmtree(cluster.claim("bcai-govd-2"))
        wait_for_setup(cluster, "bcai-govd-2", "this volume has no node key")
        cluster.wait_until("the halt is reported", lambda: not first.passes("readinessProbe"))
        assert first.passes("livenessProbe")

        cluster.update({"bcai-govd-maintenance": {"bcai-govd-2": b""}})
        wait_for_setup(cluster, "bcai-govd-2", "is in maintenance")
        setup = cluster.pods["bcai-govd-2"].setup
        setup.run(documented("bcai-gov key import node"), stdin=key)
        setup.run(documented("bcai-gov join --network /dev/stdin"),
                  stdin=first.node.run(documented("bcai-gov network export")))
        setup.run(documented("bcai-gov key recover-sign-log") + " --yes")
        cluster.update({"bcai-govd-maintenance": None})
        cluster.wait_until_ready()
        first.node.run(can_stop)
        submit(cluster, "After")
        assert "Before" in cluster.pods["bcai-govd-2"].node.run("bcai-gov proposal list")
