using System.Collections;
using System.Reflection;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Mommie.Replication.Codecs;
using Mommie.Runtime.Wire;
using Xunit;
using Xunit.Sdk;

namespace Mommie.Replication.Tests;

/// <summary>Puts random types through the default codec as a state, a command, a result and a dictionary value.</summary>
[Integration]
public sealed class RandomTypeTests
{
    private const int TypesPerAssembly = 100;
    private const int ValuesPerType = 4;
    private const BindingFlags Fields =
        BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    [Theory]
    [Long]
    [Campaign(Campaigns.Codec)]
    [LongData(ServiceFormat.Exact)]
    [LongData(ServiceFormat.Verified)]
    [InlineData(ServiceFormat.Portable)]
    public void Each_value_comes_back_field_by_field_with_equal_pages_or_is_refused_in_time(int format)
    {
        using var scope = new CodecContext(format).Enter();
        Seeded.Each(1, seed =>
        {
            var supported = CountSupported(Compile(seed, format));
            if (Seeds.AreFixed)
            {
                Assert.InRange(supported, TypesPerAssembly * 9 / 10, TypesPerAssembly - 1);
            }
        });
    }

    private static int CountSupported(Assembly assembly)
    {
        var check = typeof(RandomTypeTests).GetMethod(
            nameof(IsSupported),
            BindingFlags.Static | BindingFlags.NonPublic
        )!;
        var supported = 0;
        foreach (var make in assembly.GetType("Samples")!.GetMethods().Where(method => method.IsStatic))
        {
            object? Make(int history, bool isReversed) =>
                make.Invoke(null, [Activator.CreateInstance(assembly.GetType("History")!, history, isReversed)]);
            try
            {
                var verdict = check
                    .MakeGenericMethod(make.ReturnType)
                    .Invoke(null, BindingFlags.DoNotWrapExceptions, null, [(Func<int, bool, object?>)Make], null);
                supported += verdict is true ? 1 : 0;
            }
            catch (Exception e)
            {
                throw new XunitException($"{make.Name}, of type {make.ReturnType}", e);
            }
        }

        return supported;
    }

    private static bool IsSupported<T>(Func<int, bool, object?> make)
    {
        for (var history = 0; history < ValuesPerType; history++)
        {
            var (value, twin) = ((T)make(history, false)!, (T)make(history, true)!);
            var (machine, restored) = (new Holder<T>(value), new Holder<T>(default!));
            if (Record.Exception(() => ((Mommie.Replication.State.ICheckedState)machine).Check()) is { } refusal)
            {
                Assert.Contains("holds a delegate", refusal.Message);
                Assert.ThrowsAny<NotSupportedException>(() => new PagedDictionary<int, T> { [0] = value });
                return false;
            }

            var expected = Describe(twin);
            restored.Restore(machine.Snapshot());
            Assert.Equal(expected, Describe(restored.Apply(0)));
            Assert.Equal(new PagedValue(machine.Snapshot()), new PagedValue(new Holder<T>(twin).Snapshot()));
            Assert.Equal(new PagedValue(machine.Snapshot()), new PagedValue(restored.Snapshot()));
            Assert.Equal(expected, Describe(new PagedDictionary<int, T> { [0] = value }[0]));
            Assert.True(new PagedDictionary<(T, int), int> { [(value, 0)] = 1 }.ContainsKey((restored.Apply(0), 0)));
            Assert.Equal(expected, Describe(Codec.Json<T>().Decode(Codec.Json<T>().Encode(value))));

            // In format 4, a caller may not choose a class of the application as a comparer.
            var commands = new JsonCodec<T>(Usage.Command);
            if (
                CodecContext.Current!.Format == ServiceFormat.Verified
                && expected.Contains("Descending", StringComparison.Ordinal)
            )
            {
                Assert.Contains(
                    "comparer",
                    Assert.ThrowsAny<NotSupportedException>(() => commands.Encode(value)).Message
                );
            }
            else
            {
                Assert.Equal(expected, Describe(commands.Decode(commands.Encode(value))));
            }
        }

        return true;
    }

    // The oracle: every type, comparer, item and field, by reflection of its own.
    private static string Describe(object? value)
    {
        var type = value?.GetType();
        switch (value)
        {
            case null:
                return "null";
            case string or char:
                return $"'{string.Join('.', $"{value}".Select(c => (int)c))}'";
            case DateTime time:
                return $"{time.Ticks} {time.Kind}";
            case DateTimeOffset time:
                return $"{time.Ticks} {time.Offset}";
            case IFormattable or bool:
                return $"{type!.Name} {value}";
        }

        var comparer = (type!.GetProperty("Comparer") ?? type.GetProperty("KeyComparer"))?.GetValue(value);
        if ((type.GetProperty("UnorderedItems")?.GetValue(value) ?? value) is not IEnumerable items)
        {
            var owners = new List<Type>();
            for (var owner = type; owner is not null; owner = owner.BaseType)
            {
                owners.Add(owner);
            }

            return $"{type.Name}({string.Join(", ", owners.SelectMany(owner => owner.GetFields(Fields)).Select(field => Describe(field.GetValue(value))))})";
        }

        var texts = items.Cast<object?>().Select(Describe);
        var isOrdered = comparer is null || type.Name.Contains("Sorted");
        var name = type.Namespace == "System.Collections.Frozen" ? "Frozen" : type.Name;
        return $"{name} {comparer} {(comparer as StringComparer)?.Equals("a", "A")} [{string.Join(", ", isOrdered ? texts : texts.Order(StringComparer.Ordinal))}]";
    }

    private static Assembly Compile(int seed, int format)
    {
        var framework = Path.GetDirectoryName(typeof(object).Assembly.Location)!;

        // Comparers of one name in two assemblies are ambiguous, and rightly refused.
        var source = new RandomTypes(seed)
            .Source(TypesPerAssembly)
            .Replace("Descending<", $"Descending{seed}F{format}<");
        var compilation = CSharpCompilation.Create(
            $"RandomTypes{seed}",
            [CSharpSyntaxTree.ParseText(source)],
            Directory.GetFiles(framework, "System.*.dll").Select(path => MetadataReference.CreateFromFile(path)),
            new(OutputKind.DynamicallyLinkedLibrary)
        );
        using var image = new MemoryStream();
        Assert.Empty(compilation.Emit(image).Diagnostics.Where(d => d.Severity == DiagnosticSeverity.Error));
        return Assembly.Load(image.ToArray());
    }
}

/// <summary>A state machine that only returns its state.</summary>
internal sealed class Holder<T>(T initial) : StateMachine<T, int, T>(initial)
{
    public override T Apply(int command) => State;
}
