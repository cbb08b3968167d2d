using Praetor.Cli.Running;

namespace Praetor.Cli.Services;

/// <summary>What the flags of <c>services update</c> change.</summary>
internal sealed record ServiceChange
{
    /// <summary>Null keeps the port.</summary>
    public long? Port { get; init; }

    /// <summary>An empty text keeps the check, because an agent keeps the checks that a registration omits.</summary>
    public string Check { get; init; } = "";

    /// <summary>Each of these replaces the existing upstreams for the same service.</summary>
    public IReadOnlyList<NewService.Upstream> Upstreams { get; init; } = [];

    public IReadOnlyList<string> RemovedUpstreams { get; init; } = [];

    public bool IsEmpty => this is { Port: null, Check: "", Upstreams: [], RemovedUpstreams: [] };

    /// <exception cref="CommandException">The change does not fit the service.</exception>
    public NewService ApplyTo(NewService service)
    {
        if (Upstreams.Count > 0 && !service.IsInMesh)
        {
            throw new CommandException(
                $"{service.Id} has no sidecar, so it cannot have upstreams. Remove the service, and add it with -mesh."
            );
        }

        HashSet<string> dropped = [.. RemovedUpstreams, .. Upstreams.Select(static it => it.Service)];
        var changed = service with
        {
            Port = Port ?? service.Port,
            Check = Check,
            Upstreams = [.. service.Upstreams.Where(it => !dropped.Contains(it.Service)), .. Upstreams],
        };
        return changed.Fault() is { } fault ? throw new CommandException(fault) : changed;
    }
}
