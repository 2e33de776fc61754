#!/usr/bin/env bash
# Runs the Jobs of kubernetes.yaml, prints the merge's report, and exits with the gate's usual code, or with 3 if there
# is no verdict.
#
#   kubernetes.sh [MANIFEST]
#
# It uses kubectl's current context and namespace, and replaces the Jobs of any earlier run there.
set -Eeuo pipefail
# kubectl fails with 1, which would read as a red gate.
trap 'exit 3' ERR

manifest=${1:-$(dirname "$0")/kubernetes.yaml}

# await JOB: waits until it is Complete or Failed. `kubectl wait` would sit out its timeout on the other outcome.
await() {
    local conditions
    while true; do
        conditions=$(kubectl get "job/$1" --output 'jsonpath={.status.conditions[?(@.status=="True")].type}')
        case $conditions in
        *Complete* | *Failed*) return 0 ;;
        esac
        sleep 2
    done
}

# A finished Job never runs again, so it would report the old verdict. Its pods must go too.
kubectl delete --ignore-not-found --cascade=foreground --filename "$manifest" >&2
kubectl create --filename "$manifest" >&2

# The merge runs even if a shard has failed, and names it.
await mommie-shards
kubectl patch job/mommie-merge --patch '{"spec":{"suspend":false}}' >&2
await mommie-merge

code=$(kubectl get pods --selector job-name=mommie-merge \
    --output 'jsonpath={.items[*].status.containerStatuses[?(@.name=="mommie")].state.terminated.exitCode}')
kubectl logs job/mommie-merge --container mommie || true
case $code in
0 | 1 | 2 | 3 | 70) exit "$code" ;;
esac
echo "kubernetes.sh: the merge ended without a verdict; see kubectl describe job/mommie-merge" >&2
exit 3
