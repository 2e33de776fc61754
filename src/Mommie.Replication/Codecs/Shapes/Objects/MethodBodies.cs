using System.Reflection;
using System.Reflection.Emit;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>Reads what compiled code refers to, without running it.</summary>
internal static class MethodBodies
{
    private const int MaxMethods = 200;
    private const byte TwoBytePrefix = 0xFE;

    private static readonly Dictionary<short, OpCode> Codes = typeof(OpCodes)
        .GetFields()
        .Select(field => (OpCode)field.GetValue(null)!)
        .ToDictionary(code => code.Value);

    /// <summary>The fields and methods that a method uses, also through the application's methods that it calls.</summary>
    public static HashSet<MemberInfo> UsedBy(MethodBase? root)
    {
        var used = new HashSet<MemberInfo>();
        var pending = new Queue<MethodBase>(root is null ? [] : [root]);
        for (var count = 0; count < MaxMethods && pending.TryDequeue(out var method); count++)
        {
            foreach (var member in DirectlyUsedBy(method).Select(use => use.Member).Where(used.Add))
            {
                if (member is MethodBase { DeclaringType: { } owner } called && ApplicationTypes.IsOwned(owner))
                {
                    pending.Enqueue(called);
                }
            }
        }

        return used;
    }

    /// <summary>Those that its own code uses, in order.</summary>
    public static IEnumerable<(MemberInfo Member, bool IsAssigned)> DirectlyUsedBy(MethodBase method) =>
        from use in Instructions(method)
        where use.Member is not null
        select (use.Member, use.Code == OpCodes.Stfld || use.Code == OpCodes.Stsfld);

    /// <summary>Each instruction, with the argument that it loads or the member that it names (ECMA-335, III.1.2 and VI.C.2).</summary>
    public static IEnumerable<(OpCode Code, int? Argument, MemberInfo? Member)> Instructions(MethodBase method)
    {
        var body = method.GetMethodBody()?.GetILAsByteArray() ?? [];
        for (var at = 0; at < body.Length; )
        {
            var code = Codes[(short)(body[at] == TwoBytePrefix ? (TwoBytePrefix << 8) | body[at + 1] : body[at])];
            at += code.Size;
            int? argument =
                code.Value >= OpCodes.Ldarg_0.Value && code.Value <= OpCodes.Ldarg_3.Value
                    ? code.Value - OpCodes.Ldarg_0.Value
                : code == OpCodes.Ldarg_S || code == OpCodes.Ldarga_S ? body[at]
                : null;
            var isMember = code.OperandType is OperandType.InlineField or OperandType.InlineMethod;
            yield return (code, argument, isMember ? Resolve(method, BitConverter.ToInt32(body, at)) : null);
            at += code.OperandType switch
            {
                OperandType.InlineNone => 0,
                OperandType.ShortInlineBrTarget or OperandType.ShortInlineI or OperandType.ShortInlineVar => 1,
                OperandType.InlineVar => 2,
                OperandType.InlineI8 or OperandType.InlineR => 8,
                OperandType.InlineSwitch => 4 + (4 * BitConverter.ToInt32(body, at)),
                _ => 4,
            };
        }
    }

    private static MemberInfo? Resolve(MethodBase method, int token)
    {
        try
        {
            return method.Module.ResolveMember(
                token,
                method.DeclaringType?.GetGenericArguments(),
                method.IsGenericMethod ? method.GetGenericArguments() : null
            );
        }
        catch (Exception e) when (e is ArgumentException or IOException or TypeLoadException or MissingMemberException)
        {
            // An optional dependency that is not installed.
            return null;
        }
    }
}
