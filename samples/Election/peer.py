"""One peer of Terms.mommie, for `mommie drive`."""
import json
import sys


def send(dest, **body):
    print(json.dumps({"dest": dest, "body": body}), flush=True)


term, led, votes = 0, 0, set()
for line in sys.stdin:
    message = json.loads(line)
    sender, body = message["src"], message["body"]
    if body["type"] == "init":
        me, peers = body["node_id"], body["node_ids"]
    elif body["type"] == "timeout":
        term, votes = term + 1, {me}
        for peer in peers:
            if peer != me:
                send(peer, type="Ask", term=term)
    elif body["type"] == "Ask" and body["term"] > term:
        term, votes = body["term"], set()
        send(sender, type="Vote", term=term)
    elif body["type"] == "Vote" and body["term"] == term:
        votes.add(sender)
        if len(votes) > len(peers) // 2:
            led = term
    send("mommie", type="done", state={"term": term, "led": led}, timers=["patience"])
