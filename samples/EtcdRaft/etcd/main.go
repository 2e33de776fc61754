// Command etcd runs one node of etcd's Raft library for `mommie drive`.
package main

import (
	"bufio"
	"encoding/json"
	"io"
	"log"
	"math/rand"
	"os"
	"path/filepath"

	"go.etcd.io/etcd/raft"
	pb "go.etcd.io/etcd/raft/raftpb"
)

// An order is the body of a line from the driver itself.
type order struct {
	Type, Name, Dir string
	Node            string   `json:"node_id"`
	Nodes           []string `json:"node_ids"`
	Seed            int64
	Arguments       struct{ C string }
}

// A write is one line of the node's disk. Replaying the lines restores the storage and the application.
type write struct {
	Snapshot           pb.Snapshot
	HardState          pb.HardState
	Entries, Committed []pb.Entry
	Compact            bool
}

// storage has a fixed membership, so the log needs no configuration entries.
type storage struct{ *raft.MemoryStorage }

func (s storage) InitialState() (pb.HardState, pb.ConfState, error) {
	state, _, err := s.MemoryStorage.InitialState()
	return state, members, err
}

var (
	node    *raft.RawNode
	names   []string
	members pb.ConfState
	store   = storage{raft.NewMemoryStorage()}
	disk    *os.File
	applied = []entry{} // the application's state
	stdout  = bufio.NewWriter(os.Stdout)
)

func must[T any](value T, err error) T {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func (w write) apply() {
	if !raft.IsEmptySnap(w.Snapshot) {
		check(store.ApplySnapshot(w.Snapshot))
		applied = contents(w.Snapshot)
	}
	if !raft.IsEmptyHardState(w.HardState) {
		check(store.SetHardState(w.HardState))
	}
	check(store.Append(w.Entries))
	applied = append(applied, entries(w.Committed)...)
	if last := uint64(len(applied)); w.Compact && last >= must(store.FirstIndex()) {
		must(store.CreateSnapshot(last, &members, must(json.Marshal(applied))))
		check(store.Compact(last))
	}
}

func (w write) save() {
	check(json.NewEncoder(disk).Encode(w))
	w.apply()
}

func start(o order) {
	names = o.Nodes
	config := raft.Config{ElectionTick: 5, HeartbeatTick: 1, MaxInflightMsgs: 4, DisableProposalForwarding: true}
	for i, name := range names {
		members.Voters = append(members.Voters, uint64(i+1))
		if name == o.Node {
			config.ID = uint64(i + 1)
		}
	}
	disk = must(os.OpenFile(filepath.Join(o.Dir, "disk"), os.O_CREATE|os.O_RDWR|os.O_APPEND, 0o600))
	for lines := json.NewDecoder(disk); lines.More(); {
		var w write
		check(lines.Decode(&w))
		w.apply()
	}
	// All nodes of a run get the same seed. An entry takes at least 6 bytes, so a MsgApp has at most three.
	random := rand.New(rand.NewSource(o.Seed))
	config.MaxSizePerMsg = uint64(6 * (1 + random.Intn(3)))
	config.PreVote, config.CheckQuorum = random.Intn(3) == 0, random.Intn(3) == 0
	config.Storage, config.Applied = store, uint64(len(applied))
	config.Logger = &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)}
	node = must(raft.NewRawNode(&config))
}

func leads() bool { return node.BasicStatus().RaftState == raft.StateLeader }

// obey carries out an order, and returns whether it is a call that the library rejects.
func obey(o order) bool {
	switch {
	case o.Type == "init":
		start(o)
	case o.Type == "tick" && leads():
		node.Tick()
	case o.Type == "tick": // Tick would start elections, after a delay that the library seeds with the time
		node.TickQuiesced()
	case o.Type == "timeout":
		check(node.Campaign())
	case o.Name == "propose":
		return node.Propose([]byte(o.Arguments.C)) != nil
	case o.Name == "compact":
		write{Compact: true}.save()
	}
	return false
}

// finish stores, sends and applies what the library asks for, and ends the step.
func finish(rejected bool) {
	out, outputs, timers := json.NewEncoder(stdout), []object{}, []string{}
	for node.HasReady() {
		ready := node.Ready()
		write{Snapshot: ready.Snapshot, HardState: ready.HardState, Entries: ready.Entries, Committed: ready.CommittedEntries}.save()
		outputs = append(outputs, outputsOf(ready)...)
		node.Advance(ready)
		for _, m := range ready.Messages {
			check(out.Encode(object{"dest": names[m.To-1], "body": object{"type": m.Type.String(), "message": m}, "statement": statement(m)}))
			if m.Type == pb.MsgSnap {
				node.ReportSnapshot(m.To, raft.SnapshotFinish)
			}
		}
	}
	if !leads() {
		timers = append(timers, "election")
	}
	done := object{"type": "done", "state": state(), "outputs": outputs, "timers": timers, "rejected": rejected}
	check(out.Encode(object{"dest": "mommie", "body": done}))
	check(stdout.Flush())
}

func main() {
	for lines := json.NewDecoder(os.Stdin); lines.More(); {
		var line struct {
			Body struct {
				order
				Message *pb.Message
			}
		}
		check(lines.Decode(&line))
		if m := line.Body.Message; m != nil {
			check(node.Step(*m))
		}
		finish(obey(line.Body.order))
	}
}
