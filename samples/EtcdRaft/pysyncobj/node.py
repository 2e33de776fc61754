"""Runs one node of PySyncObj for `mommie drive`. pysyncobj.map translates what it prints."""
import json
import pickle
import sys

from pysyncobj import SyncObj, SyncObjConf, replicated, syncobj
from pysyncobj.node import Node
from pysyncobj.transport import Transport

NEVER = 1e9
now, sent, network = 0.0, [], Transport(None, None, [])
syncobj.monotonicTime = lambda: now


class Store(SyncObj):
    @replicated
    def put(self, command): ...


def private(name):
    return getattr(store, "_SyncObj__" + name)


def decoded(entries):
    return [{"term": term, "command": pickle.loads(data[1:])[1][0] if data[1:] else None} for data, _, term in entries]


def send(peer, message):
    # An acknowledgement says neither its term nor how much it acknowledges, so add what was true when it was sent.
    extra = {"entries": decoded(message.get("entries", [])), "wire": pickle.dumps(message).hex()}
    sent.append({"dest": peer.id, "body": {"term": store._getTerm(), "last": len(private("raftLog")), **message, **extra}})


network.send = send
for line in map(json.loads, sys.stdin):
    body, done = line["body"], {"type": "done", "timers": ["election"]}
    if body["type"] == "init":
        limits = dict(raftMinTimeout=NEVER, raftMaxTimeout=2 * NEVER, connectionTimeout=2 * NEVER, logCompactionMinTime=NEVER)
        conf = SyncObjConf(autoTick=False, journalFile=body["dir"] + "/journal", **limits)
        store = Store(body["node_id"], body["node_ids"], conf, nodeClass=Node, transport=network)
        for peer in store.otherNodes:
            network._onNodeConnected(peer)
    elif body["type"] == "tick":
        now += 0.11
    elif body["type"] == "timeout":
        store._SyncObj__raftElectionDeadline = -1
    elif body["type"] != "call":
        network._onMessageReceived(Node(line["src"]), pickle.loads(bytes.fromhex(body["wire"])))
    elif body["name"] == "propose" and store._isLeader():
        store.put(body["arguments"]["c"])
    else:
        done["rejected"] = True
    store.doTick()
    done["state"] = {name: private(name) for name in ("raftCurrentTerm", "votedForNodeId", "raftState", "raftCommitIndex")}
    done["state"]["log"] = decoded(private("raftLog")[1:])
    # The library sends in the order of a hash table.
    for message in sorted(sent, key=lambda message: message["dest"]) + [{"dest": "mommie", "body": done}]:
        print(json.dumps(message), flush=True)
    sent.clear()
