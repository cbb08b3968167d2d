using Praetor.Cli.Running;
using Praetor.Model.Catalog;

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

    public IReadOnlyList<string> Tags { get; init; } = [];

    public IReadOnlyList<string> RemovedTags { get; init; } = [];

    public IReadOnlyList<KeyValuePair<string, string>> Meta { get; init; } = [];

    public IReadOnlyList<string> RemovedMeta { get; init; } = [];

    public Thresholds Thresholds { get; init; }

    public bool IsEmpty =>
        this
            is { Port: null, Check: "", Upstreams: [], RemovedUpstreams: [], Thresholds.IsEmpty: true }
                and { Tags: [], RemovedTags: [], Meta: [], RemovedMeta: [] };

    /// <summary>
    /// Takes from the registered check what the flags omit. A check is replaced as a whole, so new thresholds need the
    /// old URL, and a new URL or token needs the old thresholds.
    /// </summary>
    /// <exception cref="CommandException">The thresholds change, and the URL is not known.</exception>
    public ServiceChange CompleteFrom(HealthCheck? check)
    {
        var completed = this with { Thresholds = Thresholds.Or(Thresholds.Split(check?.Notes ?? "").Thresholds) };
        if (Thresholds.IsEmpty || Check.Length > 0)
        {
            return completed;
        }

        return check is not null && NewService.ReadCheck(check) is { Length: > 0 } url
            ? completed with
            {
                Check = url,
            }
            : throw new CommandException(
                "The thresholds also need -check, because the service has no check, or the check's URL cannot be read back."
            );
    }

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
            Thresholds = Thresholds,
            Tags = [.. service.Tags.Except(RemovedTags, StringComparer.Ordinal).Union(Tags, StringComparer.Ordinal)],
            Meta = service.Meta.RemoveRange(RemovedMeta).SetItems(Meta),
            Upstreams = [.. service.Upstreams.Where(it => !dropped.Contains(it.Service)), .. Upstreams],
        };
        return changed.Fault() is { } fault ? throw new CommandException(fault) : changed;
    }
}
