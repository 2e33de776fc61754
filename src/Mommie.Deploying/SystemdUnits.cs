using System.Net;
using System.Security.Cryptography;
using System.Text;
using Mommie.Runtime.Modules.Plans;

namespace Mommie.Deploying;

/// <summary>
/// A unit for each service, by systemd.service(5) and systemd.exec(5). Its node sees its own directory of keys and nothing that it
/// could change beside it.
/// </summary>
internal static class SystemdUnits
{
    private const int MaxUserLength = 31;
    private const string Tool = "/usr/bin/mommie";

    /// <summary>Writes the units, the users that they run as, and the program.</summary>
    internal static IReadOnlyList<TargetFile> Emit(Estate estate) =>
        [
            .. estate.Services.Select(s => new TargetFile($"{estate.Name}-{s.Label}.service", Unit(estate, s))),
            new("mommie.sysusers.conf", Users(estate)),
            .. estate.IsHosted ? Array.Empty<TargetFile>() : [new(estate.ProgramFile, estate.ProgramText)],
            new("README.md", Steps(estate)),
        ];

    private static string Users(Estate estate) =>
        "# For /usr/lib/sysusers.d: a user for each node.\n"
        + string.Concat(
            estate.Services.Select(s => $"u {UserOf(estate, s)} - \"MOMMIE node {s.Label} of {estate.Name}\"\n")
        );

