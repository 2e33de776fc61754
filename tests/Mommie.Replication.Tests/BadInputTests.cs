using System.Buffers.Text;
using System.Collections.Immutable;
using System.Formats.Asn1;
using System.Formats.Tar;
using System.Globalization;
using System.IO.Compression;
using System.Net;
using System.Net.Http.Headers;
using System.Net.Mail;
using System.Net.Mime;
using System.Net.NetworkInformation;
using System.Numerics;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using System.Xml;
using System.Xml.Linq;
using System.Xml.XPath;
using Mommie.Replication.Codecs;
using Mommie.Replication.Execution;
using Mommie.Replication.Messages;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>What a caller sends to the framework's parsers and look-ups fails the command, and stops no replica.</summary>
public sealed class BadInputTests
{
    private static readonly string[] Texts =
    [
        "",
        "Europe/Berln",
        "Europe",
        "zone.tab",
        "../x",
        "/",
        "a\0b",
        "<a><b></a>",
        "{\"a\":",
        "((",
        "99999999999999999999999999999999999999",
        "\u00ff\u00ff\u00ff\u00ff\u000f",
        "PK\u0005\u0006",
        "\u001f\u008b\u0008garbage",
        new('x', 5000),
    ];

    private static readonly Dictionary<string, Func<string, object?>> Parsers = new()
    {
        ["time zone"] = TimeZoneInfo.FindSystemTimeZoneById,
        ["zone conversion"] = text => TimeZoneInfo.ConvertTimeBySystemTimeZoneId(DateTime.UnixEpoch, text),
        ["serialised zone"] = TimeZoneInfo.FromSerializedString,
        ["assembly name"] = text => new System.Reflection.AssemblyName($"{text},,"),
        ["type name"] = text => Type.GetType(text, throwOnError: true),
        ["qualified type name"] = text => Type.GetType($"A, {text},,"),
        ["binary decimal"] = text =>
        {
            using var reader = new BinaryReader(new MemoryStream(Encoding.Latin1.GetBytes(text)));
            return reader.ReadDecimal();
        },
        ["Protobuf"] = text => Google.Protobuf.WellKnownTypes.Struct.Parser.ParseFrom(Encoding.Latin1.GetBytes(text)),
        ["Protobuf's JSON"] = Google.Protobuf.WellKnownTypes.Struct.Parser.ParseJson,
        ["executable"] = text =>
        {
            using var reader = new System.Reflection.PortableExecutable.PEReader([.. Encoding.Latin1.GetBytes(text)]);
            return reader.PEHeaders;
        },
        ["zlib with a dictionary"] = text =>
        {
            using var stream = new ZLibStream(
                new MemoryStream(Encoding.Latin1.GetBytes($"\u0078\u00bb{text}")),
                CompressionMode.Decompress
            );
            return stream.ReadByte();
        },
        ["culture"] = text => CultureInfo.GetCultureInfo(text, predefinedOnly: true),
        ["region"] = text => new RegionInfo(text),
        ["encoding"] = Encoding.GetEncoding,
        ["integer"] = text => int.Parse(text, null),
        ["decimal"] = text => decimal.Parse(text, null),
        ["big integer"] = text => BigInteger.Parse(text, null),
        ["date"] = text => DateTimeOffset.Parse(text, null),
        ["duration"] = text => XmlConvert.ToTimeSpan(text),
        ["guid"] = text => Guid.Parse(text),
        ["version"] = Version.Parse,
        ["enum"] = text => Enum.Parse<DayOfWeek>(text),
        ["uri"] = text => new Uri(text),
        ["host name"] = text => new IdnMapping().GetAscii(text),
        ["address"] = IPEndPoint.Parse,
        ["network"] = text => IPNetwork.Parse(text),
        ["mac"] = PhysicalAddress.Parse,
        ["mail"] = text => new MailAddress(text),
        ["content type"] = text => new ContentType(text),
        ["media type"] = MediaTypeHeaderValue.Parse,
        ["base 64"] = text => Base64Url.DecodeFromChars(text),
        ["hex"] = Convert.FromHexString,
        ["format"] = text => string.Format(null, text, 1),
        ["regex"] = text => new Regex(text),
        ["json"] = text => JsonNode.Parse(text),
        ["json stream"] = text => JsonSerializer.Deserialize<ImmutableArray<int>>(Stream(text)),
        ["xml"] = XDocument.Parse,
        ["xml stream"] = text => XDocument.Load(Stream(text)),
        ["xpath"] = XPathExpression.Compile,
        ["zip"] = text => new ZipArchive(Stream(text)).Entries,
        ["gzip"] = text => new GZipStream(Stream(text), CompressionMode.Decompress).ReadByte(),
        ["brotli"] = text => new BrotliStream(Stream(text), CompressionMode.Decompress).ReadByte(),
        ["tar"] = text => new TarReader(Stream(text)).GetNextEntry(),
        ["binary string"] = text => new BinaryReader(Stream(text)).ReadString(),
        ["seek"] = text => Stream(text).Seek(-8, SeekOrigin.End),
        ["asn.1"] = text => new AsnReader(Encoding.Latin1.GetBytes(text), AsnEncodingRules.DER).ReadSequence(),
        ["certificate"] = text => X509CertificateLoader.LoadCertificate(Encoding.Latin1.GetBytes(text)),
        ["pem"] = text => PemEncoding.Find(text),
    };

    [Fact]
    public void Each_parser_fails_some_command_and_none_stops_the_replica()
    {
        var replica = DirectReplica.Of(() => new Parsing(), new());
        foreach (var parser in Parsers.Keys)
        {
            var statuses = Array.ConvertAll(Texts, text => Execute(replica, [parser, text]).Status);
            Assert.True(statuses.Contains(AnswerStatus.Failed) || parser == "format", parser);
        }
    }

    [Fact]
    public void A_bad_seek_is_recognised_without_its_thrower()
    {
        var thrown = Assert.Throws<IOException>(() => Stream("").Seek(-1, SeekOrigin.Begin));
        Assert.False(MachineFaults.Includes(new IOException(thrown.Message)));
    }

    [Fact]
    public void An_application_that_wraps_its_own_disk_fault_still_stops() =>
        Assert.True(MachineFaults.Includes(new InvalidOperationException("wrapped", new IOException("no space left"))));

    [Fact]
    public void A_refusal_keeps_its_bytes_and_its_caller_is_not_advised_to_lose_the_member()
    {
        var answer = Execute(DirectReplica.Of(() => new Parsing(), new()), []);
        Assert.Contains("or mark it [JsonIgnore] if it is a cache", Encoding.UTF8.GetString(answer.Payload.Span));
        Assert.EndsWith(
            "or compute it each time",
            Assert.Throws<CommandFailedException>(() => answer.PayloadOrThrow()).Message
        );
    }

    private static MemoryStream Stream(string text) => new(Encoding.Latin1.GetBytes(text));

    private static Messages.Answer Execute(ReplicatedState replica, string[] command) =>
        DirectReplica.Execute(
            replica,
            "c1",
            Call.Command(ServiceFormat.Latest, Codec.Json<string[]>().Encode(command))
        )[0];

    private sealed class Parsing() : StateMachine<int, string[], bool>(0)
    {
        private readonly PagedDictionary<int, Action> callbacks = new();

        public override bool Apply(string[] command) =>
            (command is [var parser, var text] ? Parsers[parser](text) : callbacks[0] = () => State++) is not null;
    }
}
