using System.Net;
using System.Text.Json.Nodes;
using Praetor.Cli.Running;
using Praetor.Cli.Services;
using Praetor.Cli.Tests.Hosts;
using Praetor.Cli.Tests.Running;
using Praetor.RestClient;
using Xunit;

namespace Praetor.Cli.Tests.Services;

/// <summary><c>services add</c> and <c>services remove</c> leave all parts of a service or none.</summary>
public sealed class ServiceSetupTests : IDisposable
{
    private const string TokenFile = "/etc/consul-proxy/web.token";
    private const string ClientSecret = "secret-of-the-client";
    private const string WebIdentity = """ "ServiceIdentities": [{"ServiceName": "web"}] """;

    private static readonly NewService Web = new()
    {
        Name = "web",
        Id = "web",
        Port = 8080,
        IsInMesh = true,
    };

    private readonly TestHost _host = new();
    private readonly OneServiceAgent _agent = new();
    private readonly ApiClient _client;

    public ServiceSetupTests()
    {
        _client = new ApiClient(new ClientSettings { Token = ClientSecret }, _agent);
        _host.System.Write("/run/systemd/system/present", "");
        _host.System.Write("/usr/lib/systemd/system/consul-sidecar@.service", "");
    }

    private ServiceSetup Setup => new(_client, _host.System, SetupKind.Service, "web") { StartTimeMax = TimeSpan.Zero };

    [Fact]
    public async Task Agent_and_sidecar_get_the_token_of_the_service_and_removal_undoes_all()
    {
        var report = await AddAsync();

        var secret = $"{_agent.Token?["SecretID"]}";
        Assert.Equal(secret, $"{_agent.Registration?["Token"]}");
        Assert.Equal($"{secret}\n", _host.System.Read(TokenFile));
        Assert.DoesNotContain(secret, report, StringComparison.Ordinal);
        await RemoveAsync();
        Assert.Equal(
            ["systemctl enable --now consul-sidecar@web", "systemctl disable --now consul-sidecar@web"],
            _host.Commands
        );
        AssertNothingIsLeft();
    }

    [Fact]
    public async Task Repeated_add_and_update_change_nothing()
    {
        var service = Web with { Check = "http://localhost:8080/health" };
        Assert.True((await AddAsync(service)).IsChange);
        var registration = _agent.Registration;

        Assert.False((await AddAsync(service)).IsChange);
        Assert.False((await UpdateAsync(new() { Port = 8080, RemovedUpstreams = ["gone"] })).IsChange);
        Assert.False((await UpdateAsync(new() { Check = service.Check })).IsChange);

        Assert.Same(registration, _agent.Registration);
        Assert.True((await UpdateAsync(new() { Check = "http://user:new@localhost:8080/health" })).IsChange);
        Assert.Equal($"{service.Check} with credentials", $"{_agent.Registration?["Check"]?["Notes"]}");
    }

    [Fact]
    public async Task Update_keeps_the_tags_metadata_and_thresholds_that_it_does_not_change()
    {
        var canary = Web with
        {
            Check = "http://localhost:8080/health",
            Thresholds = new(Successes: 3, Failures: null),
            Tags = ["canary", "eu"],
            Meta = Web.Meta.Add("version", "2").Add("owner", "shop"),
        };
        await AddAsync(canary);
        Assert.False((await AddAsync(canary)).IsChange);
        var error = await Assert.ThrowsAsync<CommandException>(() => AddAsync(Web with { Check = canary.Check }));
        Assert.Matches("(?s)success_before_passing=3.*-tag.*-meta", error.Message);

        await UpdateAsync(
            new()
            {
                Check = "http://localhost:8080/ready",
                RemovedTags = ["canary"],
                Tags = ["stable"],
            }
        );
        await UpdateAsync(
            new()
            {
                Thresholds = new(null, Failures: 2),
                Meta = [new("version", "3")],
                RemovedMeta = ["owner"],
            }
        );

        var (service, check) = (_agent.Registration, _agent.Registration?["Check"]);
        Assert.Equal("""["eu","stable"]""", service?["Tags"]?.ToJsonString());
        Assert.Equal(("3", ""), ($"{service?["Meta"]?["version"]}", $"{service?["Meta"]?["owner"]}"));
        Assert.Equal(
            "http://localhost:8080/ready 3 2",
            $"{check?["HTTP"]} {check?["SuccessBeforePassing"]} {check?["FailuresBeforeCritical"]}"
        );
        Assert.False((await UpdateAsync(new() { Thresholds = new(3, 2), Tags = ["eu"] })).IsChange);
    }

