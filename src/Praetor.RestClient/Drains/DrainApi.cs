using Praetor.Model.AgentCommands;
using Praetor.Model.Drains;
using Praetor.Model.Json;
using Praetor.RestClient.Requests;

namespace Praetor.RestClient.Drains;

/// <summary>Calls the endpoints for draining an instance. An empty service ID stands for the agent's node.</summary>
public sealed class DrainApi(ApiTransport transport)
{
    public async Task<DrainState> ReadAsync(string serviceId, CancellationToken cancellationToken)
    {
        var request = ApiRequest.Get("/v1/praetor/drain").WithAny("service", serviceId);
        return (await transport.SendAsync(request, cancellationToken)).Record<DrainState>().Value;
    }

    /// <summary>Asks the leader for a drain, and waits until the catalog shows it.</summary>
    /// <returns>Why too few other instances would remain; null if the leader has admitted it.</returns>
    public async Task<string?> SubmitAsync(AgentCommand drain, CancellationToken cancellationToken)
    {
        var request = ApiRequest.Put("/v1/praetor/agent-command", GoJson.Encode(drain, GoJson.Compact));
        var response = await transport.SendAsync(request, cancellationToken);

        // Servers that forward an error put a prefix before it.
        foreach (var beginning in new[] { DrainTexts.MustWait, DrainTexts.TooFew })
        {
            if (response.Text.IndexOf(beginning, StringComparison.Ordinal) is >= 0 and var start)
            {
                return response.Text[start..].Trim();
            }
        }

        response.RequireOk();
        return null;
    }

    /// <summary>Runs the health checks now, and returns those that fail.</summary>
    public async Task<IReadOnlyList<FailingCheck>> RunChecksAsync(string serviceId, CancellationToken cancellationToken)
    {
        var request = ApiRequest.Put("/v1/praetor/drain/checks").WithAny("service", serviceId);
        return (await transport.SendAsync(request, cancellationToken)).List<FailingCheck>().Value;
    }
}
