namespace Mommie.Replication.Tests;

/// <summary>Types of strong-named libraries, which format 5 must handle without an attribute.</summary>
internal static class LibraryTemplates
{
    // The fields and the serialisation that protoc writes for an optional, a repeated and a map field, and a oneof.
    private const string Message = """
        sealed class Order# : IMessage<Order#>
        {
            public enum Speed { Slow, Fast }
            public enum DueOneofCase { None = 0, At = 4, Pace = 5, After = 6 }
            private static readonly MessageParser<Order#> _parser = new(() => new Order#());
            private static readonly FieldCodec<string> _repeated_lines_codec = FieldCodec.ForString(18);
            private static readonly MapField<string, int>.Codec _map_counts_codec = new(FieldCodec.ForString(10, ""), FieldCodec.ForInt32(16, 0), 26);
            private UnknownFieldSet _unknownFields;
            private int _hasBits0;
            private int id_;
            private readonly RepeatedField<string> lines_ = new();
            private readonly MapField<string, int> counts_ = new();
            private object due_;
            private DueOneofCase dueCase_;
            public Order#() { }
            public Order#(Order# other) : this() => MergeFrom(other);
            public static MessageParser<Order#> Parser => _parser;
            Google.Protobuf.Reflection.MessageDescriptor IMessage.Descriptor => throw new NotSupportedException();
            public int Id { get => id_; set { _hasBits0 |= 1; id_ = value; } }
            public RepeatedField<string> Lines => lines_;
            public MapField<string, int> Counts => counts_;
            public DueOneofCase DueCase => dueCase_;
            public Known.Timestamp At { get => due_ as Known.Timestamp; set { due_ = value; dueCase_ = DueOneofCase.At; } }
            public Speed Pace { get => dueCase_ == DueOneofCase.Pace ? (Speed)due_ : 0; set { due_ = value; dueCase_ = DueOneofCase.Pace; } }
            public Order# After { get => due_ as Order#; set { due_ = value; dueCase_ = DueOneofCase.After; } }
            public Order# Clone() => new(this);
            public bool Equals(Order# other) => other != null && this.ToByteString() == other.ToByteString();
            public override bool Equals(object other) => Equals(other as Order#);
            public override int GetHashCode() => id_;
            public void MergeFrom(Order# other) => this.MergeFrom(other.ToByteArray());
            public int CalculateSize() { var output = new CodedOutputStream(new MemoryStream()); WriteTo(output); return (int)output.Position; }
            public void WriteTo(CodedOutputStream output)
            {
                if ((_hasBits0 & 1) != 0) { output.WriteRawTag(8); output.WriteInt32(Id); }
                lines_.WriteTo(output, _repeated_lines_codec);
                counts_.WriteTo(output, _map_counts_codec);
                if (dueCase_ == DueOneofCase.At) { output.WriteRawTag(34); output.WriteMessage(At); }
                if (dueCase_ == DueOneofCase.Pace) { output.WriteRawTag(40); output.WriteEnum((int)Pace); }
                if (dueCase_ == DueOneofCase.After) { output.WriteRawTag(50); output.WriteMessage(After); }
                _unknownFields?.WriteTo(output);
            }
            public void MergeFrom(CodedInputStream input)
            {
                while (input.ReadTag() is not 0 and var tag)
                    switch (tag)
                    {
                        case 8: Id = input.ReadInt32(); break;
                        case 18: lines_.AddEntriesFrom(input, _repeated_lines_codec); break;
                        case 26: counts_.AddEntriesFrom(input, _map_counts_codec); break;
                        case 34: input.ReadMessage(At = new()); break;
                        case 40: Pace = (Speed)input.ReadEnum(); break;
                        case 50: input.ReadMessage(After = new()); break;
                        default: _unknownFields = UnknownFieldSet.MergeFieldFrom(_unknownFields, input); break;
                    }
            }
        }
        """;

    private const string Instant = "Instant.FromUnixTimeSeconds(n * 1_000_000L)";

    public static readonly TypeTemplate[] All =
    [
        Key("System.Drawing.Color", "n % 2 == 0 ? System.Drawing.Color.Red : System.Drawing.Color.FromArgb(n)"),
        Key("Instant", Instant),
        Key("Duration", "Duration.FromMinutes(n - 50)"),
        Key(
            "LocalDate",
            "new LocalDate(2026, 1, 1, n % 2 == 0 ? CalendarSystem.Iso : CalendarSystem.Julian).PlusDays(n)"
        ) with
        {
            Show = "v + v.Calendar.Id",
        },
        Value("LocalDateTime", "new LocalDateTime(2026, 1, 2, 3, 4).PlusMinutes(n)"),
        Value("OffsetDateTime", $"{Instant}.WithOffset(Offset.FromHours(2))"),
        Value("Interval", $"new({Instant}, null)"),
        Value("DateInterval", "new(new(2026, 1, 1), new(2027 + n, 1, 1))"),
        Value("Period", "n % 2 == 0 ? Period.Zero : Period.FromDays(n)"),
        Value("ZonedDateTime", $"{Instant}.InUtc()") with
        {
            Feature = "ZonedDateTime in UTC",
        },
        Key("ByteString", "n % 3 == 0 ? ByteString.Empty : ByteString.CopyFromUtf8(\"b\" + n)") with
        {
            Show = "v.ToBase64()",
        },
        Value("Known.Timestamp", "new() { Seconds = n }", "v.Nanos++;"),
        Value("Known.Any", "Known.Any.Pack(new Known.Duration { Seconds = n })"),
        Value("Known.FieldMask", "new() { Paths = { \"a\" } }", "v.Paths.Add(\"p\" + n);"),
        Value(
            "Known.Struct",
            "new() { Fields = { [\"z\"] = Known.Value.ForNumber(n) } }",
            "v.Fields[\"k\" + n] = Known.Value.ForString(\"a\");"
        ),
        Value("Known.Value", "n % 2 == 0 ? Known.Value.ForNull() : Known.Value.ForList(Known.Value.ForBool(true))"),
        Generated("repeated field", "new() { Id = n % 2 }", "v.Lines.Add(\"l\" + n);"),
        Generated("map", "new()", "v.Counts[\"k\" + n] = n; v.Counts[\"a\"] = 1;"),
        Generated(
            "oneof",
            "n % 2 == 0 ? new() { At = new() { Seconds = n } } : new() { Pace = Order#.Speed.Fast }",
            "v.After = new() { Id = n };"
        ),
        Generated("newer field", "Order#.Parser.ParseFrom(new byte[] { 8, 1, 80, 7 })", "v.Id++;"),
    ];

    private static TypeTemplate Value(string type, string make, string change = "") =>
        new(type, type, make, "v.ToString()", $"{change} return v;");

    private static TypeTemplate Key(string type, string make) => Value(type, make) with { Forms = MachineForm.Any };

    private static TypeTemplate Generated(string part, string make, string change) =>
        new($"message with a {part}", "Order#", make, "v.ToByteString().ToBase64()", $"{change} return v;", Message);
}
