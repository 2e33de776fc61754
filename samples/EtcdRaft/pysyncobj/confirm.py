"""Shows what PySyncObj's two refusals can lead to, without MOMMIE. Only its transport and its clock are replaced."""
import collections
import tempfile

from pysyncobj import FAIL_REASON, SyncObj, SyncObjConf, replicated, syncobj
from pysyncobj.node import Node
from pysyncobj.transport import Transport

now = 0.0
syncobj.monotonicTime = lambda: now


class Store(SyncObj):
    def __init__(self, *arguments, **options):
        super().__init__(*arguments, **options)
        self.values = []

    @replicated
    def put(self, value):
        self.values.append(value[0])


class Cluster:
    """Three nodes with default settings, and journals if there is a directory. Links are FIFO, and lose messages only when they break."""

    def __init__(self, directory=None):
        self.directory, self.nodes, self.transports = directory, {}, {}
        self.links = collections.defaultdict(collections.deque)
        for name in "abc":
            self.start(name)

    def start(self, name):
        transport = self.transports[name] = Transport(None, None, [])
        transport.send = lambda peer, message: self.links[name, peer.id].append(message)
        conf = SyncObjConf(autoTick=False, journalFile=self.directory and f"{self.directory}/{name}")
        self.nodes[name] = Store(name, "abc", conf, nodeClass=Node, transport=transport)
        for peer in self.nodes[name].otherNodes:
            transport._onNodeConnected(peer)

    def wait(self, name, seconds):
        global now
        now += seconds
        self.nodes[name].doTick()

    def deliver(self, sender, receiver):
        self.transports[receiver]._onMessageReceived(Node(sender), self.links[sender, receiver].popleft())
        self.nodes[receiver].doTick()

    def exchange(self, sender, receiver):
        self.deliver(sender, receiver)
        self.deliver(receiver, sender)

    def settle(self, leader, followers):
        for _ in range(5):
            self.wait(leader, 0.11)
            for follower in followers:
                while self.links[leader, follower]:
                    self.exchange(leader, follower)

    def elect(self, name, voter):
        """Breaks all links, and lets the node campaign until the voter has made it the leader."""
        while True:
            self.links.clear()
            self.wait(name, 31)  # long enough for an election, and for a leader to notice that it is cut off
            if self.links[name, voter] and self.links[name, voter][0]["type"] == "request_vote":
                self.transports[voter]._onMessageReceived(Node(name), self.links[name, voter].popleft())
                if self.links[voter, name]:
                    self.deliver(voter, name)
                    return


def two_leaders(cluster):
    cluster.elect("a", voter="b")
    cluster.start("b")
    cluster.elect("c", voter="b")
    a, c = cluster.nodes["a"], cluster.nodes["c"]
    assert a._isLeader() and c._isLeader() and a._getTerm() == c._getTerm()
    print(f"two leaders in term {a._getTerm()}: b voted for a, restarted, and voted for c")


def lost_write(cluster):
    a, c, results = cluster.nodes["a"], cluster.nodes["c"], []
    cluster.elect("a", voter="b")
    cluster.settle("a", "bc")
    # Together the two values fill a batch, so the next leader's own entry travels in a later message.
    a.put("x" * 40_000, callback=lambda _, error: results.append(error))
    a.put("y" * 40_000)
    a.doTick()
    cluster.elect("c", voter="b")
    cluster.elect("a", voter="b")
    cluster.exchange("a", "b")  # b says where its log ends
    cluster.wait("a", 0.11)
    cluster.exchange("a", "b")  # b takes x and y, and a counts two copies of x
    assert results == [FAIL_REASON.SUCCESS] and a.values == ["x"]
    cluster.elect("c", voter="b")
    c.put("z")
    cluster.settle("c", "b")
    assert c.values == cluster.nodes["b"].values == ["z"]
    print(f"an acknowledged write is lost: a has applied {a.values}, but b and c {c.values}")


with tempfile.TemporaryDirectory() as scratch:
    two_leaders(Cluster(scratch))
lost_write(Cluster())
