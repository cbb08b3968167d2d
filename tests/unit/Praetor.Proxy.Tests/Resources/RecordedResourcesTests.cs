using System.IO.Enumeration;
using System.Text.Json;
using System.Text.Json.Nodes;
using Envoy.Service.Discovery.V3;
using Google.Protobuf;
using Google.Protobuf.WellKnownTypes;
using Praetor.Proxy.Resources;
using Praetor.TestKit.Fuzzing;
using Praetor.TestKit.Network;
using Xunit;

namespace Praetor.Proxy.Tests.Resources;

/// <summary>What Consul 1.16 has sent to Envoy, played into the proxy's tables.</summary>
public sealed class RecordedResourcesTests
{
    private static readonly string DirectoryPath = Path.Combine(AppContext.BaseDirectory, "recordings");

    private static readonly (string Certificate, string Key) Leaf = NewLeaf();

    // The recordings with resources that the proxy rejects, and a part of each reason.
    private static readonly (string Recordings, string Reason)[] Rejected =
    [
        ("extension-lua*", "lua.v3.Lua is not implemented"),
        ("extension-envoy-version", "lua.v3.Lua is not implemented"),
        ("extension-wasm-*", "wasm.v3.Wasm is not implemented"),
        ("ingress-gateway-tls-sds", "api_config_source is not implemented"),
        ("jwt-cache-duration", "ca_certificate_provider_instance is not implemented"),
        ("jwt-provider-remote", "cannot read a file"),
        ("terminating-gateway-destination", "cannot read a file"),
        ("terminating-gateway-hostname", "cannot read a file"),
        ("terminating-gateway-tls", "cannot read a file"),
        ("terminating-gateway-wildcard", "cannot read a file"),
    ];

    private static readonly string[] Names =
    [
        .. Directory
            .GetFiles(DirectoryPath)
            .Select(Path.GetFileNameWithoutExtension)
            .OfType<string>()
            .Where(static it => it != "protocol-cases")
            .Order(StringComparer.Ordinal),
    ];

    public static TheoryData<string> Recordings { get; } = [.. Names];

    [Theory]
    [MemberData(nameof(Recordings))]
    public void Recording_is_accepted_or_rejected_for_the_listed_reason(string recording)
    {
        var proxy = new TestTables();

        var faults = ReadResources(recording)
            .SelectMany(it => proxy.Tables.Apply(it.Resource_.TypeUrl, [it], []))
            .ToList();

        var reasons = Rejected
            .Where(it => FileSystemName.MatchesSimpleExpression(it.Recordings, recording))
            .Select(static it => it.Reason)
            .ToList();
        Assert.True(faults.TrueForAll(fault => reasons.Exists(fault.Contains)), string.Join('\n', faults));
        Assert.Equal(reasons.Count > 0, faults.Count > 0);
        Assert.DoesNotContain(
            proxy.Log.Lines,
            static it => it.Text.StartsWith("Rejected a route", StringComparison.Ordinal)
        );
    }

    [Fact]
    [FuzzTarget(typeof(ResourceReader))]
    public void Damaged_resource_is_accepted_or_rejected()
    {
        // Without certificates, whose parsing would take nearly all the time.
        var corpus = Names
            .SelectMany(ReadResources)
            .Where(static it => !it.Resource_.Value.ToStringUtf8().Contains("CERTIFICATE", StringComparison.Ordinal))
            .Select(static it =>
                (byte[])[(byte)TypeUrls.All.ToList().IndexOf(it.Resource_.TypeUrl), .. it.Resource_.Value]
            )
            .ToList();

        DecoderFuzz.Run(
            corpus,
            static bytes =>
            {
                var type = TypeUrls.All[bytes.FirstOrDefault() % TypeUrls.All.Count];
                var packed = new Any { TypeUrl = type, Value = ByteString.CopyFrom([.. bytes.Skip(1)]) };
                var proxy = new TestTables();
                var faults = proxy.Tables.Apply(type, [new Resource { Name = "any", Resource_ = packed }], []);
                Assert.DoesNotContain(
                    proxy.Log.Lines,
                    static it => it.Text.StartsWith("Unexpected", StringComparison.Ordinal)
                );
                return faults.Count == 0;
            },
            bytesAllowed: 64 << 20
        );
    }

    /// <summary>A resource with an invalid duration has no recorded value.</summary>
    private static IEnumerable<Resource> ReadResources(string recording) =>
        from response in JsonNode
            .Parse(File.ReadAllText(Path.Combine(DirectoryPath, recording + ".json")))
            ?["responses"]?.AsArray()
            ?? []
        from resource in response?["resources"]?.AsArray() ?? []
        where resource?["value"] is JsonObject
        let packed = $$"""{"@type":"{{response?["typeUrl"]}}",{{Filled($"{resource?["value"]?.ToJsonString()}")[1..]}}"""
        select new Resource { Name = $"{resource?["name"]}", Resource_ = TestTables.Json.Parse<Any>(packed) };

    /// <summary>What differed between two runs of a recording is not in it.</summary>
    private static string Filled(string json) =>
        new System.Text.StringBuilder(json)
            .Replace(
                """certificateChain":{"inlineString":"*volatile*""",
                $$"""certificateChain":{"inlineString":"{{JsonEncodedText.Encode(Leaf.Certificate)}}"""
            )
            .Replace(
                """privateKey":{"inlineString":"*volatile*""",
                $$"""privateKey":{"inlineString":"{{JsonEncodedText.Encode(Leaf.Key)}}"""
            )
            .Replace(
                """inlineString":"*volatile*""",
                $$"""inlineString":"{{JsonEncodedText.Encode(Leaf.Certificate)}}"""
            )
            .Replace("""Time":"*volatile*""", """Time":"1s""")
            .Replace("*volatile*", "10.0.0.1")
            .ToString();

    private static (string, string) NewLeaf()
    {
        using var ca = TestCA.Root();
        return ca.Issue("web");
    }
}
