using System.Text;
using System.Text.Json.Nodes;
using Microsoft.Extensions.Logging;
using Praetor.Foundation.Loops;
using Praetor.Registrator.Services;
using Praetor.RestClient;
using Praetor.RestClient.Agents;

namespace Praetor.Registrator.Sync;

/// <summary>Sends requests to the agent, each with a timeout. Only one task may call it at a time.</summary>
internal sealed class AgentWriter(AgentApi agent, TimeProvider time, ILogger logger)
{
    // An agent without a leader holds a registration for seven seconds.
    private static readonly TimeSpan ResponseTimeout = TimeSpan.FromSeconds(30);

    // Back off, because each rejection logs an error on the agent, and most causes need an operator to fix them.
    private static readonly Backoff Repeats = new(TimeSpan.FromSeconds(2), TimeSpan.FromMinutes(1));

    // The last round's rejected changes and all of its registrations. Registrations are included because the agent
    // accepts some without storing them as they were sent, such as a check with a TTL of zero.
    private Dictionary<ServiceChange, Attempt> _attempts = [];

    /// <summary>
    /// Sends the changes in order. A change that is rejected or has no effect is reported in the notes, and a later
    /// call retries it with backoff.
    /// </summary>
    /// <returns>Whether the agent has accepted all removals.</returns>
    /// <exception cref="ApiException">The agent does not respond.</exception>
    public async Task<bool> ApplyAsync(List<ServiceChange> changes, List<string> notes, CancellationToken stopping)
    {
        Dictionary<ServiceChange, Attempt> attempts = [];
        foreach (var change in changes)
        {
            var last = _attempts.GetValueOrDefault(change);
            if (last is not null && time.GetElapsedTime(last.At) < Repeats.After(last.Count))
            {
                attempts[change] = last;
                continue;
            }

            var fault = await ValidateAsync(change, stopping);
            if (fault is not null || change is ServiceChange.Register)
            {
                var note = fault ?? (last is { IsAccepted: true } ? NotKept(change) : null);
                attempts[change] = new Attempt(fault is null, note, (last?.Count ?? 0) + 1, time.GetTimestamp());
            }
        }

        _attempts = attempts;
        notes.AddRange(attempts.Values.Select(static it => it.Note).OfType<string>());
        return !attempts.Keys.Any(static it => it is ServiceChange.Deregister);
    }

    /// <summary>Sends one request with a timeout.</summary>
    /// <exception cref="ApiException">The request fails, is rejected or times out.</exception>
    public async Task<T> RequestAsync<T>(Func<CancellationToken, Task<T>> request, CancellationToken stopping)
    {
        using var limit = new ResettableTimeout(ResponseTimeout, time, stopping);
        try
        {
            return await request(limit.Token);
        }
        catch (OperationCanceledException) when (limit.IsOver)
        {
            throw new ApiException("the request timed out");
        }
    }

    private async Task<string?> ValidateAsync(ServiceChange change, CancellationToken stopping)
    {
        try
        {
            if (await RequestAsync(limit => SendAsync(change, limit), stopping) is { } done)
            {
                logger.LogServiceChanged(done, change.Container, change.Id);
            }

            return null;
        }
        catch (ApiException rejection) when (rejection.Status is not null)
        {
            var verb = change switch
            {
                ServiceChange.Register => "register",
                ServiceChange.Deregister => "deregister",
                _ => "report",
            };
            return $"{verb} failed: {change.Container} {change.Id}: {rejection.Message}";
        }
    }

    /// <returns>The word for the log; null for a report, which is routine.</returns>
    private async Task<string?> SendAsync(ServiceChange change, CancellationToken limit)
    {
        switch (change)
        {
            case ServiceChange.Register register:
                await agent.RegisterServiceAsync(Encoding.UTF8.GetBytes(register.Definition), limit);
                return "added";
            case ServiceChange.Report { Result: var result }:
                var body = new JsonObject { ["Status"] = result.Status, ["Output"] = result.Output }.ToJsonString();
                await agent.UpdateCheckAsync(
                    ServiceChange.FormatCheckId(change.Id),
                    Encoding.UTF8.GetBytes(body),
                    limit
                );
                return null;
            default:
                await agent.DeregisterServiceAsync(change.Id, limit);
                return "removed";
        }
    }

    private static string NotKept(ServiceChange change) =>
        $"register failed: {change.Container} {change.Id}: the agent did not store the service or its check as they were sent";

    private sealed record Attempt(bool IsAccepted, string? Note, int Count, long At);
}
