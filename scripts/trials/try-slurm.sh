#!/usr/bin/env bash
# Runs samples/Shards/slurm.sh on a Slurm cluster of one node, in namespaces of its own: undisturbed, with a task that
# is killed and requeued, with one that is lost, and with an option for sbatch and a merge that is cancelled. It needs
# root, and Debian's slurmctld, slurmd, slurm-client and iproute2. MOMMIE names the tool.
set -euo pipefail
root=$(cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../.." && pwd)

# The daemons authenticate nobody, so they get a network without an interface. The PID namespace ends them with us.
if [ "${1:-}" != --inside ]; then
    exec unshare --net --uts --pid --fork --kill-child --mount-proc "$root/scripts/trials/try-slurm.sh" --inside
fi

scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
export SLURM_CONF=$scratch/slurm.conf MOMMIE=${MOMMIE:-$root/mommie}
check=(verify specs/Pbft/Pbft.mommie --model change --deployment specs/Pbft/mixed.deploy --no-advice)

fail() {
    echo "try-slurm.sh: $1" >&2
    tail -n 20 "$scratch"/*.log "$scratch"/*.txt >&2
    exit 1
}

# await DESCRIPTION COMMAND...: waits until COMMAND prints something.
await() {
    local _
    for _ in $(seq 600); do
        [ -z "$("${@:2}" 2>/dev/null)" ] || return 0
        sleep 0.2
    done
    fail "timed out waiting for $1"
}

start_cluster() {
    hostname localhost
    ip link set lo up
    # Slurm resolves names with AI_ADDRCONFIG, which does not count 127.0.0.1 as an address.
    ip address add 127.0.0.2/8 dev lo
    mkdir "$scratch/state" "$scratch/spool"
    cat >"$SLURM_CONF" <<EOF
ClusterName=trial
SlurmctldHost=localhost
AuthType=auth/none
CredType=cred/none
ProctrackType=proctrack/linuxproc
SlurmUser=root
StateSaveLocation=$scratch/state
SlurmdSpoolDir=$scratch/spool
SlurmctldPidFile=$scratch/slurmctld.pid
SlurmdPidFile=$scratch/slurmd.pid
SelectType=select/cons_tres
SelectTypeParameters=CR_CPU
SlurmdParameters=config_overrides
MailProg=/bin/true
NodeName=localhost CPUs=2
PartitionName=all Nodes=localhost Default=YES
EOF
    slurmctld -D >"$scratch/slurmctld.log" 2>&1 &
    slurmd -D >"$scratch/slurmd.log" 2>&1 &
    await "the node" sinfo --noheader --states=idle --format=%n
}

is_gone() { [ -n "$(squeue --noheader --jobs="$1" --states=RUNNING,COMPLETING)" ] || echo gone; }

# Slurm holds a requeued task back for two minutes.
requeue() {
    scontrol requeue "$1"
    await "the task to end" is_gone "$1"
    scontrol update JobId="$1" StartTime=now
}

cancel_merge() {
    [ "$(squeue --noheader --jobs="$1" --format=%C)" = 2 ] || fail "the task does not have the CPUs that were asked for"
    await "the merge" squeue --noheader --name=mommie-merge
    scancel --name=mommie-merge
}

# submit NAME DISTURBANCE [SBATCH_OPTION...]: runs the array, and applies DISTURBANCE to its first task while that runs.
submit() {
    local recipe task
    samples/Shards/slurm.sh "${@:3}" 4 "$scratch/$1 results" "${check[@]}" --format json >"$scratch/$1.txt" &
    recipe=$!
    await "the first task" squeue --noheader --name=mommie --states=RUNNING --format=%i
    task=$(squeue --noheader --name=mommie --states=RUNNING --sort=i --format=%i | sed -n 1p)
    "$2" "$task"
    wait "$recipe"
}

without_times() { grep -v '"seconds":' "$scratch/$1.txt"; }

cd "$root"
"$MOMMIE" "${check[@]}" --format json >"$scratch/whole.txt" || fail "the undivided check fails"
start_cluster

submit undisturbed true || fail "the merge fails"
diff <(without_times whole) <(without_times undisturbed) || fail "the merged report differs"
echo "the merged report equals the undivided one"

submit requeued requeue || fail "the merge fails after a requeue"
grep -q 'Requeuing JobId' "$scratch/slurmctld.log" || fail "no task was requeued"
diff <(without_times whole) <(without_times requeued) || fail "a requeue changes the report"
echo "a task that is killed and requeued changes nothing"

! submit lost scancel || fail "the merge succeeds without a task"
grep -q 'shard . of 4 is missing' "$scratch/lost.txt" || fail "the merge does not name the lost task"
echo "a lost task fails the merge"

code=0
submit cancelled cancel_merge --cpus-per-task=2 || code=$?
[ "$code" = 3 ] || fail "a cancelled merge exits with $code, not 3"
echo "options reach sbatch, and a cancelled merge exits with 3"
