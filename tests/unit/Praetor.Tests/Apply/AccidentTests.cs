using System.Net;
using System.Text.Json.Nodes;
using Xunit;
using static Praetor.Tests.Apply.Examples;

namespace Praetor.Tests.Apply;

/// <summary>The accidents and misuses that <c>diff</c> and <c>apply</c> must survive, against a real server.</summary>
public sealed class AccidentTests
{
    [Fact]
    public async Task A_checkout_with_only_apply_hcl_deletes_nothing_and_lists_the_objects()
    {
        await using var cluster = await TestCluster.StartAsync();
        using var owner = new Checkout(Everything).WithEachType();
        using var empty = new Checkout(Everything);
        await owner.ConvergeAsync(cluster);

        string[] lines =
        [
            "\nconfig/service-router/web\n",
            "\npolicies/read\n",
            "\nkv/shop/color\n",
            "\nexternal/db/db-1\n",
        ];
        (await empty.RunAsync(cluster, "apply")).ExpectNoWrite(2, lines);
        var listed = (await empty.RunAsync(cluster, "diff")).ExpectNoWrite(2, lines).Text.Split('\n');

        empty.With(
            "prune.txt",
            string.Join(
                "\r\n",
                listed.Where(static it =>
                    !it.Contains(' ', StringComparison.Ordinal) && !it.StartsWith("settings/", StringComparison.Ordinal)
                )
            )
        );
        (await empty.RunAsync(cluster, "diff")).ExpectNoWrite(2, "deletes all tokens");
        (await empty.RunAsync(cluster, "apply")).Expect(2, "12 deleted, 3 without a file");
        (await empty.RunAsync(cluster, "apply")).ExpectNoWrite(2, "0 deleted, 3 without a file");
    }

    [Fact]
    public async Task Diff_with_a_read_only_token_names_a_policy_that_someone_has_created()
    {
        await using var cluster = await TestCluster.StartAsync();
        using var checkout = new Checkout(Everything).WithEachType();
        await checkout.ConvergeAsync(cluster);
        checkout.Token = (await cluster.CreateTokenAsync("builtin/global-read-only")).Secret;
        (await checkout.RunAsync(cluster, "diff")).ExpectNoWrite(0);

        await cluster.CreatePolicyAsync("shop-door", "acl = \"write\"");

        var report = JsonNode.Parse((await checkout.RunAsync(cluster, "diff -format=json")).ExpectNoWrite(2).Text);
        Assert.Equal("""["policies/shop-door"]""", report?["Unmanaged"]?.ToJsonString());
    }

    [Theory]
    [InlineData("config/bad.hcl", "Kind = \"mesh", "config/bad.hcl")]
    [InlineData(
        "config/again.hcl",
        "Kind = \"service-defaults\"\nName = \"WEB\"",
        "config/b.hcl: config/service-defaults/web is also defined in config/again.hcl"
    )]
    [InlineData("prune.txt", "# old\npolicies/read", "prune.txt:2: policies/read is also defined in policies/read.hcl")]
    [InlineData("prune.txt", "kv/shop/*", "wildcards are not allowed")]
    [InlineData("roles/typo.json", """{"Polices": [{"Name": "read"}]}""", "roles/typo.json")]
    [InlineData("roles/copy.json", """{"Name": "ops"}""", "Rename one of them")]
    [InlineData("roles/a.yaml", "Name: a", "must end with .json")]
    [InlineData(
        "apply.hcl",
        "datacenter = \"dc1\"\ncovers = [\"config/\"]",
        "policies/read.hcl: policies/read is outside of \"covers\""
    )]
    [InlineData("apply.hcl", "datacenter = \"dc1\"\ncovers = [\"kv/*\"]", "needs no wildcard")]
    public async Task A_malformed_or_repeated_definition_fails_before_any_request(
        string path,
        string text,
        string error
    )
    {
        using var checkout = new Checkout(Everything).WithEachType().With(path, text);

        (await checkout.RunAsync(null, "apply")).ExpectNoWrite(1, error);
    }

    [Fact]
    public async Task One_run_removes_a_router_and_changes_the_protocol_to_tcp()
    {
        await using var cluster = await TestCluster.StartAsync();
        using var checkout = new Checkout("config/")
            .With("config/d.hcl", Defaults("web", "http"))
            .With("config/r.hcl", Router("web", "web"));
        await checkout.ConvergeAsync(cluster);

        checkout
            .With("config/d.hcl", Defaults("web", "tcp"))
            .Without("config/r.hcl")
            .With("prune.txt", "config/service-router/web");

        (await checkout.RunAsync(cluster, "diff")).ExpectNoWrite(
            2,
            "-  \"Protocol\": \"http\"",
            "+  \"Protocol\": \"tcp\""
        );
        await checkout.ConvergeAsync(cluster);
        Assert.Equal("[]", (await cluster.CallAsync("GET", "/v1/config/service-router")).Trim());
    }

