using System.Text.Json.Nodes;
using Xunit;
using static Praetor.Tests.Apply.Examples;

namespace Praetor.Tests.Apply;

/// <summary>Cases from the bug reports of other declarative tools. "Terraform" is hashicorp/terraform-provider-consul.</summary>
public sealed class PublicReportTests
{
    [Fact]
    public async Task Fields_that_the_servers_add_or_drop_are_no_drift()
    {
        await using var cluster = await TestCluster.StartAsync();
        using var checkout = new Checkout("config/", "queries/", "roles/", "external/", "kv/")
            // Terraform #281: the servers sort the sources, and add their precedence and type.
            .With(
                "config/a.hcl",
                Entry(
                    "service-intentions",
                    "web",
                    """Sources = [{ Name = "*", Action = "deny" }, { Name = "ui", Action = "allow" }]"""
                )
            )
            // Terraform #359: the leader writes a status.
            .With(
                "config/b.hcl",
                Entry("api-gateway", "edge", """Listeners = [{ Name = "l", Port = 81, Protocol = "http" }]""")
            )
            // Terraform #343: a block that the tool did not know was lost.
            .With("config/c.hcl", Entry("proxy-defaults", "global", "AccessLogs { Enabled = true }\nExpose {}"))
            // Kong/deck #745: an empty list is stored as no list.
            .With("queries/q.json", """{"Service": {"Service": "web", "Tags": [], "NodeMeta": {}}, "DNS": null}""")
            .With("roles/r.json", """{"Description": "", "Policies": [], "ServiceIdentities": null}""")
            // Terraform #347: the servers complete a check.
            .With(
                "external/db/db-1.json",
                External("db-1", 0, """{"Name": "up", "ServiceID": "db-1", "Definition": {"Interval": "90s"}}""")
            )
            // Terraform #177 and #230: keys with a leading slash, flags, or an empty value.
            .With("kv.json", """[{"key": "/a", "flags": 2, "value": "MQ=="}, {"key": "b//c", "value": null}]""")
            .With("kv/empty", "");

        await checkout.ConvergeAsync(cluster);

        Assert.Contains(
            "\"Enabled\":true",
            JsonNode.Parse(await cluster.CallAsync("GET", "/v1/config/proxy-defaults/global"))?.ToJsonString(),
            StringComparison.Ordinal
        );
    }

    /// <summary>Kong/deck #2175: empty values in a free-form map never converged.</summary>
    [Theory]
    [InlineData("""{"list": [], "map": {}, "none": null, "text": "", "zero": 0, "off": false}""")]
    [InlineData("""{"one": [{"a": 1}], "deep": {"list": [[], [{}]]}, "whole": 1.0, "large": 1e21, "part": 0.1}""")]
    public async Task A_free_form_map_is_exported_and_applied_unchanged(string config)
    {
        const string Path = "/v1/config/proxy-defaults/global";
        await using var cluster = await TestCluster.StartAsync();
        await cluster.CallAsync(
            "PUT",
            "/v1/config",
            $$"""{"Kind":"proxy-defaults","Name":"global","Config":{{config}}}"""
        );
        var before = JsonNode.Parse(await cluster.CallAsync("GET", Path))?["Config"]?.ToJsonString();
        using var checkout = new Checkout("config/");
        (await checkout.RunAsync(cluster, "export")).Expect(0);
        (await checkout.RunAsync(cluster, "diff")).Expect(0);

        await cluster.CallAsync("DELETE", Path);
        await checkout.ConvergeAsync(cluster);

        Assert.Equal(before, JsonNode.Parse(await cluster.CallAsync("GET", Path))?["Config"]?.ToJsonString());
    }

    /// <summary>kubernetes/kubectl #1378 and #1453: a key that the file no longer has was not shown, or was kept.</summary>
    [Fact]
    public async Task A_key_that_is_removed_from_a_map_is_shown_and_removed()
    {
        await using var cluster = await TestCluster.StartAsync();
        using var checkout = new Checkout("config/").With(
            "config/d.hcl",
            Entry("service-defaults", "web", """Meta { kept = "1", gone = "" }""")
        );
        await checkout.ConvergeAsync(cluster);

        checkout.With("config/d.hcl", Entry("service-defaults", "web", """Meta { kept = "1" }"""));

        (await checkout.RunAsync(cluster, "diff")).Expect(2, "-    \"gone\"");
        await checkout.ConvergeAsync(cluster);
    }

