using System.Net;
using Xunit;
using static Praetor.Tests.Apply.Examples;

namespace Praetor.Tests.Apply;

/// <summary>States that other programs or earlier writes have left in a cluster.</summary>
public sealed class ExistingStateTests
{
    /// <summary>The entry of a semaphore lists its holders, and has no session. A lock has none between two holders.</summary>
    [Theory]
    [InlineData(0xe0f69a2baa414de0)]
    [InlineData(0x2ddccbc058a50c18ul)]
    public async Task The_entry_of_a_lock_is_neither_exported_nor_written(ulong flags)
    {
        await using var cluster = await TestCluster.StartAsync();
        await cluster.CallAsync("PUT", $"/v1/kv/jobs/.lock?flags={flags}", """{"Limit":2,"Holders":{}}""");
        using var checkout = new Checkout("kv/");
        (await checkout.RunAsync(cluster, "export")).Expect(0);

        await cluster.CallAsync("PUT", $"/v1/kv/jobs/.lock?flags={flags}", """{"Limit":2,"Holders":{"a":true}}""");

        (await checkout.RunAsync(cluster, "apply")).ExpectNoWrite(0);
        (await checkout.With("prune.txt", "kv/jobs/.lock").RunAsync(cluster, "apply")).ExpectNoWrite(1, "to a lock");
        checkout.Without("prune.txt").With("kv.json", $$"""[{"key": "a", "flags": {{flags}}, "value": ""}]""");
        (await checkout.RunAsync(null, "apply -check")).Expect(1, "kv/a has the flags of a lock");
    }

    /// <summary>While the intentions of one service are invalid, the servers reject changes of all other services.</summary>
    [Fact]
    public async Task Invalid_intentions_are_repaired_before_unrelated_changes()
    {
        static string Intentions(string rule) =>
            Entry("service-intentions", "web", $$"""Sources = [{ Name = "ui", {{rule}} }]""");

        await using var cluster = await TestCluster.StartAsync();
        using var checkout = new Checkout("config/")
            .With("config/d.hcl", Defaults("web", "http"))
            .With("config/i.hcl", Intentions("""Permissions = [{ Action = "allow", HTTP { PathPrefix = "/" } }]"""));
        await checkout.ConvergeAsync(cluster);
        // The servers' checks miss a change that spells the name in another way.
        await cluster.CallAsync("PUT", "/v1/config", """{"Kind":"service-defaults","Name":"WEB","Protocol":"tcp"}""");

        checkout.With("config/d.hcl", Defaults("WEB", "tcp")).With("config/other.hcl", Defaults("other", "http"));

        (await checkout.RunAsync(cluster, "apply")).ExpectNoWrite(1, "incompatible with L7 intentions");
        await checkout.With("config/i.hcl", Intentions("Action = \"allow\"")).ConvergeAsync(cluster);
    }

    /// <summary>The router does not name the changed service, so only its intentions make the servers check it.</summary>
    [Fact]
    public async Task A_change_that_breaks_a_distant_service_with_intentions_is_rejected_as_by_the_servers()
    {
        const string Remote = """{"Kind":"service-resolver","Name":"c","Redirect":{"Datacenter":"dc2"}}""";
        await using var cluster = await TestCluster.StartAsync();
        using var checkout = new Checkout("config/")
            .With("config/p.hcl", Entry("proxy-defaults", "global", """Config { protocol = "http" }"""))
            .With("config/a.hcl", Router("a", "b"))
            .With(
                "config/e.hcl",
                Entry(
                    "exported-services",
                    "default",
                    """Services = [{ Name = "a", Consumers = [{ Peer = "east" }] }]"""
                )
            )
            .With("config/b.hcl", Entry("service-resolver", "b", """Redirect { Service = "c" }"""))
            .With(
                "config/i.hcl",
                Entry("service-intentions", "a", """Sources = [{ Name = "ui", Action = "allow" }]""")
            );
        await checkout.ConvergeAsync(cluster);

        var (status, error) = await cluster.SendAsync("PUT", "/v1/config", Remote);

        Assert.NotEqual(HttpStatusCode.OK, status);
        (await checkout.With("config/c.json", Remote).RunAsync(cluster, "apply")).ExpectNoWrite(1, error.Trim());
    }

