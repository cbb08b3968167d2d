using Microsoft.Extensions.Logging;
using Praetor.Http.Exchanges;
using Praetor.Http.Routing;
using Praetor.Model.Rpc;
using Praetor.TestKit.Logging;
using Xunit;

namespace Praetor.Http.Tests.Serving;

/// <summary>Bug: a request that failed was not logged at any level.</summary>
public sealed class RequestLogTests
{
    private const string Secret = "7c1f0c52-4a7e-4d3b-8d9a-6a3b2c116b1d";

    [Fact]
    public async Task Failed_request_is_logged_with_its_error()
    {
        var lines = await LinesAsync(RpcError.NoLeader, "/v1/kv/a?dc=dc2&stale");

        Assert.Equal([LogLevel.Error, LogLevel.Debug], lines.Select(static line => line.Level));
        Assert.StartsWith(
            "Request error: method=GET url=/v1/kv/a?dc=dc2&stale from=127.0.0.1 error=No cluster leader",
            lines[0].Text,
            StringComparison.Ordinal
        );
        Assert.StartsWith(
            "Request finished: method=GET url=/v1/kv/a?dc=dc2&stale from=127.0.0.1 latency=",
            lines[1].Text,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData(RpcErrorCode.PermissionDenied)]
    [InlineData(RpcErrorCode.NotFound)]
    public async Task Denial_and_missing_object_are_not_errors(RpcErrorCode code)
    {
        var lines = await LinesAsync(new RpcError(code, "no"), "/v1/kv/a");

        Assert.Equal(LogLevel.Debug, Assert.Single(lines).Level);
    }

    [Theory]
    [InlineData($"/v1/kv/a?token={Secret}")]
    [InlineData($"/v1/kv/a?Token={Secret}")]
    [InlineData($"/v1/kv/{Secret}?token={Secret}")]
    [InlineData($"/v1/acl/token/{Secret}")]
    public async Task Lines_have_no_secret(string target)
    {
        var lines = await LinesAsync(RpcError.Invalid($"bad: {Secret}"), target);

        Assert.Equal(2, lines.Count);
        Assert.All(lines, static line => Assert.DoesNotContain(Secret, line.Text, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Logging_of_errors_is_rate_limited()
    {
        var lines = await LinesAsync(RpcError.NoLeader, [.. Enumerable.Repeat("/v1/kv/a", 200)]);

        Assert.InRange(lines.Count(static line => line.Level == LogLevel.Error), 1, 100);
    }

    [Fact]
    public async Task Response_that_was_aborted_is_logged_with_the_reason()
    {
        using var log = new LogRecorder();
        await using (
            var server = await RunningServer.StartAsync(
                [new("GET /v1/snapshot", Scope.Namespace, "", AbortAsync)],
                loggers: log
            )
        )
        {
            await Assert.ThrowsAsync<HttpRequestException>(() => server.Client.GetAsync("/v1/snapshot"));
        }

        Assert.Contains(log.Lines, static line => line.Text.Contains("error=no progress", StringComparison.Ordinal));

        static ValueTask AbortAsync(ApiExchange exchange)
        {
            exchange.AbortReason = "no progress";
            exchange.Abort();
            return ValueTask.CompletedTask;
        }
    }

    private static async Task<List<RecordedLine>> LinesAsync(RpcError error, params string[] targets)
    {
        using var log = new LogRecorder();
        Route[] routes =
        [
            new("GET /v1/kv/", Scope.Namespace, "", FailAsync),
            new("GET /v1/acl/token/", Scope.Namespace, "", FailAsync),
        ];
        // A request is logged after its response; the server has logged all when it has stopped.
        await using (var server = await RunningServer.StartAsync(routes, loggers: log))
        {
            foreach (var target in targets)
            {
                using var response = await server.Client.GetAsync(target);
            }
        }

        return [.. log.Lines.Where(static line => line.Text.StartsWith("Request ", StringComparison.Ordinal))];

        ValueTask FailAsync(ApiExchange exchange) => exchange.RespondWithErrorAsync(error);
    }
}
