using System.IO.Compression;
using System.Threading.Channels;
using Praetor.Model.Acl;
using Praetor.Model.Catalog;
using Praetor.Model.ExternalChecks;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Model.Services;
using Praetor.Model.Settings;
using Praetor.Model.Transactions;
using Praetor.Model.Versions;
using Praetor.Server.ExternalChecks;
using Praetor.Server.Tests.Running;
using Xunit;

namespace Praetor.Server.Tests.ExternalChecks;

public sealed class ExternalCheckServerTests : IAsyncLifetime
{
    private const string Management = "11111111-2222-4333-8444-555555555555";
    private const string WritesService = """service "db" { policy = "write" }""";

    private static readonly HealthCheck Check = ExternalCheckCoreTests.Check;
    private static readonly RegisterRequest Registration = ExternalCheckCoreTests.Registration with
    {
        Token = Management,
    };

    private readonly HeldProber _prober = new();
    private RunningServer _server = null!; // Set before each test.
    private int _policies;

    [Theory]
    [InlineData("register", true)]
    [InlineData("register", false)]
    [InlineData(TxnVerb.Set, true)]
    [InlineData(TxnVerb.Set, false)]
    [InlineData(TxnVerb.Cas, true)]
    public async Task New_definition_needs_node_write_while_the_feature_is_on(string verb, bool isExternal)
    {
        await _server.CallAsync(
            CatalogMethods.Register,
            isExternal ? Registration : Registration with { NodeMeta = null }
        );
        var service = await CreateTokenAsync(WritesService);
        var owner = await CreateTokenAsync(WritesService + """ node "ext" { policy = "write" }""");
        Assert.Null(await WriteAsync(verb, Check with { CheckID = "before" }, service));

        await AllowAsync("10.1.0.0/16");

        foreach (
            var check in new[]
            {
                Check with
                {
                    Definition = new(),
                },
                Check with
                {
                    CheckID = "new",
                },
                Check with
                {
                    Definition = Check.Definition with { Body = "x" },
                },
            }
        )
        {
            Assert.Contains("node:write", await WriteAsync(verb, check, service), StringComparison.Ordinal);
        }

        Assert.Null(await WriteAsync(verb, Check with { CheckID = "new" }, owner));
        Assert.Null(await WriteAsync(TxnVerb.Set, Check with { Status = HealthStatus.Warning }, service));
    }

    [Fact]
    public async Task Service_token_cannot_make_a_node_external()
    {
        await _server.CallAsync(CatalogMethods.Register, Registration with { NodeMeta = null });
        var request = Registration with { Token = await CreateTokenAsync(WritesService) };

        Assert.NotNull((await _server.TryAsync(CatalogMethods.Register, request)).Error);
        await _server.CallAsync(CatalogMethods.Register, request with { SkipNodeUpdate = true });

        Assert.False(Assert.Single((await GetReportAsync(Management)).Checks ?? []).External);
    }

    [Fact]
    public async Task Report_says_that_it_hides_unreadable_definitions()
    {
        Assert.True(
            await GetReportAsync(Management)
                is { Filtered: false, Checks: [{ Target: "TCP 10.1.0.5:5432", External: true }] }
        );
        Assert.True(
            await GetReportAsync(await CreateTokenAsync("operator = \"read\"")) is { Filtered: true, Checks: [] }
        );
    }

    [Fact]
    public async Task Changing_the_allowed_networks_cancels_the_running_probe_and_applies_to_the_next_probe()
    {
        using var timeout = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        await AllowAsync("10.0.0.0/8");
        var first = await _prober.Probes.Reader.ReadAsync(timeout.Token);

        await AllowAsync("10.1.0.0/16");
        var second = await _prober.Probes.Reader.ReadAsync(timeout.Token);

        Assert.True(first.Result.Task.IsCanceled);
        Assert.Equal("10.1.0.0/16", Assert.Single(second.Networks.Allowed).ToString());
        Assert.NotEmpty(second.Networks.Servers);
        Assert.Equal(HealthStatus.Passing, await GetStatusAsync());
    }

