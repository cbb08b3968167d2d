using System.Text;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;
using Praetor.Foundation.Logging;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;

namespace Praetor.Http.Agent;

/// <summary>The agent's log as it is written: <c>/v1/agent/monitor</c>.</summary>
internal sealed class AgentMonitorEndpoints(ApiAgent agent)
{
    private const string LossText = "The client reads too slowly, lines are missing here";

    private readonly AgentPermissions _permissions = new(agent);

    public IEnumerable<Route> Routes => [new("GET /v1/agent/monitor", Scope.Global, "loglevel logjson", MonitorAsync)];

    private async ValueTask MonitorAsync(ApiExchange exchange)
    {
        if (!await _permissions.MayReadLogAsync(exchange))
        {
            return;
        }

        var name = exchange.Query.Get("loglevel");
        if ((name.Length == 0 ? LogLevel.Information : LogLevels.Find(name)) is not { } levelMin)
        {
            await exchange.RespondBadRequestAsync($"Unknown log level: {name}");
            return;
        }

        using var log = agent.Process.SubscribeToLog(levelMin, exchange.Query.Has("logjson"));
        var response = exchange.OpenResponse(StatusCodes.Status200OK, contentType: null);
        // The client gets the headers before the first line.
        await response.FlushAsync(exchange.Aborted);
        await _permissions.StreamAsync(exchange, ended => SendLinesAsync(exchange, log, response, ended));
    }

    private static async ValueTask SendLinesAsync(
        ApiExchange exchange,
        LogSubscription log,
        Stream response,
        CancellationToken ended
    )
    {
        while (await log.Lines.WaitToReadAsync(ended))
        {
            while (!ended.IsCancellationRequested && log.Lines.TryRead(out var line))
            {
                await response.WriteAsync(Encoding.UTF8.GetBytes(line), exchange.Aborted);
            }

            if (log.TakeDropped() is > 0 and var dropped)
            {
                await response.WriteAsync(Encoding.UTF8.GetBytes(LossNote(dropped, log.AsJson)), exchange.Aborted);
            }

            await response.FlushAsync(exchange.Aborted);
        }
    }

    /// <summary>Formats the warning that replaces dropped log lines.</summary>
    private static string LossNote(long dropped, bool asJson) =>
        asJson
            ? $$"""{"@level":"warn","@message":"{{LossText}}","@module":"agent","dropped":{{dropped}}}""" + "\n"
            : $"[WARN]  agent: {LossText}: dropped={dropped}\n";
}
