namespace Mommie.Deploying.Kubernetes;

/// <summary>
/// Pods of services and clients. A pod has what its principal starts with, and nothing of the others: its keys are a Secret, and
/// plan and public keys a ConfigMap.
/// </summary>
internal static class Pods
{
    /// <summary>Where services listen.</summary>
    internal const int Port = 7100;

    private const string Home = "/var/lib/mommie";
    private const string Programs = "/etc/mommie";
    private const string Scratch = "/run/mommie";
    private const string Ready = Scratch + "/ready";

    // Any but root.
    private const int User = 10_001;

    /// <summary>The pod of a service, as a template.</summary>
    internal static YamlMap OfService(Estate estate, Member service)
    {
        var set = Names.SetOf(estate, service);
        var spread = Yaml.Map(
            ("maxSkew", 1),
            ("topologyKey", "kubernetes.io/hostname"),
            ("whenUnsatisfiable", "ScheduleAnyway"),
            ("labelSelector", Yaml.Map(("matchLabels", Names.LabelsOfSet(estate, set))))
        );
        var probes = new Probes(Monitoring.ContainerPort(estate, Port));
        var probe = Yaml.Map(("exec", Yaml.Map(("command", new[] { "test", "-e", Ready }))), ("periodSeconds", 5));
        YamlMap[] ports =
        [
            Yaml.Map(("name", "nodes"), ("containerPort", Port)),
            .. probes.Ports,
            .. estate.IsHosted
                ? [Yaml.Map(("name", "http"), ("containerPort", estate.Options.HttpPort))]
                : Array.Empty<YamlMap>(),
        ];
        return Yaml.Map(
            (
                "metadata",
                Yaml.Map(("labels", Names.LabelsOf(estate, service, set)), ("annotations", probes.Annotations))
            ),
            (
                "spec",
                Spec(
                    estate,
                    service,
                    ["--listen", $"[::]:{Port}", .. probes.IsOn || estate.IsHosted ? probes.Words : ["--ready", Ready]],
                    [("topologySpreadConstraints", new[] { spread })],
                    [("ports", ports), .. probes.IsOn ? Probes.OfContainer : [("readinessProbe", probe)]]
                )
            )
        );
    }

    /// <summary>The pod template of a client, to which people and programs attach.</summary>
    internal static YamlMap OfClient(Estate estate, Member client)
    {
        var probes = new Probes(Monitoring.ContainerPort(estate, Port));
        return Yaml.Map(
            (
                "metadata",
                Yaml.Map(("labels", Names.LabelsOf(estate, client, null)), ("annotations", probes.Annotations))
            ),
            (
                "spec",
                Spec(
                    estate,
                    client,
                    probes.Words,
                    [],
                    probes.IsOn ? [("ports", probes.Ports), .. Probes.OfContainer] : []
                )
            )
        );
    }

    private static YamlMap Spec(
        Estate estate,
        Member member,
        IReadOnlyList<string> more,
        (string, object?)[] ofPod,
        params (string, object?)[] ofContainer
    )
    {
        var words = estate.IsHosted
            ? estate.HostWords(member, Home, new("::", estate.Options.HttpPort))
            : estate.Words(member, $"{Programs}/{estate.ProgramFile}", Home, s => Names.AddressOf(estate, s));
        // Whoever attaches to the pod calls.
        string[] calls = member.IsCalled ? ["--shell"] : [];
        var container = Yaml.Map([
            ("name", "node"),
            ("image", estate.Options.Image),
            ("command", estate.Options.ServiceHost is { } host ? new[] { Quoting.Kubernetes(host) } : null),
            ("args", words.Concat(more).Concat(calls).Select(Quoting.Kubernetes)),
            ("stdin", member.IsCalled ? true : null),
            (
                "env",
                new[]
                {
                    Variable("DOTNET_gcServer", "0"),
                    Variable("TMPDIR", Scratch),
                    Variable("XDG_CACHE_HOME", Scratch),
                }
            ),
            .. ofContainer,
            ("securityContext", Confinement),
            ("volumeMounts", Mounts(estate)),
        ]);
        return Yaml.Map([
            .. ofPod,
            ("automountServiceAccountToken", false),
            (
                "securityContext",
                Yaml.Map(
                    ("runAsNonRoot", true),
                    ("runAsUser", User),
                    ("runAsGroup", User),
                    ("fsGroup", User),
                    ("seccompProfile", Yaml.Map(("type", "RuntimeDefault")))
                )
            ),
            ("initContainers", estate.IsHosted ? new[] { Installer(estate) } : null),
            ("containers", new[] { container }),
            ("volumes", Volumes(estate, member)),
        ]);
    }

    private static YamlMap Confinement =>
        Yaml.Map(
            ("allowPrivilegeEscalation", false),
            ("readOnlyRootFilesystem", true),
            ("capabilities", Yaml.Map(("drop", new[] { "ALL" })))
        );

    // A host replaces its keys at each handover, so it needs them in its volume. The Secret can be deleted afterwards.
    // An archive of "." would set the mode of the volume's root, and BusyBox's tar cannot be told not to.
    private static YamlMap Installer(Estate estate)
    {
        const string Script =
            $"cd {Home} && test -e installed || (mkdir -p .keys && tar -xf {Programs}/{KeyObjects.Archive} -C .keys && cp -R .keys/. . && rm -r .keys && sync && touch installed)";
        YamlMap[] mounts =
        [
            Yaml.Map(("name", "state"), ("mountPath", Home)),
            Yaml.Map(("name", "secret"), ("mountPath", Programs), ("readOnly", true)),
        ];
        return Yaml.Map(
            ("name", "keys"),
            ("image", estate.Options.Image),
            ("command", new[] { "sh", "-c", Script }),
            ("securityContext", Confinement),
            ("volumeMounts", mounts)
        );
    }

    private static YamlMap Variable(string name, string value) => Yaml.Map(("name", name), ("value", value));

    private static IEnumerable<YamlMap> Mounts(Estate estate)
    {
        yield return Yaml.Map(("name", "state"), ("mountPath", Home));
        if (!estate.IsHosted)
        {
            yield return Mount("secret", $"{Home}/secret");
            yield return Mount("public", $"{Home}/public");
            yield return Mount("public", $"{Home}/plan.json", "plan.json");
        }

        if (estate.Options.Application is null && !estate.IsHosted)
            yield return Mount("program", Programs);
        yield return Yaml.Map(("name", "scratch"), ("mountPath", Scratch));

        static YamlMap Mount(string name, string path, string? file = null) =>
            Yaml.Map(("name", name), ("mountPath", path), ("subPath", file), ("readOnly", true));
    }

    private static IEnumerable<YamlMap> Volumes(Estate estate, Member member)
    {
        var name = Names.Of(estate, member);
        // Read by the owner and the group alone. Who has no keys has no Secret.
        var secret = Yaml.Map(("secretName", name), ("defaultMode", 0b100_100_000), ("optional", true));
        yield return Yaml.Map(("name", "secret"), ("secret", secret));
        if (!estate.IsHosted)
            yield return Yaml.Map(("name", "public"), ("configMap", Yaml.Map(("name", name))));
        if (estate.Options.Application is null && !estate.IsHosted)
            yield return Yaml.Map(("name", "program"), ("configMap", Yaml.Map(("name", estate.Name))));
        yield return Yaml.Map(("name", "scratch"), ("emptyDir", Yaml.Map()));
    }
}
