package main

// This file maps the library's values to those of EtcdRaft.mommie. It keeps no state, so it cannot cover up a bug.

import (
	"encoding/json"
	"math"

	"go.etcd.io/etcd/raft"
	pb "go.etcd.io/etcd/raft/raftpb"
)

type object = map[string]any

type entry struct {
	Term    uint64  `json:"term"`
	Command *string `json:"command"`
}

func entries(log []pb.Entry) []entry {
	values := make([]entry, len(log))
	for i, e := range log {
		values[i].Term = e.Term
		if command := string(e.Data); command != "" {
			values[i].Command = &command
		}
	}
	return values
}

func contents(snapshot pb.Snapshot) (log []entry) {
	if !raft.IsEmptySnap(snapshot) {
		check(json.Unmarshal(snapshot.Data, &log))
	}
	return log
}

func statement(m pb.Message) object {
	record := func(name string, fields object) object {
		fields["term"] = m.Term
		return object{"record": name, "value": fields}
	}
	switch {
	// An acknowledgement of index 0 is the answer to a deposed leader.
	case m.Reject, m.Type == pb.MsgHeartbeatResp, m.Type == pb.MsgAppResp && m.Index == 0:
		return record("Notice", object{})
	case m.Type == pb.MsgAppResp:
		return record("Appended", object{"index": m.Index})
	case m.Type == pb.MsgApp:
		return record("Append", object{"prevIndex": m.Index, "prevTerm": m.LogTerm, "entries": entries(m.Entries), "commit": m.Commit})
	case m.Type == pb.MsgHeartbeat:
		return record("Heartbeat", object{"commit": m.Commit})
	case m.Type == pb.MsgSnap:
		return record("Snapshot", object{"entries": contents(m.Snapshot)})
	case m.Type == pb.MsgVote:
		return record("RequestVote", object{"lastIndex": m.Index, "lastTerm": m.LogTerm})
	case m.Type == pb.MsgVoteResp:
		return record("Vote", object{})
	}
	return nil // asking for a pre-vote and granting one promise nothing
}

func outputsOf(ready raft.Ready) (outputs []object) {
	if log := contents(ready.Snapshot); log != nil {
		outputs = append(outputs, object{"name": "restored", "arguments": []any{log}})
	}
	for i, e := range entries(ready.CommittedEntries) {
		outputs = append(outputs, object{"name": "applied", "arguments": []any{ready.CommittedEntries[i].Index, e}})
	}
	return outputs
}

// A pre-candidate has not entered the next term yet.
var roles = map[raft.StateType]string{
	raft.StateFollower: "Follower", raft.StatePreCandidate: "Follower", raft.StateCandidate: "Candidate", raft.StateLeader: "Leader",
}

func state() object {
	status, first, last := node.BasicStatus(), must(store.FirstIndex()), must(store.LastIndex())
	log := contents(must(store.Snapshot()))
	if first <= last {
		log = append(log, entries(must(store.Entries(first, last+1, math.MaxUint64)))...)
	}
	var vote any
	if status.Vote != raft.None {
		vote = names[status.Vote-1]
	}
	return object{
		"term": status.Term, "votedFor": vote, "role": roles[status.RaftState], "log": log, "commit": status.Commit, "compacted": first - 1,
	}
}
