using Mommie.Api;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Nodes;

namespace Mommie.Deploying;

/// <summary>Finds out what of a deployment runs as a service, and what it can do without.</summary>
internal static class Survey
{
    /// <summary>Looks at a deployment.</summary>
    /// <param name="plan">The deployment, resolved.</param>
    /// <param name="code">The program's generated code, which knows who is called.</param>
    /// <param name="program">The text of the program.</param>
    /// <param name="deployment">The text of the deployment.</param>
    /// <param name="name">What names begin with; null for the program's.</param>
    /// <param name="options">What the command line says.</param>
    internal static Estate Of(
        Plan plan,
        NodeProgram code,
        SourceText program,
        SourceText deployment,
        string? name,
        EmissionOptions options
    )
    {
        // The replicas of a service have INPUTs too, without parameters, which only their host calls.
        var called = code
            .Roles.Where(r =>
                options.ServiceHost is null
                    ? r.Inputs.Count + r.Outputs.Count > 0
                    : r.Inputs.Any(input => input.Parameters.Count > 0)
            )
            .Select(r => r.Name)
            .ToHashSet();
        var areClients = called.Count < code.Roles.Count && !TalkWithEachOther(plan, called);
        var labels = Labels.OfAll(plan.Principals.Select(p => p.Name));
        var members = plan
            .Principals.Select(p => Place(p, labels[p.Name], p.Role is { } role && called.Contains(role)))
            .ToLookup(m => areClients && m.IsCalled);
        var sizes = plan.Roles.ToDictionary(r => r.Set, r => r.Members.Count);
        IReadOnlyList<Member> services = [.. members[false]];
        return new()
        {
            Plan = plan,
            Program = program,
            Deployment = deployment,
            Services = services,
            Clients = options.ServiceHost is null ? [.. members[true]] : [],
            Budgets = Budget.Of(plan, services, Availability.Of(program, deployment, sizes)),
            Options = options,
            Name = name ?? Labels.Of(plan.Program),
        };
    }

    // Principals to which nobody connects do not reach one another. Members of one role have no reason to: they are clients.
    private static bool TalkWithEachOther(Plan plan, HashSet<string> roles)
    {
        var members = plan
            .Principals.Where(p => p.Role is { } r && roles.Contains(r))
            .ToDictionary(p => p.Name, p => p.Role);
        return plan.Authentication.Any(line =>
            line.From.Any(from =>
                line.To.Any(to =>
                    members.TryGetValue(from, out var one) && members.TryGetValue(to, out var other) && one != other
                )
            )
        );
    }

    private static Member Place(PlanPrincipal principal, string label, bool isCalled) =>
        new(principal.Name, label, principal.Role ?? "TRUSTED", NodeAddress.Parse(principal.Address!)!, isCalled);
}