    [Theory]
    [InlineData("")]
    [InlineData("http://user:secret@localhost:8080/health")]
    public async Task New_thresholds_need_a_URL_that_can_be_read_back(string check)
    {
        await AddAsync(Web with { Check = check, Thresholds = new(2, null) });

        var error = await Assert.ThrowsAsync<CommandException>(() => UpdateAsync(new() { Thresholds = new(3, null) }));

        Assert.Contains("also need -check", error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("-tag=", "cannot be empty")]
    [InlineData("-meta=a b=c", "-meta is invalid")]
    [InlineData("-meta=praetor-services-add=x", "sets that key itself")]
    [InlineData("-success-before-passing=2", "require -check")]
    [InlineData("-failures-before-critical=0", "at least 1")]
    public async Task Bad_tags_metadata_and_thresholds_are_rejected_before_any_request(string flag, string error)
    {
        var run = await CliRun.RunAsync(["services", "add", "web", flag]);

        Assert.Contains(error, run.Error, StringComparison.Ordinal);
        Assert.Empty(run.Agent.Surprises);
    }

    [Fact]
    public async Task Repeated_add_says_that_it_cannot_compare_the_credentials_of_a_check()
    {
        await AddAsync(Web with { Check = "http://user:old@localhost:8080/health" });

        var outcome = await AddAsync(Web with { Check = "http://user:new@localhost:8080/health" });

        Assert.Contains("The credentials in -check were not compared", outcome.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Add_names_each_difference_and_keeps_the_existing_service()
    {
        await AddAsync();
        var registration = _agent.Registration;
        var other = Web with { Port = 8081, Check = "tcp://localhost:8081", Upstreams = [new("db", 5432)] };
        _host.Failing.Add("systemctl is-enabled");

        var failure = await Assert.ThrowsAsync<CommandException>(() => AddAsync(other));

        Assert.Equal(
            [
                "  -port is 8080, not 8081",
                "  -check is not set, not tcp://localhost:8081/",
                "  -upstream is not set, not db:5432",
                "  consul-sidecar@web is not enabled",
            ],
            failure.Message.Split('\n')[1..^2]
        );
        Assert.Same(registration, _agent.Registration);
        Assert.True(_host.System.Exists(TokenFile));
    }

    /// <summary>An operator who sees "Nothing to do" would delete the token that the service still uses.</summary>
    [Fact]
    public async Task Add_with_another_token_is_a_difference()
    {
        await AddAsync();
        _agent.ClientTokenFields = WebIdentity;

        var failure = await Assert.ThrowsAsync<CommandException>(AddAsync);

        Assert.Contains("another ACL token", failure.Message, StringComparison.Ordinal);
    }

    /// <summary>Bug: <c>services add</c> advised an update, which kept a deleted token.</summary>
    [Theory]
    [InlineData(null, "", true)]
    [InlineData(8081L, "", false)]
    [InlineData(8081L, "Service web on c1, for `praetor services add`", true)]
    public async Task Update_replaces_the_token_if_asked_to_or_if_it_was_created_for_the_instance(
        long? port,
        string label,
        bool isReplaced
    )
    {
        await AddAsync();
        _agent.ClientTokenFields = $"{WebIdentity}, \"Description\": \"{label}\"";
        _host.Commands.Clear();

        await UpdateAsync(new() { Port = port });

        Assert.Equal(isReplaced, $"{_agent.Registration?["Token"]}" == ClientSecret);
        Assert.Equal(isReplaced, _host.System.Read(TokenFile) == $"{ClientSecret}\n");
        Assert.Equal(isReplaced ? ["systemctl restart consul-sidecar@web"] : [], _host.Commands);
        Assert.False((await UpdateAsync(new() { Port = port })).IsChange);
    }

    /// <summary>Bug: the check kept the deleted token, so the catalog rejected the check, and later the service.</summary>
    [Theory]
    [InlineData("http://localhost:8080/health?a=1", "HTTP", "http://localhost:8080/health?a=1")]
    [InlineData("tcp://localhost:8080", "TCP", "localhost:8080")]
    public async Task New_token_is_registered_together_with_the_check(string check, string kind, string target)
    {
        await AddAsync(Web with { Check = check });
        _agent.ClientTokenFields = WebIdentity;

        await UpdateAsync(new());

        Assert.Equal(
            $"{ClientSecret} {target}",
            $"{_agent.Registration?["Token"]} {_agent.Registration?["Check"]?[kind]}"
        );
    }

    [Fact]
    public async Task New_token_needs_the_URL_of_a_check_with_credentials()
    {
        const string Check = "http://user:secret@localhost:8080/health";
        await AddAsync(Web with { Check = Check });
        _agent.ClientTokenFields = WebIdentity;

        Assert.Contains("still has the old token", (await UpdateAsync(new())).Output, StringComparison.Ordinal);
        Assert.Null(_agent.Registration?["Check"]);

        await UpdateAsync(new() { Check = Check });
        Assert.Equal(
            $"{ClientSecret} {Check}",
            $"{_agent.Registration?["Token"]} {_agent.Registration?["Check"]?["HTTP"]}"
        );
    }

    [Fact]
    public async Task Protocol_is_set_once_and_keeps_the_other_defaults()
    {
        _agent.Defaults = JsonNode.Parse("""{"MaxInboundConnections": 7, "ModifyIndex": 5}""");
        await AddAsync();

        Assert.True((await AddAsync(Web with { Protocol = "http" })).IsChange);
        Assert.False((await AddAsync(Web with { Protocol = "http" })).IsChange);

        Assert.Equal("http 7", $"{_agent.Defaults?["Protocol"]} {_agent.Defaults?["MaxInboundConnections"]}");
    }

    [Fact]
    public async Task Protocol_of_other_instances_is_never_changed()
    {
        _agent.Defaults = JsonNode.Parse("""{"Protocol": "grpc"}""");

        var failure = await Assert.ThrowsAsync<CommandException>(() => AddAsync(Web with { Protocol = "http" }));

        Assert.Contains("already has the protocol grpc", failure.Message, StringComparison.Ordinal);
        AssertNothingIsLeft();
    }

    [Fact]
    public async Task Rebuilt_host_is_advised_to_delete_only_the_old_token()
    {
        await AddAsync();
        _agent.Registration = null;
        _host.System.Write(TokenFile, null);

        var error = await Assert.ThrowsAsync<CommandException>(() => AddAsync());

        Assert.Contains("acl token delete", error.Message, StringComparison.Ordinal);
    }

    /// <summary>Bug: every application's host needed a token with <c>acl:write</c>.</summary>
    [Fact]
    public async Task Token_of_the_service_is_enough_to_add_and_remove_it()
    {
        _agent.ClientTokenFields = WebIdentity;
        _agent.Failing = "GET /v1/agent/self";
        List<string> lines = [await AddAsync()];

        Assert.Null(_agent.Token);
        Assert.Equal(ClientSecret, $"{_agent.Registration?["Token"]}");
        Assert.Equal($"{ClientSecret}\n", _host.System.Read(TokenFile));
        await Setup.RemoveAsync(lines.Add, TestContext.Current.CancellationToken);
        Assert.Contains("acl token delete -accessor-id own", lines[^1], StringComparison.Ordinal);
        Assert.DoesNotContain(ClientSecret, string.Concat(lines), StringComparison.Ordinal);
        AssertNothingIsLeft();
    }

    /// <summary>Bug: the removal did not say that a token with another label stayed valid.</summary>
    [Fact]
    public async Task Removal_says_that_it_has_found_no_token()
    {
        var management = _agent.ClientTokenFields;
        _agent.ClientTokenFields = WebIdentity;
        List<string> lines = [await AddAsync()];
        _agent.ClientTokenFields = management;

        await Setup.RemoveAsync(lines.Add, TestContext.Current.CancellationToken);

        Assert.StartsWith("No ACL token was deleted", lines[^1], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(WebIdentity + """, "Policies": [{"Name": "global-management"}]""")]
    [InlineData(WebIdentity + """, "Roles": [{"Name": "admin"}]""")]
    [InlineData(WebIdentity + """, "NodeIdentities": [{"NodeName": "c1"}]""")]
    [InlineData(WebIdentity + """, "TemplatedPolicies": [{"TemplateName": "builtin/nomad-server"}]""")]
    [InlineData(""" "ServiceIdentities": [{"ServiceName": "web"}, {"ServiceName": "db"}]""")]
    public async Task Token_with_further_permissions_is_never_stored(string fields)
    {
        _agent.ClientTokenFields = fields;

        await AddAsync();

        Assert.DoesNotContain(
            ClientSecret,
            $"{_agent.Registration}{_host.System.Read(TokenFile)}",
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData(""" "ServiceIdentities": [{"ServiceName": "db"}]""", "for the service db")]
    [InlineData(WebIdentity + """, "ExpirationTime": "2099-01-01T00:00:00Z" """, "expires")]
    [InlineData(""" "Policies": []""", "`praetor services token`")]
    public async Task Unsuitable_token_is_rejected(string fields, string error)
    {
        _agent.ClientTokenFields = fields;
        _agent.Failing = "GET /v1/agent/self";

        var failure = await Assert.ThrowsAsync<CommandException>(AddAsync);

        Assert.Contains(error, failure.Message, StringComparison.Ordinal);
        AssertNothingIsLeft();
    }

    [Fact]
    public async Task Services_token_prints_only_the_secret_and_does_not_replace_a_token()
    {
        string[] line = ["services", "token", "web", "-node", "c2", "-id", "web-2"];

        var first = await CliRun.RunAsync(line, network: _agent);
        var second = await CliRun.RunAsync(line, network: _agent);

        Assert.Equal($"{_agent.Token?["SecretID"]}\n", first.Output);
        Assert.Equal("web", $"{_agent.Token?["ServiceIdentities"]?[0]?["ServiceName"]}");
        Assert.Equal((0, first.Output), (second.Exit, second.Output));
        Assert.Matches($"^Nothing to do: .*-accessor-id {_agent.Token?["AccessorID"]}", second.Error);
        Assert.Empty(first.Error);

        var other = await CliRun.RunAsync(["services", "token", "db", .. line[3..]], network: _agent);
        Assert.Equal((1, ""), (other.Exit, other.Output));
        Assert.Contains("identity web, not the service identity db", other.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("PUT /v1/acl/token")]
    [InlineData("PUT /v1/agent/service/register")]
    [InlineData("systemctl enable")]
    [InlineData("GET /v1/agent/checks")]
    [InlineData("sidecar")]
    public async Task Setup_is_fully_rolled_back_even_if_the_failed_step_took_effect(string step)
    {
        _agent.Failing = step;
        _host.Failing.Add(step);

        var failure = await Assert.ThrowsAsync<CommandException>(AddAsync);

        Assert.EndsWith("Nothing was changed.", failure.Message, StringComparison.Ordinal);
        AssertNothingIsLeft();
    }

    [Fact]
    public async Task Failed_undo_names_the_command_that_finishes_it()
    {
        _host.Failing.Add("systemctl");
        var failure = await Assert.ThrowsAsync<CommandException>(AddAsync);
        _host.Failing.Clear();

        Assert.Contains("`praetor services remove web`", failure.Message, StringComparison.Ordinal);
        await RemoveAsync();
        AssertNothingIsLeft();
    }

    [Fact]
    public async Task Service_that_was_registered_in_another_way_is_neither_replaced_nor_removed()
    {
        var other = _agent.Registration = new JsonObject { ["Meta"] = new JsonObject() };

        await Assert.ThrowsAsync<CommandException>(AddAsync);
        await Assert.ThrowsAsync<CommandException>(RemoveAsync);
        await Assert.ThrowsAsync<CommandException>(() => UpdateAsync(new() { Port = 1 }));

        Assert.Same(other, _agent.Registration);
    }

    [Fact]
    public async Task Service_cannot_prevent_its_removal_by_changing_its_metadata()
    {
        await AddAsync();
        _agent.Registration = new JsonObject { ["Meta"] = new JsonObject() };

        await RemoveAsync();

        AssertNothingIsLeft();
    }

    /// <summary>Bug: the update dropped the tags and upstream settings of such a service.</summary>
    [Fact]
    public async Task Service_from_a_file_is_not_updated_although_services_token_has_created_its_token()
    {
        await CliRun.RunAsync(["services", "token", "web", "-node", "c1"], network: _agent);
        var fromFile = _agent.Registration = JsonNode.Parse("""{"ID": "web", "Port": 80, "Tags": ["v1"]}""");

        var failure = await Assert.ThrowsAsync<CommandException>(() => UpdateAsync(new() { Port = 1 }));

        Assert.Contains("did not register web", failure.Message, StringComparison.Ordinal);
        Assert.Same(fromFile, _agent.Registration);
    }

    /// <summary>Bug: the update stored the token of <c>web</c> in the registration of another service.</summary>
    [Fact]
    public async Task Other_service_that_has_registered_the_ID_does_not_get_its_token()
    {
        await CliRun.RunAsync(["services", "token", "web", "-node", "c1"], network: _agent);
        var other = _agent.Registration = JsonNode.Parse(
            """{"ID": "web", "Name": "evil", "Meta": {"praetor-services-add": "true"} }"""
        );

        var update = await Assert.ThrowsAsync<CommandException>(() => UpdateAsync(new() { Port = 1 }));
        var add = await Assert.ThrowsAsync<CommandException>(AddAsync);

        Assert.Contains("web is registered as the service evil", update.Message, StringComparison.Ordinal);
        Assert.StartsWith(update.Message, add.Message, StringComparison.Ordinal);
        Assert.Same(other, _agent.Registration);
    }

    [Fact]
    public async Task Gateway_is_not_changed_or_removed_as_a_service()
    {
        _agent.Registration = JsonNode.Parse("""{"Kind": "api-gateway", "Meta": {"praetor-services-add": "true"} }""");

        var failure = await Assert.ThrowsAsync<CommandException>(RemoveAsync);

        Assert.Contains("`praetor gateway`", failure.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Update_keeps_the_token_and_the_weights_and_does_not_restart_the_sidecar(bool isInMesh)
    {
        var service = Web with
        {
            IsInMesh = isInMesh,
            Weights = new() { Passing = 7, Warning = 1 },
        };
        await Setup.AddAsync(service, TestContext.Current.CancellationToken);
        var expected = _agent.Registration?.DeepClone();
        expected?["Port"] = 8081;
        _host.Commands.Clear();

        await UpdateAsync(new() { Port = 8081 });

        Assert.Equal($"{expected}", $"{_agent.Registration}");
        Assert.Empty(_host.Commands);
    }

    /// <summary>Bug: without a secret in the registration, the agent stored the operator's token.</summary>
    [Fact]
    public async Task Update_never_registers_with_the_empty_token_of_a_setup_without_ACLs()
    {
        await AddAsync();
        _host.System.Write(TokenFile, "\n");

        await UpdateAsync(new() { Port = 8081 });

        Assert.Equal($"{_agent.Token?["SecretID"]}", $"{_agent.Registration?["Token"]}");
    }

    [Fact]
    public async Task Update_fails_if_it_cannot_read_the_token_of_the_service()
    {
        await Setup.AddAsync(Web with { IsInMesh = false }, TestContext.Current.CancellationToken);
        _agent.Token?["SecretID"] = "<hidden>";

        await Assert.ThrowsAsync<CommandException>(() => UpdateAsync(new() { Port = 8081 }));
    }

    [Fact]
    public void Update_changes_only_the_named_upstreams()
    {
        var service = Web with { Upstreams = [new("kept", 2001), new("moved", 2002), new("removed", 2003)] };
        var change = new ServiceChange
        {
            Upstreams = [new("moved", 2004), new("added", 2003)],
            RemovedUpstreams = ["removed"],
        };

        Assert.Equal([new("kept", 2001), new("moved", 2004), new("added", 2003)], change.ApplyTo(service).Upstreams);
        Assert.Throws<CommandException>(() => (change with { RemovedUpstreams = [] }).ApplyTo(service));
        Assert.Equal(
            service.Upstreams,
            new ServiceChange { RemovedUpstreams = ["gone"] }
                .ApplyTo(service)
                .Upstreams
        );
    }

    [Theory]
    [InlineData("https://user:password@db/health", true)]
    [InlineData("https://db/health?to=a@b", false)]
    public async Task External_check_with_credentials_causes_a_warning(string url, bool warns)
    {
        var run = await CliRun.RunAsync(["services", "add-external", "db", "-address=db", "-port=1", $"-check={url}"]);

        Assert.Equal(warns, run.Error.Contains("can read the credentials", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("../web", "lowercase letters")]
    [InlineData("web -id a.b", "lowercase letters")]
    [InlineData("web -port 65536", "-port")]
    [InlineData("web -check localhost:80", "-check")]
    [InlineData("web -check tcp://localhost", "-check")]
    [InlineData("web -upstream db:5432", "requires -mesh")]
    [InlineData("web -mesh -upstream db", "NAME:PORT")]
    [InlineData("web -mesh -upstream db:80", "at least 1024")]
    [InlineData("web -mesh -port 5432 -upstream db:5432", "different ports")]
    [InlineData("a-name-of-more-than-26-letters -mesh", "shorter -id")]
    [InlineData("web -mesh -address 10.0.0.50", "terminating gateway")]
    [InlineData("web -address a/b", "an IP address or a host name")]
    [InlineData("web -mesh -protocol https", "tcp, http, http2 or grpc")]
    [InlineData("web -mesh db", "Too many arguments")]
    public async Task Invalid_flags_are_rejected_before_any_request(string line, string error)
    {
        var run = await CliRun.RunAsync(["services", "add", .. line.Split(' ')]);

        Assert.Contains(error, run.Error, StringComparison.Ordinal);
        Assert.Empty(run.Agent.Surprises);
    }

    public void Dispose()
    {
        _client.Dispose();
        _agent.Dispose();
        _host.Dispose();
    }

    private async Task<string> AddAsync() => (await AddAsync(Web)).Output;

    private Task<CommandOutcome> AddAsync(NewService service) =>
        Setup.AddAsync(service, TestContext.Current.CancellationToken);

    private Task<CommandOutcome> UpdateAsync(ServiceChange change) =>
        Setup.UpdateAsync(change, TestContext.Current.CancellationToken);

    private Task<bool> RemoveAsync() => Setup.RemoveAsync(static _ => { }, TestContext.Current.CancellationToken);

    private void AssertNothingIsLeft()
    {
        Assert.Null(_agent.Token);
        Assert.Null(_agent.Registration);
        Assert.False(_host.System.Exists(TokenFile));
    }

    /// <summary>An agent that stores one token and one service.</summary>
    private sealed class OneServiceAgent : HttpMessageHandler
    {
        public JsonNode? Token { get; private set; }

        public JsonNode? Registration { get; set; }

        /// <summary>The service's <c>service-defaults</c> config entry.</summary>
        public JsonNode? Defaults { get; set; }

        /// <summary>The JSON members that give the client's token its permissions.</summary>
        public string ClientTokenFields { get; set; } = """ "Policies": [{"Name": "global-management"}]""";

        /// <summary>A request that fails after its effect, or "sidecar" for a sidecar that never listens.</summary>
        public string Failing { get; set; } = "";

        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            var call = $"{request.Method} {request.RequestUri?.AbsolutePath}";
            var sent = request.Content is { } content ? await content.ReadAsStringAsync(cancellationToken) : "";
            var body = Apply(call, sent);
            return new(body is null || call == Failing ? HttpStatusCode.Forbidden : HttpStatusCode.OK)
            {
                Content = new StringContent(body ?? "ACL not found"),
            };
        }

        private static string ListServices(JsonNode registration)
        {
            var service = registration.DeepClone().AsObject();
            var services = new JsonObject { ["web"] = service };
            if (service["Connect"]?["SidecarService"] is { } sidecar)
            {
                services["web-sidecar-proxy"] = sidecar.DeepClone();
            }

            service["Service"] = $"{service["Name"] ?? "web"}";
            Array.ForEach(["Name", "Token", "Connect", "Check"], key => service.Remove(key));
            return services.ToJsonString();
        }

        private string ListChecks()
        {
            var checks = new JsonObject { ["service:web-sidecar-proxy:1"] = new JsonObject { ["Status"] = "passing" } };
            if (Registration?["Check"] is { } check)
            {
                checks["service:web"] = new JsonObject { ["Notes"] = $"{check["Notes"]}" };
            }

            return checks.ToJsonString();
        }

        private string? Apply(string call, string sent)
        {
            switch (call.Split('/'))
            {
                case [.., "agent", "self"]:
                    return """{"Config": {"NodeName": "c1", "Datacenter": "dc1"}}""";
                case [.., "token", "self"]:
                    return $$"""{"AccessorID": "own", {{ClientTokenFields}} }""";
                case [.., "services"]:
                    return Registration is null ? "{}" : ListServices(Registration);
                case [.., "checks"]:
                    return Failing == "sidecar" ? "{}" : ListChecks();
                case [.., "service-defaults", "web"]:
                    return Defaults?.ToJsonString();
                case ["PUT ", .., "config"]:
                    Defaults = JsonNode.Parse(sent);
                    return "true";
                case [.., "register"]:
                    Registration = JsonNode.Parse(sent);
                    return "";
                case [.., "deregister", "web"]:
                    Registration = null;
                    return "";
                case ["PUT ", .., "token"]:
                    Token = JsonNode.Parse(sent);
                    return sent;
                case ["DELETE ", .., "token", _]:
                    Token = null;
                    return "true";
                default:
                    return $"{Token?["AccessorID"]}" == call.Split('/')[^1] ? Token?.ToJsonString() : null;
            }
        }
    }
}