    /// <summary>Terraform #398 and kubernetes/kubernetes #105043: deletions had no order and no preview.</summary>
    [Fact]
    public async Task Linked_config_entries_are_previewed_and_deleted_in_one_run()
    {
        await using var cluster = await TestCluster.StartAsync();
        using var owner = new Checkout("config/")
            .With("config/a.hcl", Defaults("a", "http"))
            .With("config/b.hcl", Defaults("b", "http"))
            .With("config/r.hcl", Router("a", "b"));
        await owner.ConvergeAsync(cluster);
        using var checkout = new Checkout("config/").With(
            "prune.txt",
            "config/service-defaults/b\nconfig/service-defaults/a\nconfig/service-router/a\n"
        );

        (await checkout.RunAsync(cluster, "diff")).ExpectNoWrite(2, "delete config/service-router/a", "3 to delete");
        await checkout.ConvergeAsync(cluster);
    }

    /// <summary>Terraform #456 and #459: one changed line rewrote every key, and printed the whole value.</summary>
    [Fact]
    public async Task One_changed_line_is_shown_alone_and_writes_only_its_key()
    {
        await using var cluster = await TestCluster.StartAsync();
        var lines = string.Concat(Enumerable.Range(10, 40).Select(static it => $"line{it}\n"));
        using var checkout = new Checkout("kv/").With("kv/a", lines).With("kv/b", "1");
        await checkout.ConvergeAsync(cluster);
        var other = await cluster.CallAsync("GET", "/v1/kv/b");

        checkout.With("kv/a", lines.Replace("line40", "LINE40", StringComparison.Ordinal));

        var preview = (await checkout.RunAsync(cluster, "diff -show-values")).Expect(2, "-line40", "+LINE40");
        Assert.DoesNotContain("line20", preview.Text, StringComparison.Ordinal);
        await checkout.ConvergeAsync(cluster);
        Assert.Equal(other, await cluster.CallAsync("GET", "/v1/kv/b"));
    }

    /// <summary>Terraform #17: two owners of one prefix deleted each other's keys in every run.</summary>
    [Fact]
    public async Task Two_directories_with_one_prefix_keep_each_others_keys()
    {
        await using var cluster = await TestCluster.StartAsync();
        using var first = new Checkout("kv/env/").With("kv/env/a", "1");
        using var second = new Checkout("kv/env/").With("kv/env/b", "2");
        await first.ConvergeAsync(cluster);

        (await second.RunAsync(cluster, "apply")).Expect(2, "1 created");

        (await first.RunAsync(cluster, "apply")).ExpectNoWrite(2, "kv/env/b");
    }

    /// <summary>Terraform #101 and #104: a service overwrote its node's metadata, and a change of it went unnoticed.</summary>
    [Fact]
    public async Task The_services_of_a_node_must_agree_on_its_metadata()
    {
        static string Probed(string id) =>
            External(id, 1, "")
                .Replace("\"true\"", "\"true\", \"external-probe\": \"false\"", StringComparison.Ordinal);

        await using var cluster = await TestCluster.StartAsync();
        using var checkout = new Checkout("external/")
            .With("external/db/a.json", External("a", 1, ""))
            .With("external/db/b.json", External("b", 1, ""));
        await checkout.ConvergeAsync(cluster);

        checkout.With("external/db/a.json", Probed("a"));
        (await checkout.RunAsync(cluster, "apply")).ExpectNoWrite(1, "must be the same as in external/db/a.json");
        checkout.With("external/db/b.json", Probed("b"));
        (await checkout.RunAsync(cluster, "diff")).Expect(2, "external-probe");
        await checkout.ConvergeAsync(cluster);
    }
}
