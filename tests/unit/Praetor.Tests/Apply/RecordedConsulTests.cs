using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Praetor.Apply;
using Praetor.Apply.Types;
using Praetor.Model.ConfigEntries;
using Xunit;

namespace Praetor.Tests.Apply;

/// <summary>Runs the commands on the config entries that Consul 1.16.4 and Consul 1.22 have returned in the recordings.</summary>
public sealed class RecordedConsulTests
{
    private const string Old = "golden/recordings-1.16";
    private const string New = "observations";

    /// <summary>The file is the body of a recorded write, and the stored object is the next recorded read.</summary>
    [Theory]
    [InlineData(Old, 20)]
    [InlineData(New, 20)]
    public void What_Consul_returns_equals_the_file_that_was_written(string recordings, int countMin)
    {
        var (written, differences, count) = (new Dictionary<string, ManagedObject>(), new List<string>(), 0);
        foreach (var steps in ReadSteps(recordings))
        {
            written.Clear();
            foreach (var (request, body, response) in steps)
            {
                if (
                    request.StartsWith("PUT /v1/config", StringComparison.Ordinal)
                    && body is JsonObject
                    && $"{response}" == "true"
                )
                {
                    var kind = $"{body["Kind"] ?? body["kind"]}";
                    var file = ConfigType.Decode(kind, Encoding.UTF8.GetBytes(body.ToJsonString()));
                    written[file.Key] = file;
                }
                else if (!request.StartsWith("GET ", StringComparison.Ordinal))
                {
                    written.Clear();
                }

                foreach (
                    var stored in ListEntries(request, response).Select(Decode).Where(it => written.ContainsKey(it.Key))
                )
                {
                    count++;
                    if (!stored.Type.IsSame(written[stored.Key], stored))
                    {
                        differences.Add(
                            $"{stored.Type.Describe(written[stored.Key])} became {stored.Type.Describe(stored)}"
                        );
                    }
                }
            }
        }

        Assert.True(differences.Count == 0, string.Join('\n', differences));
        Assert.InRange(count, countMin, int.MaxValue);
    }

    [Theory]
    [InlineData(Old, 40)]
    [InlineData(New, 30)]
    public async Task Each_recorded_config_entry_is_exported_and_applied_without_drift(string recordings, int countMin)
    {
        var entries = ReadSteps(recordings)
            .SelectMany(static it => it)
            .SelectMany(static it => ListEntries(it.Request, it.Response))
            .DistinctBy(static it => ObjectType.Config.Describe(Decode(it)))
            .ToList();
        Assert.InRange(entries.Count, countMin, int.MaxValue);
        await using var cluster = await TestCluster.StartAsync();
        var failures = new List<string>();
        foreach (var entry in entries)
        {
            using var checkout = new Checkout("config/");
            var direct = checkout.Intercept;
            checkout.Intercept = request => Task.FromResult<HttpResponseMessage?>(RespondAsConsul(request, entry));
            (await checkout.RunAsync(null, "export")).Expect(0, "Exported 1 objects");
            (await checkout.RunAsync(null, "diff")).Expect(0);

            checkout.Intercept = direct;
            var item = Decode(entry);
            if (item.Entry?.Kind == ConfigEntryKinds.InlineCertificate)
            {
                var body = item.Type.ToBody(item);
                (body["Certificate"], body["PrivateKey"]) = (Examples.Tls.Certificate, Examples.Tls.Key);
                checkout.With($"config/{item.Type.Export(item).Path}", body.ToJsonString());
            }

            // Consul 1.16 has stored an unknown protocol, which Praetor and Consul 1.22 reject.
            if (entry.GetText("Protocol") == "smtp")
            {
                (await checkout.RunAsync(cluster, "apply")).ExpectNoWrite(1, "invalid value for protocol");
            }
            else if (await ApplyWithDependenciesAsync(checkout, cluster, item) is { } failure)
            {
                failures.Add($"{entry.ToJsonString()}\n{failure}");
            }
        }

        Assert.True(failures.Count == 0, string.Join('\n', failures));
    }

    [Fact]
    public async Task A_Consul_before_1_16_is_rejected()
    {
        using var checkout = new Checkout("kv/");
        checkout.Intercept = static request =>
            Task.FromResult<HttpResponseMessage?>(
                request.RequestUri?.AbsolutePath == "/v1/catalog/datacenters"
                    ? Respond(200, """["dc1"]""")
                    : Respond(500, "invalid config entry kind: jwt-provider")
            );

        (await checkout.RunAsync(null, "apply")).ExpectNoWrite(1, "Consul 1.16 or later");
    }

    [Fact]
    public async Task Config_entries_are_not_written_through_a_secondary_datacenter()
    {
        using var checkout = new Checkout("config/").With("config/a.hcl", Examples.Defaults("web", "http"));
        checkout.Intercept = static request =>
            Task.FromResult<HttpResponseMessage?>(
                request.RequestUri?.AbsolutePath switch
                {
                    "/v1/catalog/datacenters" => Respond(200, """["dc1", "dc2"]"""),
                    "/v1/agent/self" => Respond(200, """{"Config": {"PrimaryDatacenter": "dc2"}}"""),
                    _ => RespondAsConsul(request, []),
                }
            );

        (await checkout.RunAsync(null, "apply")).ExpectNoWrite(1, "the primary datacenter, dc2");
    }