    // Processes of one user reach each other's files through /proc/PID/root, whatever their mount namespaces hide.
    private static string UserOf(Estate estate, Member member)
    {
        var name = $"mommie-{estate.Name}-{member.Label}";
        if (name.Length <= MaxUserLength)
            return name;
        var suffix = "-" + Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(name)), 0, 4);
        return name[..(MaxUserLength - suffix.Length)] + suffix;
    }

    private static string Unit(Estate estate, Member member)
    {
        var user = UserOf(estate, member);
        var state = $"mommie/{estate.Name}/{member.Label}";
        var words = estate.Words(member, $"/etc/mommie/{estate.ProgramFile}", $"/var/lib/{state}", s =>
            s.Address.ToString()
        );
        // A host may know its own name as one of the loopback interface.
        string[] listen = IPAddress.TryParse(member.Address.Host, out _)
            ? []
            : ["--listen", $"[::]:{member.Address.Port}"];
        string[] calls = member.IsCalled ? ["--socket", $"/run/{state}/calls"] : [];
        var monitor = Monitoring.HostPort(estate, member, s => s.Address);
        var monitoring = Monitoring.Words(listen.Length == 0 ? member.Address.Host : "::", monitor);
        var all = words.Concat(listen).Concat(monitoring).Concat(calls).Prepend(estate.Options.Tool ?? Tool);
        int?[] ports = [member.Address.Port, monitor];
        if (estate.Options.ServiceHost is { } host)
        {
            var http = new NodeAddress(
                listen.Length == 0 ? member.Address.Host : "::",
                Monitoring.HttpPort(estate, member, s => s.Address)
            );
            (all, ports) = (
                [host, .. estate.HostWords(member, $"/var/lib/{state}", http), .. listen, .. monitoring],
                [.. ports, http.Port]
            );
        }

        var command = string.Join(' ', all.Select(Quoting.Systemd));

        // The working directory is the content root, where appsettings.json is, and which is watched recursively.
        var home = estate.Options.ServiceHost is { } path
            ? $"\nWorkingDirectory={(path.LastIndexOf('/') is > 0 and var end && path[0] == '/' ? path[..end].Replace("%", "%%") : $"/run/{state}")}"
            : "";
        return $"""
            # {member.Name} of {estate.Origin}.
            [Unit]
            Description={member.Name} ({member.Role}) of {estate.Plan.Program}
            Wants=network-online.target
            After=network-online.target

            [Service]
            Type={(estate.IsHosted ? "exec" : "notify")}
            ExecStart={command}{home}
            User={user}
            # The directory that `mommie keys` made for {member.Name}; the node writes there, too.
            StateDirectory={state}
            StateDirectoryMode=0700
            CacheDirectory={user}
            CacheDirectoryMode=0700
            Environment=XDG_CACHE_HOME=/var/cache/{user}
            # dotnet-counters finds the node with the same TMPDIR.
            RuntimeDirectory={state}
            RuntimeDirectoryMode=0700
            Environment=TMPDIR=/run/{state}
            Environment=DOTNET_gcServer=0
            TimeoutStartSec=5min
            Restart=on-failure
            RestartSec=2s
            # 1: the program had to stop. 2: the node may not start, or cannot. Another start changes neither.
            RestartPreventExitStatus=1 2

            # Other nodes on this host are out of sight.
            TemporaryFileSystem=/var/lib:ro
            ProtectSystem=strict
            ProtectHome=yes
            PrivateTmp=yes
            PrivateDevices=yes
            ProtectClock=yes
            ProtectHostname=yes
            ProtectControlGroups=yes
            ProtectKernelLogs=yes
            ProtectKernelModules=yes
            ProtectKernelTunables=yes
            ProtectProc=invisible
            CapabilityBoundingSet=
            NoNewPrivileges=yes
            RestrictSUIDSGID=yes
            RestrictNamespaces=yes
            RestrictRealtime=yes
            RestrictAddressFamilies=AF_INET AF_INET6 AF_UNIX
            SocketBindDeny=any
            {string.Join('\n', ports.OfType<int>().Select(port => $"SocketBindAllow=tcp:{port}"))}
            SystemCallArchitectures=native
            SystemCallFilter=@system-service
            SystemCallFilter=~@privileged
            SystemCallErrorNumber=EPERM
            LockPersonality=yes
            RemoveIPC=yes
            UMask=0077

            [Install]
            WantedBy=multi-user.target

            """;
    }

    private static string Steps(Estate estate)
    {
        var first = estate.Services[0];
        var unit = $"{estate.Name}-{first.Label}.service";
        var state = $"/var/lib/mommie/{estate.Name}/{first.Label}";
        var mechanisms = estate.Options.MechanismsAt is { } path
            ? $"\nEach host needs `{path}`. Units cannot read home or temporary directories: `--mechanisms-at` names another place.\n"
            : "";
        var hosts = estate.Services.Select(s => $"| {s.Name} | `{s.Address}` | `{estate.Name}-{s.Label}.service` |");
        var budgets = estate.Budgets.Select(b => $"- {b.Text}");
        return $"""
            # {estate.Origin}

            | principal | listens at | unit |
            |---|---|---|
            {string.Join('\n', hosts)}
            {Loopback(estate)}
            On the host of {first.Name}, and likewise on the others, where `keys/` is what `{estate.KeysCommand}` made:

            ```
            install -Dm644 mommie.sysusers.conf /usr/lib/sysusers.d/mommie-{estate.Name}.conf && systemd-sysusers
            {(
                estate.IsHosted
                    ? $"test -x {Quoting.Shell(estate.Options.ServiceHost!)}"
                    : $"install -Dm644 {estate.ProgramFile} /etc/mommie/{estate.ProgramFile}"
            )}
            install -Dm644 {unit} /etc/systemd/system/{unit}
            mkdir -p /var/lib/mommie/{estate.Name}
            test -e {state}/{(
                estate.IsHosted ? "service.json" : "plan.json"
            )} || (new=$(mktemp -d {state}.XXXXXX) && cp -r keys/{first.Name}/. "$new" && find "$new" | xargs sync && mv -T "$new" {state})
            systemctl daemon-reload && systemctl enable --now {unit}
            ```
            {mechanisms}
            These steps can be repeated: they leave an installed directory alone. It holds the node's write-ahead log, so never
            replace it with a fresh copy of the same keys. After an upgrade, restart the units one at a time.
            `mommie status` on that directory, run as root, exits with 0 once the node is ready.

            Copy to a host the keys of its own principals alone. How many may be away at the same time:

            {string.Join('\n', budgets)}
            {Calls(estate)}{Clients(estate)}
            """;
    }

    private static string Calls(Estate estate) =>
        estate.Services.FirstOrDefault(s => s.IsCalled) is not { } service
            ? ""
            : $"""

                On the host of {service.Name}, this reads calls such as `{service.Name} NAME ARGUMENTS`, and shows OUTPUTs:

                ```
                socat - UNIX-CONNECT:/run/mommie/{estate.Name}/{service.Label}/calls
                ```

                """;

    private static string Loopback(Estate estate)
    {
        var near = estate
            .Services.Where(s => IPAddress.TryParse(s.Address.Host, out var ip) && IPAddress.IsLoopback(ip))
            .ToList();
        return near.Count == 0
            ? ""
            : $"\nNobody on another host reaches {near[0].Name}: say where it is in the deployment, "
                + $"`[Principals] {near[0].Name} : {near[0].Role} @ host:port;`.\n";
    }

    // Clients are called by people and by other programs, not by systemd.
    private static string Clients(Estate estate)
    {
        if (estate.Clients.Count == 0)
            return "";
        var client = estate.Clients[0];
        var words = estate.Words(client, estate.ProgramFile, $"keys/{client.Name}", s => s.Address.ToString());
        return $"""

            {client.Name} calls them from anywhere:

            ```
            mommie {string.Join(' ', words.Select(Quoting.Shell))} --shell
            ```

            """;
    }
}