    [Fact]
    public async Task Replacing_a_subset_in_use_fails_before_any_write_and_works_in_two_commits()
    {
        await using var cluster = await TestCluster.StartAsync();
        using var checkout = new Checkout("config/", "kv/")
            .With("config/d.hcl", Defaults("web", "http"))
            .With("config/r.hcl", Resolver("web", "v1", "v2"))
            .With("config/s.hcl", Splitter("web", "v1", "v2"));
        await checkout.ConvergeAsync(cluster);

        checkout
            .With("kv/a", "1")
            .With("config/r.hcl", Resolver("web", "v2", "v3"))
            .With("config/s.hcl", Splitter("web", "v2", "v3"));

        (await checkout.RunAsync(cluster, "diff")).ExpectNoWrite(
            1,
            "config/r.hcl",
            "config/s.hcl",
            "add a new subset first"
        );
        (await checkout.RunAsync(cluster, "apply")).ExpectNoWrite(
            1,
            "config/r.hcl",
            "config/s.hcl",
            "add a new subset first"
        );
        await checkout.With("config/r.hcl", Resolver("web", "v1", "v2", "v3")).ConvergeAsync(cluster);
        await checkout.With("config/r.hcl", Resolver("web", "v2", "v3")).ConvergeAsync(cluster);
    }

