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
    // Inspections run concurrently, so hanging containers cost one timeout per batch instead of one each.
    private const int InspectionsMax = 16;

    // A retry waits this many times as long as the failed inspection took. A hanging container therefore blocks the
    // loop for at most a sixth of the time.
    private const int RestPerFailureTime = 5;

    // Covers the template and all of its HTTP requests. After a timeout, the inspection is retried later.
    private static readonly TimeSpan TemplateTimeout = TimeSpan.FromSeconds(10);

    private Dictionary<string, (string Fault, TimeSpan RetryAt)> _failed = [];

    /// <param name="known">
    /// The previous result, or null at startup. Its address is kept if name resolution fails, so that a DNS failure
    /// does not change every service.
    /// </param>
    /// <exception cref="IOException">The request to the engine fails.</exception>
    public async Task<Machine> MachineAsync(Machine? known, CancellationToken stopping)
    {
        var hostName = Dns.GetHostName();
        EngineJson about;
        try
        {
            about = await engine.GetAsync("/info", stopping) ?? throw new IOException("GET /info: not found");
        }
        catch (IOException denied)
            when (denied.InnerException is HttpRequestException { StatusCode: HttpStatusCode.Forbidden })
        {
            // A socket proxy that was set up for gliderlabs/registrator need not allow this path.
            return known
                ?? new Machine
                {
                    HostName = hostName,
                    EngineName = "",
                    Owner =
                        settings.Owner.Length > 0 ? settings.Owner : $"{Ownership.OfEngine}{hostName}:{engine.Address}",
                };
        }

        return new Machine
        {
            HostName = hostName,
            EngineName = about["Name"].Text,
            Owner = settings.Owner.Length > 0 ? settings.Owner : Ownership.BuildDefaultOwner(about),
            ResolvedAddress =
                hostName == about["Name"].Text
                    ? await ResolveAsync(hostName, stopping) ?? known?.ResolvedAddress ?? ""
                    : "",
        };
    }

    /// <summary>Returns the IDs of the running containers.</summary>
    /// <exception cref="IOException">The request fails, or the response is not a list.</exception>
    public async Task<List<string>> ListAsync(CancellationToken stopping) =>
        await engine.GetAsync("/containers/json", stopping) is { Value: IReadOnlyList<object?> } list
            ? [.. list.Items.Select(static it => it["Id"].Text).Where(static id => id.Length > 0)]
            : throw new IOException("GET /containers/json: the response is not a list");

    /// <summary>
    /// Inspects the stale containers. If an inspection fails, the container keeps its previous data and the error is
    /// added to the notes. The retry waits longer than the failed call took.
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
            return new(id, response is { } found ? await ParseContainerAsync(found, known, stopping) : null);
        }
        catch (Exception failure) when (failure is IOException or TemplateException)
        {
            return new(id, Container: null, failure.Message, time.GetElapsedTime(began));
        }
    }

    private async Task<Container> ParseContainerAsync(
        EngineJson response,
        KnownContainers known,
        CancellationToken stopping
    )
    {
        var container = Container.FromInspection(response);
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
            // Use only the first IPv4 address. For the local host name, .NET appends those of all interfaces.
            var addresses = await NameLookups.Shared.ResolveAsync(hostName, stopping);
            var first = addresses.FirstOrDefault(static it => it.AddressFamily == AddressFamily.InterNetwork);
            return first is not null && first.IsLoopback() ? "" : first?.ToString();
        }
        catch (SocketException)
        {
            // The caller falls back to the previous address, or else to the node's address.
            return null;
        }
    }

    private sealed record Inspection(string Id, Container? Container, string? Fault = null, TimeSpan Took = default);
}
