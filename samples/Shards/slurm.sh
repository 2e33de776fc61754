#!/usr/bin/env bash
# Runs a mommie command as a Slurm job array, merges the results, and exits with the command's usual code, or with 3 if
# there is no verdict.
#
#   slurm.sh --cpus-per-task=4 --mem=16G SHARDS DIRECTORY gate specs --long
#
# Options before SHARDS go to sbatch for all jobs, and must be one word each. SBATCH_* variables apply too, but none of
# them sets the number of CPUs. The working directory, DIRECTORY and mommie must have the same paths on every node.
# MOMMIE names the tool if it is not on the PATH.
set -euo pipefail
# sbatch fails with 1, which would read as a violation.
trap 'exit 3' ERR

submit=(sbatch)
while [[ ${1:-} == -* ]]; do
    submit+=("$1")
    shift
done
if [[ $# -lt 3 || $1 == *[!0-9]* ]]; then
    echo "Usage: slurm.sh [--SBATCH_OPTION[=VALUE]...] SHARDS DIRECTORY COMMAND [ARGUMENT...]" >&2
    exit 2
fi

shards=$1 results=$2
shift 2
command=$(printf '%q ' "${MOMMIE:-mommie}" "$@")
directory=$(printf '%q' "$results")
mkdir -p "$results"
rm -f "$results/report.txt" "$results/exit-code.txt"

# --requeue repeats a task that is preempted, or whose node fails.
array=$("${submit[@]}" --parsable --job-name=mommie --array="1-$shards" --requeue --output="$results/%a.log" <<EOF
#!/usr/bin/env bash
exec $command --shard "\$SLURM_ARRAY_TASK_ID/$shards" --results $directory
EOF
)
array=${array%%;*}
echo "submitted job array $array" >&2

# With afterok, the merge would wait for ever for a lost task, instead of naming it.
# --wait exits with 1 for a job that is killed, so the code comes from a file.
"${submit[@]}" --quiet --wait --job-name=mommie-merge --dependency="afterany:$array" --output="$results/report.txt" <<EOF || true
#!/usr/bin/env bash
$command --merge $directory
code=\$?
echo \$code >$directory/exit-code.txt
exit \$code
EOF

cat "$results/report.txt" || true
code=$(cat "$results/exit-code.txt" 2>/dev/null || true)
case $code in
0 | 1 | 2 | 3 | 70) exit "$code" ;;
esac
echo "slurm.sh: the merge ended without a verdict" >&2
exit 3
