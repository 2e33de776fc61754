#!/usr/bin/env bash
# Runs samples/Shards/kubernetes.sh on a Kubernetes control plane of its own, on loopback: with a green gate, then a red
# one, then a shard that always fails, and then a merge that is killed. There is no kubelet, so this script runs each
# pod's command and reports its outcome. It needs etcd, kube-apiserver, kube-controller-manager, kubectl and openssl on
# the PATH. MOMMIE names the tool.
set -euo pipefail
root=$(cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../.." && pwd)

missing=''
for program in etcd kube-apiserver kube-controller-manager kubectl openssl "${MOMMIE:=$root/mommie}"; do
    command -v "$program" >/dev/null || missing+=" $program"
done
if [ -n "$missing" ]; then
    echo "try-kubernetes.sh: not found on the PATH:$missing" >&2
    exit 2
fi

scratch=$(mktemp -d)
daemons=() recipe=''
finish() {
    kill -KILL "${daemons[@]}" ${recipe:+"$recipe"} || true
    wait
    rm -rf "$scratch"
}
trap 'finish 2>/dev/null' EXIT

mkdir -p "$scratch/bin" "$scratch/checkout/specs"
ln -s "$(readlink -f "$(command -v "$MOMMIE")")" "$scratch/bin/mommie"
export PATH=$scratch/bin:$PATH KUBECONFIG=$scratch/kubeconfig KUBECACHEDIR=$scratch/cache
cd "$scratch"

fail() {
    tail -n 20 ./*.log ./*.txt >&2 || true
    echo "try-kubernetes.sh: $1" >&2
    exit 1
}

# start COMMAND...: runs it in the background until this script ends.
start() {
    "$@" >"$1.log" 2>&1 </dev/null &
    daemons+=($!)
}

# await DESCRIPTION COMMAND...: waits until COMMAND succeeds.
await() {
    local end=$((SECONDS + 120)) daemon
    until "${@:2}" >/dev/null 2>&1; do
        for daemon in "${daemons[@]}"; do
            kill -0 "$daemon" 2>/dev/null || fail "a daemon ended while waiting for $1"
        done
        [ "$SECONDS" -lt "$end" ] || fail "timed out waiting for $1"
        sleep 0.5
    done
}

api() { kubectl --request-timeout=20s "$@"; }

start_control_plane() {
    local port=$((20000 + RANDOM % 10000)) token
    token=$(openssl rand -hex 16)
    echo "$token,admin,admin,system:masters" >tokens.csv
    openssl req -x509 -newkey rsa:2048 -nodes -days 1 -subj /CN=trial -addext subjectAltName=IP:127.0.0.1 \
        -keyout key.pem -out cert.pem 2>openssl.log || fail "openssl made no certificate"
    cat >"$KUBECONFIG" <<CONFIG
apiVersion: v1
kind: Config
clusters: [{ name: trial, cluster: { server: "https://127.0.0.1:$port", certificate-authority: cert.pem } }]
users: [{ name: trial, user: { token: "$token" } }]
contexts: [{ name: trial, context: { cluster: trial, user: trial, namespace: default } }]
current-context: trial
CONFIG

    # etcd authenticates nobody, so it listens on sockets in the scratch directory.
    start etcd --data-dir etcd --unsafe-no-fsync --listen-peer-urls unix://peer:0 \
        --listen-client-urls unix://client:0 --advertise-client-urls unix://client:0
    await etcd test -S client:0
    start kube-apiserver --etcd-servers "unix://$scratch/client:0" --bind-address 127.0.0.1 --secure-port "$port" \
        --advertise-address 127.0.0.1 --endpoint-reconciler-type none --service-cluster-ip-range 10.0.0.0/24 \
        --tls-cert-file cert.pem --tls-private-key-file key.pem --token-auth-file tokens.csv --authorization-mode RBAC \
        --service-account-issuer trial --service-account-key-file key.pem --service-account-signing-key-file key.pem
    await "the API server's port" grep 'Serving securely' kube-apiserver.log
    await "the API server" api get --raw /readyz
    start kube-controller-manager --kubeconfig "$KUBECONFIG" --secure-port 0 --leader-elect=false \
        --controllers job,serviceaccount,garbagecollector
    await "the controllers" api get serviceaccount default
}

# The API server fetches a pod's log from its node. This node only serves the files under node/.
start_node() {
    mkdir node
    start env --chdir node openssl s_server -WWW -accept 127.0.0.1:0 -cert ../cert.pem -key ../key.pem
    await "the node" grep ^ACCEPT env.log
    api create --filename - >/dev/null <<NODE
apiVersion: v1
kind: Node
metadata: { name: trial }
status:
  addresses: [{ type: InternalIP, address: 127.0.0.1 }]
  daemonEndpoints: { kubeletEndpoint: { Port: $(sed -n 's/^ACCEPT .*://p' env.log) } }
NODE
}

# run_pod DOOMED NAME INDEX COMMAND: does a kubelet's work. If NAME matches the pattern DOOMED, the pod is killed instead.
run_pod() {
    local logs=node/containerLogs/default/$2 code=0 phase=Succeeded
    mkdir -p "$logs"
    api create --filename - >/dev/null <<BINDING
apiVersion: v1
kind: Binding
metadata: { name: $2 }
target: { name: trial }
BINDING
    # shellcheck disable=SC2053
    if [[ $2 == $1 ]]; then
        : >"$logs/mommie"
        code=137
    else
        JOB_COMPLETION_INDEX=$3 timeout 60 env --chdir checkout sh -c "${4//\$\$/\$}" >"$logs/mommie" 2>&1 </dev/null || code=$?
    fi
    [ "$code" = 0 ] || phase=Failed
    api patch pod "$2" --subresource status --patch "status:
      phase: $phase
      containerStatuses: [{ name: mommie, state: { terminated: { exitCode: $code } } }]" >/dev/null
}

pending_pods() {
    local index='.metadata.annotations.batch\.kubernetes\.io/job-completion-index'
    api get pods --field-selector status.phase=Pending \
        --output "jsonpath={range .items[*]}{.metadata.name}|{$index}|{.spec.containers[0].command[2]}{'\n'}{end}"
}

# expect NAME CODE [DOOMED]: runs the recipe and its pods. It must exit with CODE, and its report goes to NAME.txt.
expect() {
    local end=$((SECONDS + 180)) code=0 name index command
    "$root/samples/Shards/kubernetes.sh" >"$1.txt" 2>recipe.log &
    recipe=$!
    while kill -0 "$recipe" 2>/dev/null; do
        [ "$SECONDS" -lt "$end" ] || fail "the $1 run timed out"
        pending_pods >pods
        while IFS='|' read -r name index command; do
            run_pod "${3:-}" "$name" "$index" "$command"
        done <pods
        sleep 1
    done
    wait "$recipe" || code=$?
    recipe=''
    [ "$code" = "$2" ] || fail "the $1 run exits with $code, not $2"
}

# write_program BOUND: the invariant holds if BOUND is at least 2.
write_program() {
    cat >checkout/specs/Counter.mommie <<SOURCE
PROGRAM Counter
ROLE Node N;
RECORD Count { Int value; }
NODE Node IN N {
  VAR Int count <- 0;
  INPUT add();
  TRANSITION Add
  ON add()
  @@{
    PUBLISH [ME, N, NOONE] Count(count);
    count <- count + 1;
  @@}
}
INVARIANT Small : FORALL n IN N : n.count <= $1
MODEL small { N = {n1, n2};  INPUT add AT MOST 2; }
SOURCE
}

write_program 2
env --chdir checkout mommie gate specs --update >update.txt 2>&1 || fail "the gate cannot record its verdicts"
start_control_plane
start_node

expect green 0
grep -q 'gate: green' green.txt || fail "the merge's report is not printed"
echo "a green gate exits with 0"

write_program 1
expect red 1
grep -q Small red.txt || fail "the report does not name the violated invariant"
echo "the next run is red once the program is wrong"

write_program 2
rm -r checkout/results
expect lost 1 'mommie-shards-2-*'
grep -q 'shard 3 of 8 is missing' lost.txt || fail "the merge does not name the failed shard"
[ "$(api get job/mommie-shards --output 'jsonpath={.status.failedIndexes} {.status.failed} {.status.succeeded}')" = '2 3 7' ] ||
    fail "the failed shard was not tried three times, or has ended others"
echo "a shard that fails is retried by itself, and then fails the merge"

expect killed 3 'mommie-merge-*'
echo "a merge that is killed exits with 3"
