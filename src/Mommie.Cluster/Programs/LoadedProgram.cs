using System.Reflection;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Nodes;

namespace Mommie.Cluster.Programs;

/// <summary>The generated code of a program, loaded, with the application that its assembly may hold.</summary>
internal sealed class LoadedProgram
{
    private readonly Type? application;

    private LoadedProgram(NodeProgram program, Type? application) =>
        (Program, this.application) = (program, application);

    /// <summary>The program.</summary>
    internal NodeProgram Program { get; }

    /// <summary>Whether the application has formats, and so values, of its own.</summary>
    internal bool HasFormats =>
        application?.GetInterfaces().Any(i => i.Name.EndsWith("Formats", StringComparison.Ordinal)) == true;

    /// <summary>Loads an assembly.</summary>
    /// <param name="path">Its file.</param>
    /// <param name="hasApplication">Whether it must hold an application; otherwise the program's stand-in plays it.</param>
    /// <exception cref="SettingException">There is no program of this release in it, or not one application.</exception>
    internal static LoadedProgram Load(string path, bool hasApplication)
    {
        var types = TypesOf(path);
        var programs = types.Where(t => t.IsSubclassOf(typeof(NodeProgram)) && !t.IsAbstract).ToList();
        if (programs.Count != 1)
            throw new SettingException(
                programs.Count == 0
                    ? "the assembly contains no code from `mommie generate`"
                    : $"the assembly contains the programs {string.Join(", ", programs.Select(p => p.FullName))}, but must contain exactly one"
            );
        var program = (NodeProgram)Activator.CreateInstance(programs[0])!;
        if (NodeSetup.ObjectionToCode(program) is { } objection)
            throw new SettingException(objection);
        return new(program, hasApplication ? ApplicationOf(program.Name, types) : null);
    }

    /// <summary>An application for one node; null for the program's stand-in.</summary>
    internal object? NewApplication()
    {
        try
        {
            return application is null ? null : Activator.CreateInstance(application);
        }
        catch (TargetInvocationException e)
        {
            throw new SettingException($"{application!.FullName} cannot be instantiated: {e.InnerException?.Message}");
        }
    }

    private static Type[] TypesOf(string path)
    {
        try
        {
            var assembly = AssemblyContext.Load(path);
            return [.. assembly.GetTypes(), .. assembly.GetForwardedTypes()];
        }
        catch (Exception e) when (e is IOException or BadImageFormatException or UnauthorizedAccessException)
        {
            throw new SettingException($"it cannot be loaded: {e.Message.ReplaceLineEndings(" ")}");
        }
        catch (ReflectionTypeLoadException e)
        {
            var reason = e.LoaderExceptions.FirstOrDefault()?.Message ?? e.Message;
            throw new SettingException($"it cannot be loaded: {reason.ReplaceLineEndings(" ")}");
        }
    }

    // What the stand-in implements, an application has to. If that is nothing, it can still save hand-written bodies' state.
    private static Type ApplicationOf(string program, Type[] types)
    {
        var faces = types
            .Where(t => t.IsSubclassOf(typeof(StandIn)))
            .SelectMany(t => t.GetInterfaces())
            .Where(i => types.Contains(i))
            .OrderBy(i => i.Name.EndsWith("Externs", StringComparison.Ordinal) ? 0 : 1)
            .ToList();
        if (types.Any(t => t.IsAssignableTo(typeof(ISnapshotable))))
            faces.Add(typeof(ISnapshotable));
        if (faces.Count == 0)
            throw new SettingException(
                $"{program} needs no application: it has no EXTERN function or type to implement"
            );
        var found = types
            .Where(t => t is { IsClass: true, IsAbstract: false } && !t.IsSubclassOf(typeof(StandIn)))
            .Where(t => faces[0].IsAssignableFrom(t) && t.GetConstructor(Type.EmptyTypes) is not null)
            .ToList();
        return found.Count switch
        {
            1 => found[0],
            0 => throw new SettingException(
                $"no class in the assembly implements {faces[0].Name} and has a parameterless constructor"
            ),
            _ => throw new SettingException(
                $"{string.Join(" and ", found.Select(t => t.FullName))} implement {faces[0].Name}, but only one class may"
            ),
        };
    }
}
