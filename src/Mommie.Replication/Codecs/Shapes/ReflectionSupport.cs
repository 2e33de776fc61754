using System.Reflection;
using System.Runtime.CompilerServices;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>Explains why the default codec cannot work in an application that is trimmed or compiled ahead of time.</summary>
internal static class ReflectionSupport
{
    /// <summary>The message of the build's warnings.</summary>
    public const string Requirement =
        "Mommie.Replication stores fields by reflection and emitted code, so it supports neither trimming nor native AOT: "
        + "turn PublishTrimmed and PublishAot off.";

    /// <exception cref="PlatformNotSupportedException">The runtime cannot emit code.</exception>
    public static void RequireEmit()
    {
        if (!RuntimeFeature.IsDynamicCodeSupported)
        {
            throw new PlatformNotSupportedException(Requirement);
        }
    }

    /// <exception cref="PlatformNotSupportedException">The trimmer has removed the constructor.</exception>
    public static T Instantiate<T>(Type definition, Type[] typeArguments, params object?[] arguments)
    {
        var type = definition.MakeGenericType(typeArguments);
        return type.GetConstructors() is [var constructor]
            ? (T)constructor.Invoke(BindingFlags.DoNotWrapExceptions, null, arguments, null)
            : throw new PlatformNotSupportedException(Requirement);
    }
}
