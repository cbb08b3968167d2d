using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Praetor.Cli.ConfigEntries;
using Xunit;
using static Praetor.Tests.Apply.Examples;

namespace Praetor.Tests.Apply;

/// <summary>An export, applied to an empty cluster, must give the same cluster, and no run may find false drift.</summary>
public sealed partial class RoundTripTests
{
    private static readonly string[] OddKeys =
    [
        "a",
        "a/b",
        "A/b",
        "a/B",
        "a/b/",
        "a//c",
        ".env",
        "x/../y",
        "README.md",
        "n.bak",
        "con",
        "ü 1",
        "q?*",
        "line\nfeed",
        "end ",
        "big",
    ];

    [Fact]
    public async Task Every_type_and_kind_survives_export_and_apply()
    {
        await using var source = await TestCluster.StartAsync();
        using var written = new Checkout(Everything).WithEachType().WithEachKind();
        await written.ConvergeAsync(source);

        await CopyAsync(source);
    }

    /// <summary>The state is written through the API, so that it does not depend on the code under test.</summary>
    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    public async Task A_random_state_survives_export_and_apply(int seed)
    {
        var random = new Random(seed);
        await using var source = await TestCluster.StartAsync();
        string Pick(params string[] items) => items[random.Next(items.Length)];
        string Service() => Pick("a", "b", "c", "d", "e", "f", "g", "H");
        var accepted = 0;
        for (var count = 0; count < 80; count++)
        {
            // The server rejects the writes that would make the state invalid.
            var (kind, fields) = random.Next(6) switch
            {
                0 => ("service-defaults", $"\"Protocol\":\"{Pick("http", "http", "HTTP", "tcp", "grpc")}\""),
                1 => ("service-defaults", "\"Protocol\":\"http\",\"Meta\":{\"empty\":\"\"}"),
                2 => (
                    "service-resolver",
                    $"\"ConnectTimeout\":\"{random.Next(100)}s\",\"Subsets\":{{\"v1\":{{}},\"{Pick("v2", "v3")}\":{{\"OnlyPassing\":true}}}}"
                ),
                3 => (
                    "service-splitter",
                    $"\"Splits\":[{{\"Weight\":33.33,\"Service\":\"{Service()}\"}},{{\"Weight\":66.67,\"ServiceSubset\":\"{Pick("v1", "v2")}\"}}]"
                ),
                4 => (
                    "service-router",
                    $"\"Routes\":[{{\"Destination\":{{\"Service\":\"{Service()}\",\"ServiceSubset\":\"{Pick("", "v1")}\"}}}}]"
                ),
                _ => (
                    "service-intentions",
                    $"\"Sources\":[{{\"Name\":\"*\",\"Action\":\"deny\"}},{{\"Name\":\"{Service()}\",{Pick("\"Action\":\"allow\"", "\"Permissions\":[{\"Action\":\"allow\",\"HTTP\":{\"PathPrefix\":\"/\"}}]")}}}]"
                ),
            };
            var (status, _) = await source.SendAsync(
                "PUT",
                "/v1/config",
                $"{{\"Kind\":\"{kind}\",\"Name\":\"{Service().ToLowerInvariant()}\",{fields}}}"
            );
            accepted += status == HttpStatusCode.OK ? 1 : 0;
        }

        Assert.InRange(accepted, 20, 80);
        for (var count = 0; count < 5; count++)
        {
            await source.CreatePolicyAsync(
                $"p{count}",
                Pick("", "acl = \"read\"", "# a\r\nmesh = \"read\"\r\n", "{\"operator\":\"read\"}")
            );
            await source.CallAsync(
                "PUT",
                "/v1/acl/role",
                $$"""{"Name":"r{{count}}","Policies":[{"Name":"p{{count}}"},{"Name":"p{{random.Next(count)}}"}],"ServiceIdentities":[{"ServiceName":"s","Datacenters":["dc{{random.Next(3)}}","dc1"]}]}"""
            );
            await source.CallAsync(
                "POST",
                "/v1/query",
                $$$"""{"Name":"{{{Pick("q", ".q", "q/")}}}{{{count}}}","Token":"{{{Pick("", Checkout.Secret + "-query")}}}","Service":{"Service":"{{{Service()}}}","OnlyPassing":{{{Pick("true", "false")}}}}}"""
            );
            await source.CallAsync(
                "PUT",
                "/v1/catalog/register",
                External(
                    $"db-{count}",
                    random.Next(3),
                    $$"""{"Name":"c{{count}}","ServiceID":"db-{{count}}","Status":"{{Pick("passing", "")}}"}"""
                )
            );
        }

        await source.CallAsync(
            "PUT",
            "/v1/acl/auth-method",
            AuthMethod[..AuthMethod.IndexOf("\"BindingRules", StringComparison.Ordinal)] + "\"Name\":\"k8s\"}"
        );
        await source.CallAsync(
            "PUT",
            "/v1/acl/binding-rule",
            $$"""{"AuthMethod":"k8s","BindType":"role","BindName":"r{{random.Next(5)}}"}"""
        );
        foreach (var key in OddKeys.Concat(Enumerable.Range(0, 70).Select(it => $"{Service()}/k{it}")))
        {
            var value = new byte[key == "big" ? 320_000 : random.Next(20)];
            random.NextBytes(value);
            await source.CallAsync(
                "PUT",
                "/v1/txn",
                $$$"""[{"KV":{"Verb":"set","Key":{{{Quote(key)}}},"Flags":{{{Pick("0", "0", "0", "9")}}},"Value":"{{{Convert.ToBase64String(value)}}}"}}]"""
            );
        }

        await CopyAsync(source);
    }

    [Fact]
    public async Task Every_config_entry_in_the_documentation_has_no_drift()
    {
        await using var cluster = await TestCluster.StartAsync();
        await cluster.CallAsync(
            "PUT",
            "/v1/config",
            """{"Kind":"proxy-defaults","Name":"global","Config":{"protocol":"http"}}"""
        );
        var pages = Directory
            .GetFiles(Path.Join(FindRepository(), "docs"), "*.md", SearchOption.AllDirectories)
            .Order(StringComparer.Ordinal);
        var examples = pages
            .SelectMany(static it => CodeBlock().Matches(File.ReadAllText(it)))
            .Select(static it => it.Groups[1].Value);
        var compared = 0;
        foreach (var text in examples.Distinct())
        {
            // An example that needs the other config entries of its page may be rejected here.
            if (
                ConfigEntryFile.Parse(text).Entry is not { } file
                || (await cluster.SendAsync("PUT", "/v1/config", Encoding.UTF8.GetString(file.Json))).Status
                    != HttpStatusCode.OK
            )
            {
                continue;
            }

            using var checkout = new Checkout($"config/{file.Kind}/").With("config/example.hcl", text);
            var result = await checkout.RunAsync(cluster, "diff -format=json");
            Assert.True(
                result.Exit != 1 && JsonNode.Parse(result.Text)?["Changes"] is JsonArray { Count: 0 },
                $"{text}\n{result.Text}"
            );
            compared++;
        }

        Assert.InRange(compared, 25, int.MaxValue);
    }

    [Fact]
    public async Task The_directory_of_the_sample_shop_has_no_drift()
    {
        await using var cluster = await TestCluster.StartAsync();
        using var checkout = new Checkout();
        var sample = Path.Join(FindRepository(), "samples", "cluster");
        foreach (var file in Directory.GetFiles(sample, "*", SearchOption.AllDirectories))
        {
            checkout.With(
                Path.GetRelativePath(sample, file),
                await File.ReadAllTextAsync(file, TestContext.Current.CancellationToken)
            );
        }

        await checkout.ConvergeAsync(cluster);

        Assert.Equal("5", await cluster.CallAsync("GET", "/v1/kv/shop/Prices/Discount?raw"));
    }

    internal static string FindRepository()
    {
        var directory = new DirectoryInfo(AppContext.BaseDirectory);
        while (!File.Exists(Path.Join(directory.FullName, "Praetor.slnx")))
        {
            directory =
                directory.Parent ?? throw new InvalidOperationException("The tests are outside of the repository.");
        }

        return directory.FullName;
    }

    [GeneratedRegex(@"(?:```(?:hcl|json)|<<'?EOF'?)\n(.*?)\n *(?:```|EOF)", RegexOptions.Singleline)]
    private static partial Regex CodeBlock();

    private static async Task CopyAsync(TestCluster source)
    {
        using var exported = new Checkout(Everything);
        (await exported.RunAsync(source, "export")).ExpectNoWrite(0);
        (await exported.RunAsync(source, "diff")).Expect(0);
        (await exported.RunAsync(source, "export")).Expect(0, "Exported 0 objects");
        var files = exported.Dump();
        Assert.DoesNotContain(Checkout.Secret, files, StringComparison.Ordinal);
        Assert.DoesNotContain("PRIVATE KEY", files, StringComparison.Ordinal);

        await using var target = await TestCluster.StartAsync();
        (await exported.RunAsync(target, "apply")).ExpectNoWrite(1, "Apply the real secret once");
        foreach (
            var (directory, secret) in new[]
            {
                ("config", Tls.Key),
                ("auth-methods", Jwt),
                ("queries", Checkout.Secret + "-query"),
            }
        )
        {
            foreach (var file in Directory.GetFiles(exported[directory], "*", SearchOption.AllDirectories))
            {
                var text = await File.ReadAllTextAsync(file, TestContext.Current.CancellationToken);
                exported.With(
                    Path.GetRelativePath(exported.Root, file),
                    text.Replace("\"<hidden>\"", Quote(secret), StringComparison.Ordinal)
                );
            }
        }

        await exported.ConvergeAsync(target);
        using var again = new Checkout(Everything);
        (await again.RunAsync(target, "export")).Expect(0);
        Assert.Equal(files, again.Dump());
        Assert.Equal(await ListKvAsync(source), await ListKvAsync(target));
    }

    private static async Task<List<string>> ListKvAsync(TestCluster cluster) =>
        [
            .. (JsonNode.Parse(await cluster.CallAsync("GET", "/v1/kv/?recurse"))?.AsArray() ?? []).Select(static it =>
                $"{it?["Key"]} {it?["Flags"]} {it?["Value"]}"
            ),
        ];
}