    /// <summary>Adds what the config entry refers to, and leaves the cluster empty. Returns an error, or null.</summary>
    private static async Task<string?> ApplyWithDependenciesAsync(
        Checkout checkout,
        TestCluster cluster,
        ManagedObject item
    )
    {
        var added = new List<string> { item.Path };
        var result = await checkout.RunAsync(cluster, "apply");
        for (
            var count = 0;
            result.Exit == 1 && count < 8 && FindDependency(result.Text, item) is var (path, text);
            count++
        )
        {
            added.Add($"config/{path}");
            result = await checkout
                .With($"config/needed-{path.Replace('/', '-')}.hcl", text)
                .RunAsync(cluster, "apply");
        }

        if (result.Exit != 0)
        {
            return result.Text;
        }

        var second = await checkout.RunAsync(cluster, "apply");
        using var cleanup = new Checkout("config/").With("prune.txt", string.Join('\n', added.Select(Examples.Quote)));
        (await cleanup.RunAsync(cluster, "apply")).Expect(0);
        return second is { Exit: 0, Writes: [] } ? null : second.Text;
    }

    private static (string Path, string Text)? FindDependency(string error, ManagedObject item)
    {
        string? Find(string pattern) =>
            Regex.Match(error, pattern) is { Success: true } match ? match.Groups[1].Value : null;

        if (Find("service \"([^\"]+)\" does not have a subset") is { } service)
        {
            var subsets = Regex
                .Matches(item.Type.Describe(item), "Subset\": \"([^\"]+)\"")
                .Select(static it => it.Groups[1].Value);
            return ($"service-resolver/{service}", Examples.Resolver(service, [.. subsets.Distinct()]));
        }

        if (Find(@"Provider Name: (\S+)") is { } provider)
        {
            return (
                $"jwt-provider/{provider}",
                Examples.Entry("jwt-provider", provider, "JSONWebKeySet { Local { Filename = \"/k\" } }")
            );
        }

        if (
            Find("listener protocol \"([^\"]+)\"") is { } protocol
            && Find("service \"([^\"]+)\" has protocol") is { } listed
        )
        {
            return ($"service-defaults/{listed}", Examples.Defaults(listed, protocol));
        }

        if (Find("(AllowEnablingPermissiveMutualTLS)") is { } field)
        {
            return ("mesh/mesh", $"Kind = \"mesh\"\n{field} = true");
        }

        return Find("(protocol)") is null
            ? null
            : ("proxy-defaults/global", Examples.Entry("proxy-defaults", "global", "Config { protocol = \"http\" }"));
    }

    private static ManagedObject Decode(JsonObject entry) =>
        ConfigType.Decode($"{entry["Kind"]}", Encoding.UTF8.GetBytes(entry.ToJsonString()));

    private static HttpResponseMessage RespondAsConsul(HttpRequestMessage request, JsonObject entry) =>
        request.RequestUri?.AbsolutePath switch
        {
            "/v1/catalog/datacenters" => Respond(200, """["dc1"]"""),
            "/v1/acl/token/self" => Respond(401, "ACL support disabled"),
            var path when path == $"/v1/config/{entry["Kind"]}" => Respond(200, $"[{entry.ToJsonString()}]"),
            "/v1/config/file-system-certificate" => Respond(500, "invalid config entry kind: file-system-certificate"),
            _ => Respond(200, "[]"),
        };

    private static HttpResponseMessage Respond(int status, string body) =>
        new((HttpStatusCode)status) { Content = new StringContent(body) };

    private static IEnumerable<JsonObject> ListEntries(string request, JsonNode? response) =>
        request.StartsWith("GET /v1/config/", StringComparison.Ordinal)
            ? (response is JsonObject one ? [one] : response.ListObjects()).Where(static it =>
                it.GetText("Kind") is not ("" or ConfigEntryKinds.BoundApiGateway)
            )
            : [];

    /// <summary>The steps of each recording. A read of which only some fields were recorded has no response.</summary>
    private static IEnumerable<List<(string Request, JsonNode? Body, JsonNode? Response)>> ReadSteps(string recordings)
    {
        var directory = Path.Join(RoundTripTests.FindRepository(), "tests", "recordings", recordings);
        foreach (var file in Directory.GetFiles(directory, "*.json").Order(StringComparer.Ordinal))
        {
            var text = File.ReadAllText(file);
            var root = text.Contains("/v1/config/", StringComparison.Ordinal)
                ? JsonNode.Parse(text, documentOptions: new() { MaxDepth = 1000 })
                : null;
            yield return recordings == Old
                ?
                [
                    .. from step in (root?["steps"]).ListObjects()
                    let request = step["request"] as JsonObject
                    select (
                        $"{request?["method"]} {request?["target"]}",
                        request?["json"],
                        (step["response"] as JsonObject)?["json"]
                    ),
                ]
                :
                [
                    .. from observation in root?["observations"]?.AsObject() ?? []
                    from step in observation.Value.ListObjects()
                    select (
                        step.GetText("http"),
                        step["body"],
                        step["pick"] is null ? (step["consul"] as JsonObject)?["body"] : null
                    ),
                ];
        }
    }
}
