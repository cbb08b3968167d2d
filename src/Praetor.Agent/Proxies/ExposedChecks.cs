using System.Collections.Immutable;
using Praetor.Agent.Local;
using Praetor.Foundation.Network;
using Praetor.Model.Catalog;
using Praetor.Model.Checks;
using Praetor.Model.Proxies;
using Praetor.Model.Services;

namespace Praetor.Agent.Proxies;

/// <summary>
/// An HTTP or gRPC check that the agent sends through the sidecar of its service, which listens for it without TLS.
/// </summary>
/// <param name="ProxyId">The sidecar.</param>
/// <param name="Host">The sidecar's address; empty if the check keeps its own host.</param>
/// <param name="Path">What the sidecar exposes.</param>
public sealed record ExposedCheck(string ProxyId, string Host, ExposePath Path)
{
    /// <summary>The check with the sidecar's listener as its target.</summary>
    internal CheckType Redirect(CheckType type)
    {
        if (ExposedChecks.FindTarget(type) is not { } uri)
        {
            return type;
        }

        // A client that may not register this check can still register the proxy. That client must not choose the
        // port or the path, either with URL syntax in the address or with a redirect from its own host.
        var isHost =
            Host.Length > 0 && Host.All(static it => char.IsAsciiLetterOrDigit(it) || it is '.' or '-' or '_' or ':');
        var host = isHost ? Host : uri.IdnHost;
        var target = HostPort.Join(host, Path.ListenerPort);
        // The credentials in the URL must not reach a host that the proxy's owner has chosen.
        var credentials = host == uri.IdnHost && uri.UserInfo.Length > 0 ? $"{uri.UserInfo}@" : "";
        return type.Http.Length > 0
            ? type with
            {
                Http = $"http://{credentials}{target}{uri.PathAndQuery}",
                DisableRedirects = type.DisableRedirects || host != uri.IdnHost,
            }
            : type with
            {
                Grpc = target + type.Grpc[type.Grpc.Split('/')[0].Length..],
            };
    }
}

/// <summary>Decides which checks are exposed (<c>Expose.Checks</c>), and assigns their ports. Pure.</summary>
internal static class ExposedChecks
{
    /// <summary>
    /// Exposes the checks of the services whose sidecars set <c>Expose.Checks</c>, and no others. A check keeps its
    /// port. If no port is free, the check is not exposed.
    /// </summary>
    /// <returns>The same view if nothing changes.</returns>
    public static LocalView Update(LocalView view, (int Min, int Max) ports)
    {
        // A sidecar that is registered again briefly lacks its central configuration, and keeps its ports meanwhile.
        var wanted = view
            .ExposingIds.Union(
                view.Exposed.Values.Select(static it => it.ProxyId)
                    .Where(id => view.Service(id) is { AwaitsCentralConfig: true })
            )
            .SelectMany(id => ListChecks(view, view.Services[id].Service))
            .DistinctBy(static it => it.Id)
            .OrderBy(static it => it.Check.Path.Protocol, StringComparer.Ordinal)
            .ToList();
        var taken = wanted.Select(it => view.Exposed.GetValueOrDefault(it.Id)?.Path.ListenerPort).ToHashSet();
        var exposed = ImmutableSortedDictionary.CreateBuilder<string, ExposedCheck>(StringComparer.Ordinal);
        var free = new Queue<int>(
            Enumerable
                .Range(ports.Min, Math.Max(0, ports.Max - ports.Min + 1))
                .Where(port => port > 0 && !taken.Contains(port))
                .Take(wanted.Count)
        );
        foreach (var (id, check) in wanted)
        {
            if (
                (
                    view.Exposed.GetValueOrDefault(id)?.Path.ListenerPort
                    ?? (free.TryDequeue(out var next) ? next : null)
                ) is
                { } port
            )
            {
                exposed[id] = check with { Path = check.Path with { ListenerPort = port } };
            }
        }

        var ids = view.Exposed.Keys.Union(exposed.Keys, StringComparer.Ordinal).ToList();
        view = exposed.SequenceEqual(view.Exposed) ? view : view with { Exposed = exposed.ToImmutable() };
        return ids.Aggregate(view, WithPort);
    }

    /// <summary>
    /// The target of a plaintext HTTP or gRPC check; null for other checks. Envoy cannot inspect TLS that the
    /// application terminates.
    /// </summary>
    public static Uri? FindTarget(CheckType type) =>
        CheckKinds.Get(type) switch
        {
            CheckKind.Http when Uri.TryCreate(type.Http, UriKind.Absolute, out var uri) && uri.Scheme == "http" => uri,
            CheckKind.Grpc
                when !type.GrpcUseTls
                    && Uri.TryCreate(
                        $"http://{type.Grpc.Split('/')[0]}/grpc.health.v1.Health/Check",
                        UriKind.Absolute,
                        out var uri
                    ) => uri,
            _ => null,
        };

    /// <summary>
    /// Returns checks only if the instance belongs to the sidecar's destination service. The sidecar's token may not
    /// write other services, so it must not control their health.
    /// </summary>
    private static IEnumerable<(string Id, ExposedCheck Check)> ListChecks(LocalView view, NodeService sidecar) =>
        from entry in view.GetChecks(sidecar.Proxy.DestinationServiceID)
        where view.Service(entry.Check.ServiceID)?.Service.Service == sidecar.Proxy.DestinationServiceName
        let target = entry.Type is { } type ? FindTarget(type) : null
        where target is not null
        let path = new ExposePath
        {
            Path = target.AbsolutePath,
            LocalPathPort = target.Port,
            Protocol = entry.Type?.Http.Length > 0 ? "http" : "http2",
            ParsedFromCheck = true,
        }
        select (entry.Check.CheckID, new ExposedCheck(sidecar.ID, sidecar.Address, path));

    private static LocalView WithPort(LocalView view, string id) =>
        (view.Exposed.GetValueOrDefault(id)?.Path.ListenerPort ?? 0) is var port
        && view.Check(id) is { } entry
        && entry.Check.ExposedPort != port
            ? view.With(entry with { Check = entry.Check with { ExposedPort = port }, IsInSync = false })
            : view;
}