    [Theory]
    [InlineData(
        "/v1/config",
        """{"Kind":"service-defaults","Name":"web","Protocol":"grpc"}""",
        "/v1/config/service-defaults/web",
        "/v1/config"
    )]
    [InlineData("/v1/kv/a", "grpc", "/v1/kv/a?raw", "/v1/txn")]
    public async Task A_change_between_the_read_and_the_write_survives(
        string path,
        string body,
        string read,
        string trigger
    )
    {
        await using var cluster = await TestCluster.StartAsync();
        using var checkout = new Checkout("config/", "kv/")
            .With("config/d.hcl", Defaults("web", "tcp"))
            .With("kv/a", "1");
        await checkout.ConvergeAsync(cluster);
        checkout.With("config/d.hcl", Defaults("web", "http")).With("kv/a", "2").Intercept = async request =>
        {
            if (request.RequestUri?.AbsolutePath == trigger)
            {
                await cluster.CallAsync("PUT", path, body);
            }

            return null;
        };

        (await checkout.RunAsync(cluster, "apply")).Expect(1, "Remaining: update config/service-defaults/web");

        Assert.Contains("grpc", await cluster.CallAsync("GET", read), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_new_index_with_the_same_content_is_no_conflict()
    {
        await using var cluster = await TestCluster.StartAsync();
        using var checkout = new Checkout("config/").With("config/d.hcl", Defaults("web", "tcp"));
        await checkout.ConvergeAsync(cluster);
        var sent = 0;
        checkout.With("config/d.hcl", Defaults("web", "http")).Intercept = async request =>
        {
            if (request.Method == HttpMethod.Put && sent++ == 0)
            {
                await cluster.CallAsync("PUT", "/v1/config", """{"Kind":"service-defaults","Name":"web"}""");
                await cluster.CallAsync(
                    "PUT",
                    "/v1/config",
                    """{"Kind":"service-defaults","Name":"web","Protocol":"tcp"}"""
                );
            }

            return null;
        };

        await checkout.ConvergeAsync(cluster);

        Assert.Equal(2, sent);
    }

    /// <summary>Each run may send only one write, so the runs stop after every step, even within an auth method.</summary>
    [Fact]
    public async Task Runs_that_stop_after_each_write_reach_the_state_of_an_undisturbed_run()
    {
        await using var calm = await TestCluster.StartAsync();
        await using var disturbed = await TestCluster.StartAsync();
        using var checkout = new Checkout(Everything).WithEachType();
        var writeCount = (await checkout.RunAsync(calm, "apply")).Expect(0).Writes.Count;
        var sent = 0;
        checkout.Intercept = request =>
            Task.FromResult(
                request.Method == HttpMethod.Get || Interlocked.Increment(ref sent) == 1
                    ? null
                    : new HttpResponseMessage(HttpStatusCode.InternalServerError)
                    {
                        Content = new StringContent("No cluster leader"),
                    }
            );

        for (var run = 1; run <= writeCount; run++)
        {
            sent = 0;
            (await checkout.RunAsync(disturbed, "apply")).Expect(run < writeCount ? 1 : 0);
        }

        using var expected = new Checkout(Everything);
        using var actual = new Checkout(Everything);
        (await expected.RunAsync(calm, "export")).Expect(0);
        (await actual.RunAsync(disturbed, "export")).Expect(0);
        Assert.Equal(expected.Dump(), actual.Dump());
    }

    [Fact]
    public async Task A_policy_that_a_token_or_a_role_uses_cannot_be_pruned()
    {
        await using var cluster = await TestCluster.StartAsync();
        using var checkout = new Checkout("policies/").With("policies/old.hcl", "operator = \"read\"");
        await checkout.ConvergeAsync(cluster);
        var (accessor, _) = await cluster.CreateTokenAsync("old");
        await cluster.CallAsync("PUT", "/v1/acl/role", """{"Name":"other","Policies":[{"Name":"old"}]}""");

        checkout
            .Without("policies/old.hcl")
            .With("policies/new.hcl", "operator = \"read\"")
            .With("prune.txt", "policies/old");

        (await checkout.RunAsync(cluster, "apply")).ExpectNoWrite(1, accessor, "roles/other");
    }

    [Theory]
    [InlineData("config/*/shop-", "config/a.hcl")]
    [InlineData("config/", "config/a.hcl")]
    [InlineData("kv/shop/", "kv/shop/a")]
    [InlineData("policies/shop-", "policies/shop-a.hcl")]
    [InlineData("queries/shop-", "queries/shop-a.json")]
    [InlineData("external/db/", "external/db/db-1.json")]
    public async Task An_object_that_the_token_cannot_read_is_never_taken_for_absent(string covers, string path)
    {
        await using var cluster = await TestCluster.StartAsync();
        var text = path[0] switch
        {
            'c' => Defaults("shop-a", "http"),
            'q' => """{"Service": {"Service": "web"}}""",
            'e' => External("db-1", 1, ""),
            _ => "",
        };
        using var checkout = new Checkout(covers).With(path, text);
        await checkout.ConvergeAsync(cluster);
        await cluster.CreatePolicyAsync("narrow", "service \"shop-b\" { policy = \"write\" }");

        foreach (var token in new[] { "", "anonymous", (await cluster.CreateTokenAsync("narrow")).Secret })
        {
            checkout.Token = token;
            Assert.DoesNotContain(
                "create",
                (await checkout.RunAsync(cluster, "diff")).Expect(1).Text,
                StringComparison.Ordinal
            );
            (await checkout.RunAsync(cluster, "apply")).ExpectNoWrite(1);
        }
    }

    [Fact]
    public async Task A_team_applies_its_own_prefix_with_a_partial_view()
    {
        await using var cluster = await TestCluster.StartAsync();
        await cluster.CallAsync("PUT", "/v1/config", """{"Kind":"service-defaults","Name":"bank"}""");
        await cluster.CreatePolicyAsync("team", "service_prefix \"shop-\" { policy = \"write\" }");
        using var checkout = new Checkout("config/*/shop-")
            .With("config/d.hcl", Defaults("shop-a", "http"))
            .With("config/r.hcl", Router("shop-a", "shop-a"));
        checkout.Token = (await cluster.CreateTokenAsync("team")).Secret;

        (await checkout.RunAsync(cluster, "apply")).Expect(0, "2 created", "Warning: config/service-defaults/");
    }

    [Fact]
    public async Task An_edit_of_an_exported_auth_method_keeps_the_stored_secret()
    {
        await using var cluster = await TestCluster.StartAsync();
        using var first = new Checkout("auth-methods/").With("auth-methods/k8s.json", AuthMethod);
        await first.ConvergeAsync(cluster);
        using var checkout = new Checkout();
        (await checkout.RunAsync(cluster, "export")).Expect(0);
        var exported = await File.ReadAllTextAsync(
            checkout["auth-methods/k8s.json"],
            TestContext.Current.CancellationToken
        );

        checkout.With(
            "auth-methods/k8s.json",
            exported
                .Replace("\"first\"", "\"second\"", StringComparison.Ordinal)
                .Replace("\"ops\"", "\"dev\"", StringComparison.Ordinal)
        );
        (await checkout.RunAsync(cluster, "diff")).Expect(2, "second", "dev");
        await checkout.ConvergeAsync(cluster);

        Assert.Contains("\"<hidden>\"", exported, StringComparison.Ordinal);
        Assert.DoesNotContain(Checkout.Secret, checkout.Dump(), StringComparison.Ordinal);
        Assert.Contains(Jwt, await cluster.CallAsync("GET", "/v1/acl/auth-method/k8s"), StringComparison.Ordinal);
        Assert.DoesNotContain(
            "\"ops\"",
            await cluster.CallAsync("GET", "/v1/acl/binding-rules"),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_file_for_a_held_lock_or_a_symbolic_link_writes_nothing()
    {
        await using var cluster = await TestCluster.StartAsync();
        var session = JsonNode
            .Parse(await cluster.CallAsync("PUT", "/v1/session/create", """{"NodeChecks":[]}"""))
            ?["ID"];
        await cluster.CallAsync("PUT", $"/v1/kv/leader?acquire={session}", "me");
        using var checkout = new Checkout("kv/")
            .With("kv/a", "1")
            .With("kv/leader", "you")
            .With("outside", Checkout.Secret);

        (await checkout.RunAsync(cluster, "apply")).ExpectNoWrite(1, "kv/leader is a held lock");
        File.CreateSymbolicLink(checkout.Without("kv/leader")["kv/link"], checkout["outside"]);
        (await checkout.RunAsync(cluster, "apply")).ExpectNoWrite(1, "kv/link: symbolic links are not allowed");
        await checkout.Without("kv/link").ConvergeAsync(cluster);
    }

    [Fact]
    public async Task Another_datacenter_needs_the_flag()
    {
        await using var staging = await TestCluster.StartAsync("staging");
        using var checkout = new Checkout("kv/").With("kv/a", "1");

        (await checkout.RunAsync(staging, "apply")).ExpectNoWrite(1, "[staging], but not \"dc1\"");
        (await checkout.RunAsync(staging, "apply -datacenter staging")).Expect(0, "[1/1] created kv/a");
    }

    [Fact]
    public async Task Diff_warns_of_a_misspelled_resource_and_hides_values()
    {
        await using var cluster = await TestCluster.StartAsync();
        using var checkout = new Checkout("policies/", "kv/")
            .With("policies/a.hcl", "# web\nservce \"web\" { policy = \"read\" }")
            .With("kv/a", "violet");

        var result = (await checkout.RunAsync(cluster, "diff")).Expect(2, "Warning: policies/a.hcl:2:", "\"servce\"");

        Assert.DoesNotContain("violet", result.Text, StringComparison.Ordinal);
        (await checkout.RunAsync(cluster, "diff -show-values")).Expect(2, "+violet");
    }

    [Fact]
    public async Task An_update_of_an_external_service_keeps_its_status_and_removes_an_omitted_check()
    {
        const string Up = """{"Name": "up", "ServiceID": "db-1", "Status": "passing"}""";
        await using var cluster = await TestCluster.StartAsync();
        using var checkout = new Checkout("external/").With(
            "external/db/db-1.json",
            External("db-1", 1, Up + """, {"Name": "old"}""")
        );
        await checkout.ConvergeAsync(cluster);

        await checkout
            .With("external/db/db-1.json", External("db-1", 2, """{"Name": "up", "ServiceID": "db-1"}"""))
            .ConvergeAsync(cluster);

        var check = Assert.Single(
            JsonNode.Parse(await cluster.CallAsync("GET", "/v1/health/node/db"))?.AsArray() ?? []
        );
        Assert.Equal("passing", $"{check?["Status"]}");
    }

    [Fact]
    public async Task Check_needs_no_cluster_and_skips_the_files_of_git_and_editors()
    {
        using var checkout = new Checkout(Everything).WithEachType();
        foreach (
            var path in (string[])
                [
                    ".git/config",
                    "README.md",
                    "config/README.md",
                    "config/a.hcl~",
                    "config/.a.hcl.swp",
                    "roles/.gitkeep",
                    "kv/.gitkeep",
                    "policies/read.hcl.orig",
                ]
        )
        {
            checkout.With(path, "{ not valid");
        }

        checkout.With("config/b.hcl", "\ufeff" + Defaults("web", "http").ReplaceLineEndings("\r\n"));

        Assert.Equal("The directory is valid. Objects: 15\n", (await checkout.RunAsync(null, "apply -check")).Text);
        (await checkout.Without("config/c.hcl").RunAsync(null, "apply -check")).Expect(
            1,
            "config/a.hcl: cannot create"
        );
        (await checkout.Without("policies/read.hcl").RunAsync(null, "apply -check")).Expect(
            1,
            "roles/ops.json: the role links to"
        );
    }
}