    [Fact]
    public async Task Other_rules_in_a_stored_policy_are_drift()
    {
        await using var cluster = await TestCluster.StartAsync();
        await cluster.CreatePolicyAsync("p", "acl = \"write\"");
        using var checkout = new Checkout("policies/").With("policies/p.hcl", "acl = \"read\"");

        (await checkout.RunAsync(cluster, "diff")).Expect(2, "-acl = \"write\"", "+acl = \"read\"");
        await checkout.ConvergeAsync(cluster);
    }

    [Fact]
    public async Task A_pruned_key_that_changes_during_the_run_survives()
    {
        await using var cluster = await TestCluster.StartAsync();
        await cluster.CallAsync("PUT", "/v1/kv/a", "old");
        using var checkout = new Checkout("kv/").With("prune.txt", "kv/a");
        checkout.Intercept = async request =>
        {
            if (request.Method == HttpMethod.Put)
            {
                await cluster.CallAsync("PUT", "/v1/kv/a", "new");
            }

            return null;
        };

        (await checkout.RunAsync(cluster, "apply")).Expect(1, "Remaining: delete kv/a");

        Assert.Equal("new", await cluster.CallAsync("GET", "/v1/kv/a?raw"));
    }

    /// <summary>Praetor stores no such auth method, so the test supplies the response.</summary>
    [Fact]
    public async Task The_private_key_of_a_client_assertion_is_not_exported()
    {
        const string Method = $$"""
            {"Name": "sso", "Type": "oidc", "Config": {"OIDCClientAssertion": {"PrivateKey": {"PemKey": "{{Checkout.Secret}}"} } } }
            """;
        await using var cluster = await TestCluster.StartAsync();
        using var checkout = new Checkout("auth-methods/");
        checkout.Intercept = static request =>
            Task.FromResult(
                request.RequestUri?.AbsolutePath switch
                {
                    "/v1/acl/auth-methods" => new HttpResponseMessage { Content = new StringContent($"[{Method}]") },
                    "/v1/acl/auth-method/sso" => new HttpResponseMessage { Content = new StringContent(Method) },
                    _ => null,
                }
            );

        var result = await checkout.RunAsync(cluster, "export");

        Assert.DoesNotContain(Checkout.Secret, checkout.Dump(), StringComparison.Ordinal);
        result.Expect(1, "\"sso\" uses OIDCClientAssertion");
    }

    [Fact]
    public async Task Check_accepts_a_valid_state_that_an_empty_cluster_reaches_only_in_two_runs()
    {
        static string FailingOver(string name, string target) =>
            Resolver(name, "v1") + $$"""Failover { "*" { Service = "{{target}}", ServiceSubset = "v1" } }""";

        await using var cluster = await TestCluster.StartAsync();
        using var checkout = new Checkout("config/")
            .With("config/a.hcl", FailingOver("a", "b"))
            .With("config/b.hcl", FailingOver("b", "a"));

        (await checkout.RunAsync(null, "apply -check")).Expect(0, "Warning: config/a.hcl");
        (await checkout.RunAsync(cluster, "apply")).ExpectNoWrite(1, "two commits");
        await checkout.With("config/b.hcl", Resolver("b", "v1")).ConvergeAsync(cluster);
        await checkout.With("config/b.hcl", FailingOver("b", "a")).ConvergeAsync(cluster);
    }

    [Fact]
    public async Task Apply_warns_of_a_new_secret_that_its_token_cannot_compare()
    {
        static string Query(string token) =>
            $$$"""{"Token": "{{{Checkout.Secret}}}-{{{token}}}", "Service": {"Service": "web"}}""";

        await using var cluster = await TestCluster.StartAsync();
        using var checkout = new Checkout("queries/").With("queries/q.json", Query("old"));
        await checkout.ConvergeAsync(cluster);
        await cluster.CreatePolicyAsync("team", "query_prefix \"\" { policy = \"write\" }");
        checkout.With("queries/q.json", Query("new")).Token = (await cluster.CreateTokenAsync("team")).Secret;

        (await checkout.RunAsync(cluster, "apply")).ExpectNoWrite(0, "Warning: queries/q.json", "acl:write");
    }
}
