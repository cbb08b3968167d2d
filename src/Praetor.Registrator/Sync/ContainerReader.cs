using System.Net;
using System.Net.Sockets;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Network;
using Praetor.Registrator.Containers;
using Praetor.Registrator.Services;
using Praetor.Sockets;
using Praetor.Templates;

namespace Praetor.Registrator.Sync;

/// <summary>
/// Reads the data for <see cref="KnownContainers"/> and <see cref="Machine"/> from the container engine. Only
/// <see cref="RegistratorLoop"/> calls it.
/// </summary>
internal sealed class ContainerReader(
    EngineClient engine,
    RegistratorSettings settings,
    IWebClient web,
    TimeProvider time
)
{
    // At once: containers that hang then cost a round one timeout, and not one each.
    private const int InspectionsMax = 16;

    // So that rounds wait for a container that hangs a sixth of the time at most.
    private const int RestPerFailureTime = 5;

    // For the template with all its requests; one that takes longer is executed again later.
    private static readonly TimeSpan TemplateTimeout = TimeSpan.FromSeconds(10);

    private Dictionary<string, (string Fault, TimeSpan RetryAt)> _failed = [];

    /// <param name="known">
    /// Its address stays if the resolver fails, which would otherwise change all services; null at the start.
    /// </param>
    /// <exception cref="IOException">The engine does not answer.</exception>
    public async Task<Machine> MachineAsync(Machine? known, CancellationToken stopping)
    {
        var about = await engine.GetAsync("/info", stopping) ?? throw new IOException("GET /info: not found");
        var hostName = Dns.GetHostName();
        return new Machine
        {
            HostName = hostName,
            EngineName = about["Name"].Text,
            Owner = settings.Owner.Length > 0 ? settings.Owner : Ownership.OwnerOf(about),
            ResolvedAddress =
                hostName == about["Name"].Text
                    ? await ResolveAsync(hostName, stopping) ?? known?.ResolvedAddress ?? ""
                    : "",
        };
    }

    /// <summary>The IDs of the containers that run.</summary>
    /// <exception cref="IOException">The engine does not answer with a list.</exception>
    public async Task<List<string>> ListAsync(CancellationToken stopping) =>
        await engine.GetAsync("/containers/json", stopping) is { Value: IReadOnlyList<object?> } list
            ? [.. list.Items.Select(static it => it["Id"].Text).Where(static id => id.Length > 0)]
            : throw new IOException("GET /containers/json: the response is not a list");

    /// <summary>
    /// Inspects the stale containers. One that fails stays stale, with a line in the notes, and rests for longer than
    /// it took.
    /// </summary>
    public async Task InspectAsync(KnownContainers containers, List<string> notes, CancellationToken stopping)
    {
        _failed = _failed.Where(it => containers.Stale.Contains(it.Key)).ToDictionary();
        var now = time.GetElapsedTime(0);
        string[] due = [.. containers.Stale.Where(id => _failed.GetValueOrDefault(id).RetryAt <= now)];
        foreach (var ids in due.Chunk(InspectionsMax))
        {
            foreach (
                var (id, container, fault, took) in await Task.WhenAll(
                    ids.Select(id => InspectAsync(id, containers, stopping))
                )
            )
            {
                if (fault is null)
                {
                    _failed.Remove(id);
                    containers.Learn(id, container);
                }
                else
                {
                    _failed[id] = (fault, time.GetElapsedTime(0) + (took * RestPerFailureTime));
                }
            }
        }

        notes.AddRange(_failed.Select(static it => $"inspect failed: {Container.Shorten(it.Key)} {it.Value.Fault}"));
    }

    private async Task<Inspection> InspectAsync(string id, KnownContainers known, CancellationToken stopping)
    {
        var began = time.GetTimestamp();
        try
        {
            var response = await engine.GetAsync($"/containers/{Uri.EscapeDataString(id)}/json", stopping);
            return new(id, response is { } found ? await ContainerOfAsync(found, known, stopping) : null);
        }
        catch (Exception failure) when (failure is IOException or TemplateException)
        {
            return new(id, Container: null, failure.Message, time.GetElapsedTime(began));
        }
    }

    private async Task<Container> ContainerOfAsync(
        EngineJson response,
        KnownContainers known,
        CancellationToken stopping
    )
    {
        var container = Container.Of(response);
        if (container.Id.Length == 0)
        {
            throw new IOException("the response has no Id");
        }

        if (container is not { IsRunning: true, Ports.Count: > 0 } || known.SameRunAs(container) is not null)
        {
            return container;
        }

        using var limit = new ResettableTimeout(TemplateTimeout, time, stopping);
        try
        {
            return container with { Tags = await settings.Tags.ExecuteAsync(response, web, limit.Token) };
        }
        catch (OperationCanceledException) when (limit.IsOver)
        {
            throw new IOException("the template of -tags takes too long");
        }
    }

    /// <summary>Empty for loopback; null if the name is not resolved.</summary>
    private static async Task<string?> ResolveAsync(string hostName, CancellationToken stopping)
    {
        try
        {
            // Only the first counts: for the own host name .NET appends the addresses of all interfaces.
            var addresses = await NameLookups.Shared.ResolveAsync(hostName, stopping);
            var first = addresses.FirstOrDefault(static it => it.AddressFamily == AddressFamily.InterNetwork);
            return first is not null && IPAddress.IsLoopback(first) ? "" : first?.ToString();
        }
        catch (SocketException)
        {
            // Without an earlier address the services get the node's, and the log says so.
            return null;
        }
    }

    private sealed record Inspection(string Id, Container? Container, string? Fault = null, TimeSpan Took = default);
}