    [Fact]
    public async Task Failure_is_stored_even_if_the_state_quota_is_full()
    {
        using var timeout = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        await _server.CallAsync(
            CatalogMethods.Register,
            Registration with
            {
                Check = Check with { Output = "Success" },
            }
        );
        await AllowAsync("10.1.0.0/16");
        _server.LimitState(1);

        (await _prober.Probes.Reader.ReadAsync(timeout.Token)).Result.SetResult(
            new(HealthStatus.Critical, new('x', 1000))
        );
        await _prober.Probes.Reader.ReadAsync(timeout.Token);

        Assert.Equal(HealthStatus.Critical, await GetStatusAsync());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task First_pass_is_stored_until_the_check_changes_or_the_feature_is_turned_off(bool isTurnedOff)
    {
        using var timeout = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        await _server.CallAsync(CatalogMethods.Register, Registration with { Check = ExternalCheckCoreTests.Expiring });
        await AllowAsync("10.1.0.0/16");
        (await _prober.Probes.Reader.ReadAsync(timeout.Token)).Result.SetResult(new(HealthStatus.Passing, ""));
        await _prober.Probes.Reader.ReadAsync(timeout.Token);
        Assert.True(await HasPassRecordAsync());

        await (isTurnedOff ? AllowAsync() : _server.CallAsync(CatalogMethods.Register, Registration));

        while (await HasPassRecordAsync())
        {
            Assert.False(timeout.IsCancellationRequested, "The leader did not delete the record.");
        }
    }

    [Theory]
    [InlineData("nothing", HealthStatus.Passing)]
    [InlineData("status", HealthStatus.Warning)]
    [InlineData("definition", HealthStatus.Critical)]
    [InlineData("metadata", HealthStatus.Critical)]
    [InlineData("off", HealthStatus.Critical)]
    public async Task Unchanged_check_that_is_registered_without_a_status_keeps_its_result(
        string change,
        string expected
    )
    {
        await AllowAsync(change == "off" ? [] : ["10.1.0.0/16"]);
        var check = Check with
        {
            Status = change == "status" ? HealthStatus.Warning : "",
            Definition = Check.Definition with { TcpUseTls = change == "definition" },
        };

        await _server.CallAsync(
            CatalogMethods.Register,
            Registration with
            {
                Check = check,
                NodeMeta = change == "metadata" ? null : Registration.NodeMeta,
            }
        );

        Assert.Equal(expected, await GetStatusAsync());
    }

    [Fact]
    public async Task External_checks_and_a_cluster_version_held_for_Consul_are_mutually_exclusive()
    {
        var hold = new VersionHoldRequest
        {
            Token = Management,
            IsHeld = true,
            Version = ClusterVersions.Consul,
        };
        await AllowAsync("10.1.0.0/16");
        Assert.Equal(["external-checks", "ext/port"], await ListObstaclesAsync());
        Assert.NotNull((await _server.TryAsync(VersionMethods.Hold, hold)).Error);

        await AllowAsync();
        Assert.Empty(await ListObstaclesAsync());
        await _server.CallAsync(VersionMethods.Hold, hold);

        var rejection = await Assert.ThrowsAsync<InvalidOperationException>(() => AllowAsync("10.1.0.0/16"));
        Assert.Contains("external checks", rejection.Message, StringComparison.Ordinal);
    }

    public async ValueTask InitializeAsync()
    {
        _server = await RunningServer.StartEncryptedAsync(
            RunningServer.Settings with
            {
                Acl = new()
                {
                    Enabled = true,
                    DefaultPolicy = "deny",
                    InitialManagement = Management,
                },
            },
            seams => seams with { Prober = _prober }
        );
        await _server.AwaitFirstRoundAsync(Management);
        await _server.CallAsync(CatalogMethods.Register, Registration);
    }

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    private Task<EmptyReply> AllowAsync(params string[] networks) =>
        _server.CallAsync(
            SettingsMethods.SetExternalChecks,
            new()
            {
                Token = Management,
                Setting = new() { Networks = networks },
            }
        );

    private async Task<ExternalCheckReport> GetReportAsync(string token) =>
        (await _server.CallAsync(SettingsMethods.GetExternalChecks, new() { Token = token })).Report;

    private async Task<bool> HasPassRecordAsync()
    {
        using var archive = new MemoryStream(await _server.SaveAsync(Management));
        using var reader = new StreamReader(new GZipStream(archive, CompressionMode.Decompress));
        var state = await reader.ReadToEndAsync(TestContext.Current.CancellationToken);
        return state.Contains(PassRecords.KeyPrefix, StringComparison.Ordinal);
    }

    private async Task<string?> GetStatusAsync() =>
        (await _server.CallAsync(HealthMethods.NodeChecks, new() { Token = Management, Node = "ext" }))
            .HealthChecks
            ?[0]
            .Status;

    private async Task<IEnumerable<string>> ListObstaclesAsync() =>
        (
            (await _server.CallAsync(VerificationMethods.DowngradeReport, new() { Token = Management })).Obstacles ?? []
        ).Select(static it => it.Name);

    private async Task<string?> WriteAsync(string verb, HealthCheck check, string token)
    {
        if (verb == "register")
        {
            var request = Registration with { Token = token, SkipNodeUpdate = true, Check = check };
            return (await _server.TryAsync(CatalogMethods.Register, request)).Error?.Text;
        }

        var operation = new TxnOp
        {
            Check = new() { Verb = verb, Check = check },
        };
        var response = await _server.CallAsync(TxnMethods.Apply, new() { Token = token, Ops = [operation] });
        return response.Errors is [var error] ? error.What : null;
    }

    private async Task<string> CreateTokenAsync(string rules)
    {
        var policy = new AclPolicy { Name = $"policy-{++_policies}", Rules = rules };
        await _server.CallAsync(AclMethods.PolicySet, new() { Token = Management, Policy = policy });
        var token = new AclToken { Policies = [new() { Name = policy.Name }] };
        return (
            await _server.CallAsync(
                AclMethods.TokenSet,
                new()
                {
                    Token = Management,
                    AclToken = token,
                    Create = true,
                }
            )
        ).SecretID;
    }

    private sealed record HeldProbe(ProbeNetworks Networks, TaskCompletionSource<ExternalResult> Result);

    /// <summary>Holds each probe until the test gives it a result.</summary>
    private sealed class HeldProber : IExternalProber
    {
        public Channel<HeldProbe> Probes { get; } = Channel.CreateUnbounded<HeldProbe>();

        public int ConcurrencyMax => 1;

        public Task<ExternalResult> ProbeAsync(
            CheckType check,
            ProbeNetworks networks,
            CancellationToken cancellationToken
        )
        {
            var probe = new HeldProbe(networks, new(TaskCreationOptions.RunContinuationsAsynchronously));
            cancellationToken.Register(() => probe.Result.TrySetCanceled(cancellationToken));
            Probes.Writer.TryWrite(probe);
            return probe.Result.Task;
        }
    }
}
