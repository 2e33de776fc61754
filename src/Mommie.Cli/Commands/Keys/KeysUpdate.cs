using System.Text;
using Mommie.Api;
using Mommie.Cli.Rendering;
using Mommie.Cluster;
using Mommie.Cluster.Programs;
using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Modules.Plans;
using Mommie.Tooling.Input;

namespace Mommie.Cli.Commands;

/// <summary><c>mommie keys --update</c>: replaces each <c>plan.json</c> with a proved revision, and touches nothing else.</summary>
internal static class KeysUpdate
{
    /// <summary>Updates a key directory, or the directory of one node.</summary>
    /// <param name="session">The session.</param>
    /// <param name="renderer">Reports the changes.</param>
    /// <param name="request">The command line.</param>
    /// <param name="keepsAddresses">Whether principals without an address in the deployment keep the one they have.</param>
    /// <param name="encrypts">The value of <c>--encrypt</c>; null keeps what the keys have.</param>
    internal static ExitCode Run(
        Session session,
        IRenderer renderer,
        KeysRequest request,
        bool keepsAddresses,
        bool? encrypts
    )
    {
        AssemblyContext.LoadMechanisms(request.Options.Mechanisms);
        var files = ReadPlans(request.Directory);
        var latest = files.MaxBy(file => PlanRevisions.NumberOf(file.Plan))!.Plan;
        if (keepsAddresses)
            request = request with { Options = request.Options with { FirstAddress = null } };
        // Logs depend on what a pattern over several types matches, so the revision is proved with the meaning that the keys have.
        request = latest.Views ? request : request.WithCompanions();
        var prepared = Prepare(session, encrypts is true ? request.Encrypted() : request, latest);

        // A service's keys may have channels that its deployment does not declare.
        if (encrypts is null && prepared.Plan?.Channels.Count < latest.Channels.Count && request.IsForService)
            prepared = Prepare(session, request.Encrypted(), latest);
        if (prepared.Plan is { } plan)
        {
            var proposed = plan with
            {
                Backup = latest.Backup,
                ServiceFormat = latest.ServiceFormat,
                Limits = request.LimitsOver(latest.Limits),
            };
            if (PlanRevisions.Conflicts(latest, proposed) is { Count: > 0 } conflicts)
                throw Refused(request.Deployment, conflicts, PlanChanges.Reasons(conflicts, latest, proposed));
            Write(session, renderer, [.. files.Select(f => new Update(f, WithAddressesOf(f.Plan, proposed)))]);
        }

        renderer.Diagnostics(prepared.Diagnostics, prepared.Code);
        return prepared.Code;
    }

    private static List<PlanFile> ReadPlans(string directory)
    {
        var directories = NodeDirectories.At(directory);
        if (directories.Any(d => PlanFiles.HostOf(d) != d))
            throw new InputException(
                "MOM6042",
                directory,
                "--update cannot change a service that has been reconfigured, because its operator has signed the plan",
                "Use `mommie reconfigure`, which takes --timeout, --limit and --deployment."
            );
        var files = directories.Select(d => ReadPlan(Path.Combine(d, KeyFiles.Plan))).ToList();
        var first = files[0].Plan;
        return
            files.Find(f => (f.Plan.Epoch, f.Plan.DeploymentHash) != (first.Epoch, first.DeploymentHash)) is { } other
            ? throw new InputException(
                "MOM8002",
                other.Path,
                $"this plan belongs to a different epoch than {files[0].Path}",
                "Update the directories of one epoch at a time."
            )
            : files;
    }

    private static PlanFile ReadPlan(string path)
    {
        try
        {
            return PlanFiles.TryRead(path, out var plan, out var error)
                ? new(path, plan)
                : throw new InputException("MOM8002", "", error, null);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new InputException("MOM8002", path, $"the plan cannot be read: {e.Message}", null);
        }
    }

    // Role sizes default to the current ones. If the deployment rules those out, a plan without them shows what has changed.
    private static Prepared Prepare(Session session, KeysRequest request, Plan current)
    {
        if (Planner.ProgramHash(request.Program) is { } hash && hash != current.ProgramHash)
            throw Refused(
                request.Program,
                [$"this program differs from the version of {current.Program} that the keys were made for"]
            );
        var sizes = current.Roles.ToDictionary(role => role.Set, role => role.Members.Count);
        var prepared = request.WithDefaultSizes(sizes).Prepare(session);
        return prepared.Code == ExitCode.Input ? request.Prepare(session) : prepared;
    }

    private static Plan WithAddressesOf(Plan current, Plan proposed) =>
        proposed with
        {
            Principals =
            [
                .. proposed.Principals.Zip(current.Principals, (next, now) => next.Address is null ? now : next),
            ],
        };

    private static void Write(Session session, IRenderer renderer, List<Update> updates)
    {
        var highest = updates.Max(u => u.Number);
        var pending = updates.FindAll(u => !u.IsApplied);
        if (pending.Count == 0)
        {
            renderer.Line($"unchanged: revision {highest} has these settings");
            return;
        }

        // Repeating an interrupted update completes its revision.
        var number = pending.Exists(u => u.Number == highest) ? highest + 1 : highest;
        var outdated = updates.FindAll(u => u.Number < number);
        outdated.ForEach(u => Files.ExpectWritable(u.File.Path));
        renderer.Line($"revision {number}");
        foreach (var change in pending.SelectMany(u => PlanChanges.Between(u.File.Plan, u.Proposed)).Distinct())
            renderer.Line($"  {change}");
        foreach (var (file, proposed) in outdated)
        {
            var revised = PlanRevisions.Revise(file.Plan, proposed, number);
            session.Files.Write(file.Path, Encoding.UTF8.GetString(PlanText.Write(revised)));
            renderer.Line($"wrote {file.Path}");
        }

        renderer.Line("Restart the nodes one at a time; `mommie status` shows the revision that each one runs.");
    }

    private static InputException Refused(
        SourceText source,
        IEnumerable<string> conflicts,
        IEnumerable<string> reasons
    ) =>
        conflicts.All(property => property is "timeouts" or "clocks")
            ? new(
                "MOM6042",
                source.Path,
                $"--update cannot make this change, because CLOCK needs all nodes to agree on it: {string.Join("; ", reasons)}",
                "Stop every node, and make new keys in a new directory. To keep the current durations instead, repeat the --timeout options with which the keys were made."
            )
            : Refused(source, reasons);

    private static InputException Refused(SourceText source, IEnumerable<string> reasons) =>
        new(
            "MOM6042",
            source.Path,
            $"--update cannot make this change, because tokens and logs depend on it: {string.Join("; ", reasons)}",
            "Start a new epoch: `mommie reconfigure` for a service on Mommie.Replication, otherwise new keys in a new directory."
        );

    private sealed record PlanFile(string Path, Plan Plan);

    private sealed record Update(PlanFile File, Plan Proposed)
    {
        internal int Number => PlanRevisions.NumberOf(File.Plan);

        internal bool IsApplied => PlanRevisions.HasSettingsOf(File.Plan, Proposed);
    }
}
