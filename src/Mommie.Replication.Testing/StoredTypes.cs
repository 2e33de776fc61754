using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using Microsoft.Extensions.Logging.Abstractions;
using Mommie.Replication.Codecs;
using Mommie.Replication.Codecs.Shapes;
using Mommie.Replication.Directories;
using Mommie.Replication.Execution;

namespace Mommie.Replication.Testing;

/// <summary>Makes a replica's check of its types in a test, so that a developer learns of a mistake before an operator does.</summary>
public static class StoredTypes
{
    /// <summary>
    /// Compares a state machine's types with a committed description. If the file is missing, or lacks a new application version,
    /// this writes it and fails once, so that the change gets committed.
    /// </summary>
    /// <typeparam name="TCommand">What the state machine executes.</typeparam>
    /// <typeparam name="TResult">What it returns.</typeparam>
    /// <param name="create">Makes a state machine in its initial state.</param>
    /// <param name="path">The description, relative to the calling source file.</param>
    /// <param name="commandCodec">Encodes commands; JSON by default.</param>
    /// <param name="resultCodec">Encodes results; JSON by default.</param>
    /// <param name="callerPath">Supplied by the compiler.</param>
    /// <exception cref="InvalidOperationException">The types have changed, or are not plain data.</exception>
    [RequiresUnreferencedCode(ReflectionSupport.Requirement)]
    [RequiresDynamicCode(ReflectionSupport.Requirement)]
    public static void Check<TCommand, TResult>(
        Func<IStateMachine<TCommand, TResult>> create,
        string path = "types.json",
        ICodec<TCommand>? commandCodec = null,
        ICodec<TResult>? resultCodec = null,
        [CallerFilePath] string callerPath = ""
    )
    {
        ArgumentNullException.ThrowIfNull(create);
        ICommandExecutor Create()
        {
            var executor = new CommandExecutor<TCommand, TResult>(
                create(),
                commandCodec,
                resultCodec,
                "",
                NullLogger.Instance
            );

            // As at a host, this finds the dictionaries that were made outside the constructor.
            executor.Snapshot();
            return executor;
        }

        var machine = new MachineRunner(Create, ServiceFormat.Latest, "", NullLogger.Instance);
        if (machine.ObjectionsToTypes() is { } objections)
        {
            throw new InvalidOperationException($"The application stores types that are not plain data: {objections}");
        }

        Compare(machine.Describe(), new(Path.Combine(Path.GetDirectoryName(callerPath) ?? "", path)));
    }

    private static void Compare(TypeDescription built, TypeFile file)
    {
        if (!Directory.Exists(Path.GetDirectoryName(Path.GetFullPath(file.Path))))
        {
            throw new InvalidOperationException($"The directory of {file.Path} does not exist: pass an absolute path.");
        }

        var committed = file.Read();
        if (committed is not null && TypeDifferences.UpTo(committed.LatestVersion, committed, built) is [_, ..] found)
        {
            throw Failure(
                $"The types differ from {file.Path}. If no service has stored the old ones, delete that file. Otherwise:",
                found
            );
        }

        if (built.LatestVersion < committed?.LatestVersion)
        {
            throw new InvalidOperationException(
                $"{file.Path} has application version {committed.LatestVersion}, which this build lacks."
            );
        }

        if (committed is null || built.LatestVersion > committed.LatestVersion)
        {
            File.WriteAllBytes(file.Path, built.Write());
            throw new InvalidOperationException($"Wrote {file.Path}: commit it, and run the test again.");
        }
    }

    private static InvalidOperationException Failure(string heading, List<string> causes) =>
        new(string.Join("\n- ", causes.Prepend(heading)));
}
