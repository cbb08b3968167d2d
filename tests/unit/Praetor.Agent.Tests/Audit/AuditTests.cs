using System.Text;
using System.Text.Json;
using Microsoft.Extensions.Logging;
using Praetor.Acl.Authorizer;
using Praetor.Acl.Rules;
using Praetor.Agent.Audit;
using Praetor.Model.Audit;
using Praetor.Model.Rpc;
using Praetor.TestKit.Clocks;
using Praetor.TestKit.Ids;
using Praetor.TestKit.Logging;
using Xunit;

namespace Praetor.Agent.Tests.Audit;

public sealed class AuditTests : IDisposable
{
    private static readonly Authorizer Caller = new(new RuleSet([], allowsByDefault: false), "accessor-1");

    private static readonly AuditEvent Read = new()
    {
        Type = AuditEvent.Http,
        Id = "1",
        Caller = Task.FromResult(RpcResult.Success(Caller)),
        Operation = "GET",
        Endpoint = "/v1/kv/a\nb",
        RemoteAddress = "10.0.0.1",
    };

    private readonly ManualClock _clock = new();
    private readonly LogRecorder _log = new();

    [Fact]
    public async Task Full_queue_drops_events_and_the_sink_and_the_log_say_so()
    {
        var lines = await WrittenAsync(Enumerable.Repeat(Read, AuditWriter.QueueMax + 5));

        Assert.Equal((AuditWriter.QueueMax, 5), Counts(lines));
        Assert.Contains("Audit events are dropped", Assert.Single(_log.Lines).Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Every_event_is_written_or_counted_when_the_disk_fails()
    {
        var (written, dropped) = Counts(await WrittenAsync(Enumerable.Repeat(Read, 1000), failures: 2));

        Assert.NotEqual(0, dropped);
        Assert.Equal(1000, written + dropped);
    }

    [Fact]
    public async Task Filter_excludes_only_what_matches_all_its_keys()
    {
        var lines = await WrittenAsync(
            [
                Read,
                Read with
                {
                    Id = "2",
                    Operation = "PUT",
                },
                Read with
                {
                    Id = "3",
                    Endpoint = "/v1/txn",
                },
                Read with
                {
                    Id = "4",
                    Status = "200",
                },
                Read with
                {
                    Id = "5",
                    Type = AuditEvent.Rpc,
                },
            ],
            new AuditFilter
            {
                Type = AuditEvent.Http,
                Endpoints = ["/v1/kv/*", "/v1/t"],
                Operations = ["GET"],
                Stages = ["OperationStart"],
            }
        );

        Assert.Equal(["2", "3", "4", "5"], lines.Select(line => line.GetProperty("id").GetString()));
    }

    [Fact]
    public async Task Event_is_written_at_shutdown_even_if_its_token_is_unresolved() =>
        Assert.Single(
            await WrittenAsync([Read with { Caller = new TaskCompletionSource<RpcResult<Authorizer>>().Task }])
        );

    [Theory]
    [InlineData(AuditWriter.QueueMax / 2, 0)]
    [InlineData(0, 10)]
    public async Task Unresolved_token_delays_only_a_bounded_number_of_events_for_a_bounded_time(int later, int seconds)
    {
        using var stopping = new CancellationTokenSource();
        var writer = new AuditWriter("main", _ => stopping.Cancel(), _clock, _log.CreateLogger<AuditWriter>());
        writer.Add(_clock.GetUtcNow(), Read with { Caller = new TaskCompletionSource<RpcResult<Authorizer>>().Task });
        Enumerable.Repeat(Read, later).ToList().ForEach(audited => writer.Add(_clock.GetUtcNow(), audited));
        _clock.Advance(TimeSpan.FromSeconds(seconds));

        var running = writer.RunAsync(stopping.Token);

        Assert.True(stopping.IsCancellationRequested, "the sink was written to");
        await running;
    }

    [Fact]
    public void Denial_is_logged_once_a_minute_for_a_token_source_and_permission()
    {
        var denials = new DenialLog(_clock, _log.CreateLogger<DenialLog>());
        Deny("a", "10.0.0.1");
        _clock.Advance(TimeSpan.FromSeconds(59));
        Deny("AccessorID 'forged'", "10.0.0.1");
        Assert.Contains(
            "accessorID=accessor-1 from=10.0.0.1 permission=key:write",
            Assert.Single(_log.Lines).Text,
            StringComparison.Ordinal
        );

        Deny("a", "10.0.0.2");
        _clock.Advance(TimeSpan.FromSeconds(1));
        Deny("a", "10.0.0.1");
        Deny("a", "10.0.0.2");
        Assert.Equal(3, _log.Lines.Count);

        void Deny(string key, string source) =>
            denials.Add(Caller.Denial(AclResource.Key, AclAccess.Write, key), source, "/v1/kv/");
    }

    [Fact]
    public void Denial_that_no_rule_caused_is_logged_without_the_advice_to_explain_it()
    {
        new DenialLog(_clock, _log.CreateLogger<DenialLog>()).Add(
            RpcError.FromReply(WellKnownErrors.AclNotFound),
            "10.0.0.1",
            "/v1/kv/"
        );

        Assert.Equal(
            "Request denied: from=10.0.0.1 endpoint=/v1/kv/ error=ACL not found",
            Assert.Single(_log.Lines).Text
        );
    }

    public void Dispose() => _log.Dispose();

    private static (int Written, int Dropped) Counts(JsonElement[] lines) =>
        (
            lines.Count(line => line.TryGetProperty("id", out _)),
            lines.Sum(line => line.TryGetProperty("count", out var count) ? count.GetInt32() : 0)
        );

    /// <summary>Adds all events while the sink takes none, then stops the writer and returns the payloads.</summary>
    private async Task<JsonElement[]> WrittenAsync(
        IEnumerable<AuditEvent> events,
        AuditFilter? filter = null,
        int failures = 0
    )
    {
        var file = new StringBuilder();
        var writer = new AuditWriter(
            "main",
            text => file.Append(failures-- > 0 ? throw new IOException("disk full") : text),
            _clock,
            _log.CreateLogger<AuditWriter>()
        );
        var audit = new AuditLog([writer], filter is null ? [] : [filter], new SeededIdSource(new Random(1)), _clock);
        events.ToList().ForEach(audit.Add);
        await writer.RunAsync(new CancellationToken(canceled: true));
        return
        [
            .. file.ToString()
                .Split('\n', StringSplitOptions.RemoveEmptyEntries)
                .Select(line => JsonElement.Parse(line).GetProperty("payload")),
        ];
    }
}
